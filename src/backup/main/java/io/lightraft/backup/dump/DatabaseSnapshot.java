package io.lightraft.backup.dump;

import io.lightraft.common.Disks;
import io.lightraft.sql.apply.DatabaseCopies;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.NativeLibrary;
import io.lightraft.sql.connection.SqliteConnections;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteOpenMode;

/**
 * A consistent copy of a SQLite database that may be in use, like the one sqlite3's {@code .backup} makes. Copying just
 * the file is not enough: its latest rows may be in a write-ahead log, or it may hold half a transaction that a journal
 * would roll back.
 */
public final class DatabaseSnapshot implements AutoCloseable {

    private static final byte[] FIRST_BYTES = "SQLite format 3\0".getBytes(StandardCharsets.US_ASCII);
    private static final List<String> JOURNALS = List.of("-wal", "-journal");
    private static final int WHOLE_FILE = -1;
    private static final int MAX_TRIES = 3;

    /** How long to wait for another program to release its write lock. */
    static final int TIMEOUT_MILLIS = 60_000;

    private final Path directory;
    private final Path copy;

    private DatabaseSnapshot(Path directory) {
        this.directory = directory;
        copy = directory.resolve("copy.db");
        directory.toFile().deleteOnExit(); // in case the process is interrupted
        copy.toFile().deleteOnExit();
        DatabaseCopies.journals(copy).forEach(journal -> journal.toFile().deleteOnExit());
    }

    /** Whether the path is a regular file (not a pipe) that starts with SQLite's header. */
    public static boolean isDatabase(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return Arrays.equals(in.readNBytes(FIRST_BYTES.length), FIRST_BYTES);
        }
    }

    /**
     * Copies a database into a temporary directory.
     *
     * @throws IOException if that fails, with a message for the user
     */
    public static DatabaseSnapshot take(Path database) throws IOException {
        Path file = database.toRealPath(); // the journals are next to the real file
        NativeLibrary.load(Path.of(System.getProperty("java.io.tmpdir")));
        DatabaseSnapshot snapshot = new DatabaseSnapshot(Files.createTempDirectory(place(file), "lightraft-load-"));
        try {
            snapshot.copyThroughSqlite(file);
            return snapshot;
        } catch (IOException | RuntimeException e) {
            snapshot.close();
            throw e;
        }
    }

    /** Picks a directory with enough space for the copy. The temporary directory may be in memory, and too small. */
    private static Path place(Path file) throws IOException {
        long bytes = Files.size(file);
        for (String suffix : JOURNALS) {
            bytes += Path.of(file + suffix).toFile().length(); // 0 if the journal is gone by now
        }
        Path usual = Path.of(System.getProperty("java.io.tmpdir"));
        for (Path place : List.of(usual, file.getParent())) {
            if (Files.isWritable(place) && Disks.freeBytes(place) > bytes) {
                return place;
            }
        }
        throw diskFull(usual);
    }

    private static IOException diskFull(Path directory) {
        return new IOException("not enough disk space in " + directory
                + " for a copy of the database. Free some space, or choose another directory: java"
                + " -Djava.io.tmpdir=DIRECTORY -jar …");
    }

    /** Copies all pages in one step. A backup in several steps would restart whenever another program writes. */
    private void copyThroughSqlite(Path file) throws IOException {
        SQLiteConfig config = new SQLiteConfig();
        config.resetOpenMode(SQLiteOpenMode.CREATE);
        int code;
        try (SQLiteConnection source = SqliteConnections.open(file.toString(), config)) {
            source.setBusyTimeout(TIMEOUT_MILLIS);
            code = source.getDatabase().backup("main", copy.toString(), null, 0, 0, WHOLE_FILE);
        } catch (SQLException e) {
            code = SqlErrors.code(e);
        }
        int primary = code & 0xFF;
        if (primary == SqlErrors.BUSY) {
            throw new IOException("another program has kept " + file + " locked for " + TIMEOUT_MILLIS / 1000
                    + " seconds. Wait for its transaction to end, or stop it, then retry");
        } else if (primary == SqlErrors.READONLY || primary == SQLiteErrorCode.SQLITE_CANTOPEN.code) {
            copyFiles(file);
        } else if (primary == SqlErrors.FULL) {
            throw diskFull(directory);
        } else if (code != 0) {
            throw new IOException("SQLite can't read " + file + " (" + SqlErrors.name(code) + ")");
        }
    }

    /**
     * Copies the database and its journals as plain files, and checks that nobody wrote to them meanwhile. This is for
     * directories that SQLite can't write to, such as read-only media: there it can neither recover the journals nor
     * lock out other programs.
     */
    private void copyFiles(Path file) throws IOException {
        for (int i = 0; i < MAX_TRIES; i++) {
            List<String> before = states(file);
            copy(file, copy);
            for (String suffix : JOURNALS) {
                copyIfThere(Path.of(file + suffix), Path.of(copy + suffix));
            }
            if (states(file).equals(before)) {
                bringInJournals();
                return;
            }
        }
        throw new IOException("another program is writing to " + file
                + ", and locking the file needs write permission on " + file.getParent()
                + ". Run the load as a user who has it");
    }

    private static void copy(Path from, Path to) throws IOException {
        try (OutputStream out = Files.newOutputStream(to)) { // doesn't inherit the source's permissions
            Files.copy(from, out);
        }
    }

    /** Copies a journal if it exists. It disappears when its transaction ends, which {@link #states} then detects. */
    private static void copyIfThere(Path journal, Path to) throws IOException {
        try {
            copy(journal, to);
        } catch (NoSuchFileException e) {
            Files.deleteIfExists(to);
        }
    }

    private static List<String> states(Path file) throws IOException {
        List<String> states = new ArrayList<>();
        for (String suffix : List.of("", "-wal", "-journal")) {
            Path part = Path.of(file + suffix);
            try {
                states.add(Files.size(part) + " " + Files.getLastModifiedTime(part));
            } catch (NoSuchFileException e) {
                states.add("none");
            }
        }
        return states;
    }

    private void bringInJournals() throws IOException {
        try (SQLiteConnection connection = SqliteConnections.open(copy.toString(), new SQLiteConfig())) {
            SqliteConnections.execute(connection, "PRAGMA journal_mode = DELETE");
        } catch (SQLException e) {
            throw new IOException("SQLite can't read it: " + SqlErrors.message(e), e);
        }
    }

    /** Returns the copy. It needs no journal, and is deleted when this snapshot is closed. */
    public Path file() {
        return copy;
    }

    @Override
    public void close() throws IOException {
        DatabaseCopies.delete(copy);
        Files.deleteIfExists(directory);
    }
}
