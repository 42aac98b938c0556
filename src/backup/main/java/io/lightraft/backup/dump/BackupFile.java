package io.lightraft.backup.dump;

import io.lightraft.common.Disks;
import io.lightraft.common.LargeFiles;
import io.lightraft.sql.apply.DatabaseCopies;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.NativeLibrary;
import io.lightraft.sql.connection.SqliteConnections;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.sql.SQLException;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;

/**
 * Writes a backup to a file. An older backup with the same name stays in place until the new one is complete, and passes
 * on its permissions. A new file is readable only by its owner.
 */
public final class BackupFile {

    private static final int WHOLE_FILE = -1;

    /** Writes a backup, and throws unless it was the whole one. */
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    private BackupFile() {}

    public static void write(InputStream body, Path name) throws IOException {
        write(name, body::transferTo);
    }

    public static void write(Path name, Content content) throws IOException {
        Path file = Files.exists(name) ? name.toRealPath() : name;
        if (Files.exists(file) && !Files.isRegularFile(file)) { // a pipe, say
            try (OutputStream out = Files.newOutputStream(file)) {
                content.writeTo(out);
            }
            return;
        }
        Path folder = file.getParent();
        if (folder != null && !Files.isDirectory(folder)) {
            throw new IOException("no such directory: " + folder);
        }
        // A unique name, because another backup to the same file may be running. Only its owner can read it.
        Path unfinished = Files.createTempFile(Disks.directoryOf(file), file.getFileName() + ".", ".part");
        unfinished.toFile().deleteOnExit(); // finally doesn't run on a signal
        try {
            try (OutputStream out = LargeFiles.syncing(Files.newOutputStream(unfinished), unfinished)) {
                content.writeTo(out);
            }
            boolean replaces = DatabaseSnapshot.isDatabase(file)
                    && DatabaseSnapshot.isDatabase(unfinished)
                    && !file.toString().contains("?"); // the driver reads options after a "?"
            if (!replaces || !copyThroughSqlite(unfinished, file)) {
                move(unfinished, file);
            }
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    /**
     * Copies the backup into the existing database through SQLite. Programs that have that database open then see the
     * new content, and what was in its old write-ahead log is gone.
     *
     * @return false if SQLite can't write to the existing database, in which case nobody else is writing to it either
     */
    private static boolean copyThroughSqlite(Path copy, Path file) throws IOException {
        NativeLibrary.load(Path.of(System.getProperty("java.io.tmpdir")));
        try (SQLiteConnection connection = SqliteConnections.open(file.toString(), new SQLiteConfig())) {
            connection.setBusyTimeout(DatabaseSnapshot.TIMEOUT_MILLIS);
            int code = restore(connection, copy);
            if (code == SqlErrors.READONLY) { // e.g. WAL mode with a different page size
                SqliteConnections.execute(connection, "PRAGMA journal_mode = DELETE");
                code = restore(connection, copy);
            }
            if (code == 0) {
                connection.setBusyTimeout(0);
                SqliteConnections.execute(
                        connection, "PRAGMA wal_checkpoint(TRUNCATE)"); // people copy only the main file
                return true;
            }
            return check(code, file);
        } catch (SQLException e) {
            return check(SqlErrors.code(e), file);
        }
    }

    private static int restore(SQLiteConnection connection, Path copy) throws SQLException {
        return connection.getDatabase().restore("main", copy.toString(), null, 0, 0, WHOLE_FILE);
    }

    private static boolean check(int code, Path file) throws IOException {
        int primary = code & 0xFF;
        if (primary == SqlErrors.BUSY) {
            throw new IOException("another program has kept " + file + " locked for "
                    + DatabaseSnapshot.TIMEOUT_MILLIS / 1000
                    + " seconds. The file is unchanged; retry, or choose another file");
        }
        if (primary == SqlErrors.FULL) {
            throw new IOException("not enough disk space to write " + file + ". The file is unchanged");
        }
        return false;
    }

    private static void move(Path unfinished, Path file) throws IOException {
        Disks.sync(unfinished);
        keepPermissions(file, unfinished);
        DatabaseCopies.deleteJournals(file); // SQLite would apply them to the new file
        Disks.rename(unfinished, file);
    }

    private static void keepPermissions(Path old, Path replacement) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(replacement, PosixFileAttributeView.class);
        if (view == null || !Files.exists(old)) {
            return;
        }
        PosixFileAttributes before = Files.readAttributes(old, PosixFileAttributes.class);
        try {
            view.setGroup(before.group());
            view.setPermissions(before.permissions());
            view.setOwner(before.owner());
        } catch (FileSystemException notAllowed) {
            // The group comes first, so that its permissions never go to another one. Only root can set the owner.
        }
    }
}
