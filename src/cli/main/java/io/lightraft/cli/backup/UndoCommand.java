package io.lightraft.cli.backup;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.restore.BranchChoice;
import io.lightraft.backup.restore.Target;
import io.lightraft.backup.store.Places;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.undo.Undo;
import io.lightraft.cli.command.ExitCode;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code undo [LOCATION] INDEX}: prints SQL that reverses one log entry and keeps all later writes. */
@Command(
        name = "undo",
        description = {
            "Print SQL that reverses a wrong write and keeps all later writes.",
            "Find INDEX with backups --search. Save the SQL to a file, review it, and run it with load."
        })
public final class UndoCommand extends ArchiveCommand {

    @Parameters(paramLabel = "[LOCATION] INDEX", hideParamSyntax = true, description = LOCATION)
    private List<String> words = new ArrayList<>();

    @Option(
            names = "--statement",
            paramLabel = "N",
            description = "Undo only the Nth statement of the entry, counted from 1.")
    private @Nullable Integer statement;

    @Option(names = "--except", paramLabel = "TABLE", description = "Leave this table as it is. May be repeated.")
    private List<String> except = new ArrayList<>();

    @Option(
            names = "--branch",
            paramLabel = "ID",
            description = "Use this branch of the backup's history, as listed by the command backups.")
    private @Nullable String branchId;

    @Override
    protected int run() throws IOException {
        if (words.isEmpty() || words.size() > 2 || !words.get(words.size() - 1).matches("[1-9]\\d{0,17}")) {
            throw usageError("Expected one log index, optionally after the backup's location.");
        }
        if (statement != null && statement < 1) {
            throw usageError("--statement counts from 1.");
        }
        long index = Long.parseLong(words.get(words.size() - 1));
        String location = words.size() == 2 ? words.get(0) : null;
        try (Place place = Places.open(place(location));
                LogSession session = new LogSession(
                        this,
                        place,
                        BranchChoice.of(place, Archive.read(place), branchId, clusterName(location), Target.NEWEST),
                        errors)) {
            OutputStream script = new BufferedOutputStream(out);
            List<String> summary = new Undo(session.log, session.scratch)
                    .write(index, statement == null ? Undo.WHOLE_ENTRY : statement, except, script);
            script.flush();
            if (out.checkError()) {
                throw new IOException(
                        "the script is incomplete, because it could not be written. Check the disk space");
            }
            endLine();
            // As comments, the lines do no harm if they are redirected into the script too.
            summary.forEach(line -> errors.println("-- " + line));
            errors.println("-- Nothing has changed yet. Review the script, then run it with: lightraft load FILE");
            return ExitCode.DONE;
        }
    }
}
