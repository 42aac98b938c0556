package io.lightraft.cli.backup;

import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.save.CopyProcess;
import io.lightraft.backup.save.CopyUpload;
import io.lightraft.backup.store.Places;
import io.lightraft.backup.store.api.Place;
import io.lightraft.cli.command.ExitCode;
import io.lightraft.common.DaemonThreads;
import io.lightraft.common.Disks;
import io.lightraft.sql.apply.DatabaseCopies;
import io.lightraft.sql.connection.NativeLibrary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The internal command with which a node stores a copy of its database in the backup. See {@link CopyProcess}. */
@Command(name = CopyProcess.COMMAND, hidden = true)
public final class UploadCopyCommand extends ArchiveCommand {

    @Parameters(arity = "3", paramLabel = "FILE FOLDER LOCATION", hideParamSyntax = true)
    private List<String> words = new ArrayList<>();

    @Option(names = CopyProcess.CLUSTER)
    private String cluster = "";

    @Option(names = CopyProcess.LINEAGE)
    private String lineage = "";

    @Option(names = CopyProcess.CLOCK)
    private @Nullable Long clockMillis;

    /** Stores the copy, and runs a trial restore. */
    @Override
    protected int run() {
        Path file = Path.of(words.get(0));
        Path scratch = CopyProcess.scratchOf(file);
        endWithNode(file, scratch);
        try (Place place = Places.open(place(words.get(2)))) {
            BackupOrigin origin = BackupOrigin.here(cluster, lineage);
            NativeLibrary.load(Disks.directoryOf(file));
            CopyUpload upload = new CopyUpload(place, origin, words.get(1));

            if (clockMillis != null) {
                CopyName name = upload.store(file, clockMillis);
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
        Thread thread = DaemonThreads.create("node-watch", () -> {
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
        });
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
