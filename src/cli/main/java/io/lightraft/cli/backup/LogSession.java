package io.lightraft.cli.backup;

import io.lightraft.backup.restore.BranchChoice;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.undo.BackupLog;
import io.lightraft.sql.connection.NativeLibrary;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.util.FileSystemUtils;

/** A backup's log and a directory in which to replay it. Closing prints the log's remarks and deletes the directory. */
final class LogSession implements AutoCloseable {

    final BackupLog log;
    final Path scratch;

    private final ArchiveCommand command;
    private final PrintStream errors;
    private final Thread cleanUp;

    LogSession(ArchiveCommand command, Place place, BranchChoice choice, PrintStream errors) throws IOException {
        this.command = command;
        this.errors = errors;
        log = new BackupLog(place, choice.branch(), command.progress());
        log.remarks().addAll(choice.remarks());
        Path directory = Files.createTempDirectory("lightraft-undo-");
        scratch = directory;
        // The directory has unencrypted copies of the database, which must not stay after Ctrl-C.
        cleanUp = new Thread(() -> FileSystemUtils.deleteRecursively(directory.toFile()));
        Runtime.getRuntime().addShutdownHook(cleanUp);
        NativeLibrary.load(scratch);
    }

    @Override
    public void close() throws IOException {
        command.endLine();
        log.remarks().forEach(remark -> errors.println("-- " + remark));
        FileSystemUtils.deleteRecursively(scratch);
        Runtime.getRuntime().removeShutdownHook(cleanUp);
    }
}
