package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.ImportStep;
import io.lightraft.sql.command.IndexState;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new kind of command must be added to the codec and to the code that runs commands; see docs/contributing.md. */
class EveryCommandTests {

    private static final UUID LONG_COMMAND = new UUID(1, 2);

    private static final StatementResult FAILURE = new StatementResult.Failed(19, "refused");
    private static final byte[] INSERT =
            CommandCodec.encode(new Command.Write(List.of(Statement.of("INSERT INTO t VALUES(7)")), Mode.EACH));

    @TempDir
    Path directory;

    /** Returns the commands in the order in which they are applied, each with its expected answer. */
    private List<AppliedCommand> commands() throws Exception {
        return List.of(
                new AppliedCommand(
                        new Command.Write(List.of(Statement.of("CREATE TABLE t(a)")), Mode.EACH),
                        new StatementResult.Changed(0, 0)),
                new AppliedCommand(
                        new Command.Transaction(SessionValues.NONE, null, 1, 0, 0, List.of()),
                        new StatementResult.Changed(0, 0)),
                new AppliedCommand(new Command.Part(LONG_COMMAND, 0, INSERT)),
                new AppliedCommand(new Command.Assembled(LONG_COMMAND, 1), new StatementResult.Changed(1, 1)),
                new AppliedCommand(new Command.ChangeSettings(Map.of("foreignKeys", 1L))),
                new AppliedCommand(new Command.Register("a", "b")),
                new AppliedCommand(new Command.RaiseRules(Rules.NEWEST.version())),
                new AppliedCommand(
                        new Command.HashContent(),
                        new StatementResult.Rows(List.of(new Column("index", null)), List.of(List.of(8L)), 0, 1)),
                new AppliedCommand(importRow(), new StatementResult.Changed(1, 2)),
                new AppliedCommand(new Command.FailedWrite(new IdempotencyKey("k", "h"), List.of(FAILURE)), FAILURE),
                new AppliedCommand(
                        new Command.BuildIndex(
                                Command.BuildIndex.Step.BEGIN,
                                "CREATE INDEX i ON t(a)",
                                new Command.BuildIndex.Size(1, 2, 0)),
                        IndexState.UNFINISHED.asResult()),
                new AppliedCommand(
                        new Command.SetStatistics("t", List.of(new Command.SetStatistics.Row(null, "2"))),
                        StatementResult.NOTHING),
                new AppliedCommand(new Command.Prebuild("CREATE INDEX j ON t(a)")),
                new AppliedCommand(load(), StatementResult.NOTHING));
    }

    private record AppliedCommand(Command command, StatementResult... results) {}

    private Command.Load load() throws Exception {
        Path file = directory.resolve("other.sqlite");
        try (Connection other = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            other.createStatement().execute("CREATE TABLE loaded(a)");
        }
        return Log.load(file);
    }

    private Command.Import importRow() throws Exception {
        Path file = directory.resolve("rows.sqlite");
        try (Connection rows = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            rows.createStatement()
                    .executeUpdate("PRAGMA page_size = " + ImportStep.PAGE_BYTES + "; CREATE TABLE r AS SELECT 8 a");
        }
        byte[] pages = Files.readAllBytes(file);
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (DeflaterOutputStream out = new DeflaterOutputStream(packed)) {
            out.write(pages, ImportStep.PAGE_BYTES, pages.length - ImportStep.PAGE_BYTES);
            out.write(pages, 0, ImportStep.PAGE_BYTES);
        }
        ImportStep insert = new ImportStep(
                ImportStep.Kind.INSERT,
                "INSERT INTO t SELECT a FROM " + ImportStep.SCHEMA + ".r WHERE rowid BETWEEN ? AND ?",
                1,
                1);
        return new Command.Import(
                Settings.NONE, pages.length, List.of(insert), () -> new ByteArrayInputStream(packed.toByteArray()));
    }

    private static byte[] encode(Command command) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(CommandCodec.encode(command));
        if (command instanceof Command.Load load) {
            load.packedFile().get().transferTo(bytes);
        } else if (command instanceof Command.Import rows) {
            rows.packedRows().get().transferTo(bytes);
        }
        return bytes.toByteArray();
    }

    @Test
    void everyKindGoesThroughTheLogAndIsRun() throws Exception {
        List<AppliedCommand> commands = commands();
        assertThat(commands)
                .extracting(each -> (Object) each.command().getClass())
                .containsExactlyInAnyOrder((Object[]) Command.class.getPermittedSubclasses());

        try (SqliteStateMachine machine = SqliteStateMachine.open(directory.resolve("node.sqlite"), Log.ROOMY)) {
            Log log = new Log(0);
            for (AppliedCommand each : commands) {
                byte[] bytes = encode(each.command());
                assertThat(CommandCodec.decode(ByteBuffer.wrap(bytes)))
                        .hasSameClassAs(each.command())
                        .usingRecursiveComparison()
                        .ignoringFields("packedFile", "packedRows", "statements") // these are streams
                        .isEqualTo(each.command());
                assertThat(machine.apply(List.of(log.entry(bytes))))
                        .as("%s", each.command().getClass())
                        .containsExactly(Arrays.asList(each.results()));
            }
            assertThat(Log.run(machine, "SELECT count(*) FROM loaded").get(0)).isInstanceOf(StatementResult.Rows.class);
        }
    }
}
