package io.lightraft.sql.command;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Encodes and decodes what follows the version and kind of a {@link Command.Import}. */
final class ImportCodec {

    private ImportCodec() {}

    /** Writes everything but the packed rows, which the caller appends. */
    static void writeHead(DataOutputStream out, Command.Import rows) throws IOException {
        if (rows.seed().isPresent()) {
            rows.seed().get().write(out);
        }
        ValueCodec.writeVarint(out, rows.settings().bits());
        out.writeLong(rows.bytes());
        ValueCodec.writeVarint(out, rows.steps().size());
        for (ImportStep step : rows.steps()) {
            ValueCodec.writeText(out, step.kind().name());
            ValueCodec.writeText(out, step.sql());
            out.writeLong(step.first());
            out.writeLong(step.last());
        }
    }

    /** @param command supplies the whole command, each time from its start */
    static Command.Import read(DataInputStream in, boolean hasSeed, Supplier<InputStream> command) throws IOException {
        Optional<Seed.Strong> seed = hasSeed ? Optional.of(Seed.Strong.read(in)) : Optional.empty();
        return new Command.Import(
                new Settings(ValueCodec.readCount(in)),
                in.readLong(),
                readSteps(in),
                () -> ValueCodec.reading(() -> {
                    DataInputStream again = new DataInputStream(command.get());
                    again.readShort(); // version and kind
                    read(again, hasSeed, command);
                    return again;
                }),
                seed);
    }

    private static List<ImportStep> readSteps(DataInputStream in) throws IOException {
        return ValueCodec.readList(
                in, () -> new ImportStep(readKind(in), ValueCodec.readText(in), in.readLong(), in.readLong()));
    }

    private static ImportStep.Kind readKind(DataInputStream in) throws IOException {
        return ImportStep.Kind.valueOf(ValueCodec.readText(in));
    }
}
