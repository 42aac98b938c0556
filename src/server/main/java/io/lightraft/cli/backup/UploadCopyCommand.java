package io.lightraft.cli.backup;

import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.save.CopyProcess;
import io.lightraft.backup.save.CopyUpload;
import io.lightraft.backup.store.Places;
import io.lightraft.backup.store.api.Place;
import io.lightraft.cli.command.CommandLine;
import io.lightraft.cli.command.ExitCode;
import io.lightraft.sql.apply.DatabaseCopies;
import io.lightraft.sql.connection.Directories;
import io.lightraft.sql.connection.NativeLibrary;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** The internal command with which a node stores a copy of its database in the backup. See {@link CopyProcess}. */
public final class UploadCopyCommand {

    private final PrintStream out;

    public UploadCopyCommand(PrintStream out) {
        this.out = out;
    }

    /**
     * Stores the copy, runs a trial restore, and returns the exit code.
     *
     * @param arguments the file, the backup folder and the place, followed by options
     */
    public int run(List<String> arguments) {
        CommandLine line = CommandLine.of(
                arguments,
                CopyProcess.COMMAND + " is for nodes",
                PlaceOfCluster.withOptions(CopyProcess.CLUSTER, CopyProcess.LINEAGE, CopyProcess.CLOCK),
                Set.of());
        List<String> words = line.words();
        Path file = Path.of(words.get(0));
        Path scratch = CopyProcess.scratchOf(file);
        endWithNode(file, scratch);
        try (Place place = Places.open(PlaceOfCluster.of(words.get(2), line))) {
            BackupOrigin origin = BackupOrigin.here(
                    String.valueOf(line.value(CopyProcess.CLUSTER)), String.valueOf(line.value(CopyProcess.LINEAGE)));
            NativeLibrary.load(Directories.of(file));
            CopyUpload upload = new CopyUpload(place, origin, words.get(1));
            String clockMillis = line.value(CopyProcess.CLOCK);
            if (clockMillis != null) {
                CopyName name = upload.store(file, Long.parseLong(clockMillis));
                out.println(CopyProcess.STORED + name.index() + " " + name.clockMillis());
                DatabaseCopies.delete(file);
                upload.awaitLog(name);
            }
            upload.prove(scratch);
            out.println(CopyProcess.PROVEN + System.currentTimeMillis());
            return ExitCode.DONE;
        } catch (IOException | RuntimeException e) {
            out.println(CopyProcess.FAILED + String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
            return ExitCode.FAILED;
        } finally {
            delete(scratch);
        }
    }

    /**
     * Makes this process exit when its node does. The node never writes to this process's stdin, which closes when the
     * node exits, even if it is killed.
     */
    private static void endWithNode(Path file, Path scratch) {
        Thread thread = new Thread(
                () -> {
                    try {
                        while (System.in.read() >= 0) {
                            // The node sends nothing.
                        }
                    } catch (IOException e) {
                        // A read error also means that the node is gone.
                    }
                    delete(file);
                    delete(scratch);
                    Runtime.getRuntime().halt(ExitCode.FAILED);
                },
                "node-watch");
        thread.setDaemon(true);
        thread.start();
    }

    private static void delete(Path copy) {
        try {
            DatabaseCopies.delete(copy);
        } catch (IOException e) {
            // The node empties the folder when it starts.
        }
    }
}
