package io.lightraft.sql.apply;

import io.lightraft.common.Disks;
import io.lightraft.common.PrivateFiles;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.NodeFault;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.StandIns;
import io.lightraft.sql.schema.IndexColumn;
import io.lightraft.sql.schema.SchemaEditor;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.table.InternalTables;
import io.lightraft.sql.table.StatisticsTables;
import io.lightraft.sql.text.Token;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/** Makes, inspects and installs whole copies of a database file, also while it is being written. Thread-safe. */
public final class DatabaseCopies {

    // How much SQLite copies between two looks at the copy's length; see GrowingCopy.
    private static final int PAGES_PER_STEP = 256;
    private static final int INSTRUCTIONS_PER_STEP = 2_000;

    /** Space to leave free for the log and the database, which matter more than a copy. */
    private static final long MIN_FREE_DISK_BYTES = 16 << 20;

    /** The start of SQLite's message about damaged pages. It comes before any messages about rows. */
    static final String DAMAGED_PAGES = "*** in database";

    /** The argument with which {@code quick_check} checks the whole file, up to its first finding. */
    private static final String FIRST_FINDING = "1";

    private enum Check {
        FORMAT,
        FORMAT_AND_PAGES
    }

    private DatabaseCopies() {}

    /** Copies a database while it is being written, and returns the last entry applied in the copy. */
    static StateMachine.AppliedPosition copy(Path file, Path target, ClusterLimits limits) throws IOException {
        checkDiskSpace(Files.size(file), Disks.directoryOf(target));
        try (SQLiteConnection source = SqliteConnections.openReader(file, limits);
                GrowingCopy growing = new GrowingCopy(target)) {
            // All steps share one snapshot. Otherwise the copy would start again after every write.
            SqliteConnections.execute(source, "BEGIN");
            SqliteConnections.loadSchema(source);
            // No pauses or retries for a busy database.
            int code = source.getDatabase()
                    .backup("main", PrivateFiles.ensure(target).toString(), growing, 0, 0, PAGES_PER_STEP);
            if (code != SQLiteErrorCode.SQLITE_OK.code) {
                throw new SQLiteException(
                        "SQLite could not copy it to " + target + " (result code " + code + ")",
                        SQLiteErrorCode.getErrorCode(code));
            }
        } catch (SQLException e) {
            throw new IOException("can't copy " + file + ": " + SqlErrors.message(e), e);
        }
        return read(target, Check.FORMAT);
    }

    /**
     * Checks that a directory has space for a file of the given length.
     *
     * @throws IOException if it doesn't
     */
    public static void checkDiskSpace(long bytes, Path directory) throws IOException {
        if (!Disks.hasSpace(directory, bytes, MIN_FREE_DISK_BYTES)) {
            throw new IOException("not enough disk space in " + directory + " for a copy of " + (bytes >> 20)
                    + " MiB: free some space there");
        }
    }

    /**
     * Copies a database without its free pages. Rowids stay the same, which a VACUUM in place does not guarantee.
     *
     * @return the size of the original in bytes, including its free pages
     */
    public static long rewrite(Path file, Path target) throws IOException {
        try (SQLiteConnection source = SqliteConnections.openReadOnly(file);
                GrowingCopy growing = new GrowingCopy(target)) {
            JdbcTemplate pragmas = SqliteConnections.jdbc(source);
            long pageBytes = SqliteConnections.number(pragmas, "PRAGMA page_size");
            long pages = SqliteConnections.number(pragmas, "PRAGMA page_count");
            long freePages = SqliteConnections.number(pragmas, "PRAGMA freelist_count");
            checkDiskSpace((pages - freePages) * pageBytes, Disks.directoryOf(target));
            checkIndexOrder(SchemaReader.of(source), file);
            ProgressHandler.setHandler(source, INSTRUCTIONS_PER_STEP, growing);
            new StandIns(source, StandIns.Behavior.COPY).run(() -> {
                try (PreparedStatement vacuum = source.prepareStatement("VACUUM INTO ?")) {
                    delete(target); // left by the attempt before
                    vacuum.setString(1, PrivateFiles.ensure(target).toString());
                    vacuum.execute();
                } catch (IOException e) {
                    throw new SQLException(e);
                }
            });
            keepPlacesInSchema(source, target);
            return pages * pageBytes;
        } catch (SQLException e) {
            throw new IOException("can't rewrite " + file + ": " + SqlErrors.message(e), e);
        } catch (DataAccessException e) {
            throw new IOException("can't rewrite " + file + ": " + NodeFault.reason(e), e);
        }
    }

    /** Refuses to copy an index that a {@linkplain StandIns.Behavior#COPY placeholder collation} would reverse. */
    private static void checkIndexOrder(SchemaReader schema, Path file) throws IOException, SQLException {
        for (SchemaObject object : schema.objects()) {
            if (object.rootPage() > 0
                    && schema.indexColumns(object.name()).stream().anyMatch(DatabaseCopies::wouldBeReversed)) {
                throw new IOException("can't rewrite " + file + ": " + Token.quoted(object.name())
                        + " is sorted DESC by a collation that no node has. Drop it, and retry");
            }
        }
    }

    private static boolean wouldBeReversed(IndexColumn column) {
        return column.descending() && StandIns.isMissingCollation(column.collation());
    }

    /**
     * Restores the order of the schema's rows in a copy. VACUUM puts tables first, so a write that reads the schema
     * would see a different order on this node.
     */
    private static void keepPlacesInSchema(SQLiteConnection source, Path target) throws SQLException {
        try (SQLiteConnection copy = SqliteConnections.open(target.toString(), new SQLiteConfig())) {
            if (hasSequence(source) && !hasSequence(copy)) {
                restoreSequence(SqliteConnections.jdbc(source), SqliteConnections.jdbc(copy));
            }
            SqliteConnections.execute(copy, "BEGIN");
            new SchemaEditor(copy, "main").copyOrderFrom(source);
            SqliteConnections.execute(copy, "COMMIT");
        }
    }

    private static boolean hasSequence(SQLiteConnection connection) throws SQLException {
        return SchemaReader.of(connection).contains("sqlite_sequence");
    }

    /**
     * Restores sqlite_sequence in a copy. VACUUM drops it if no table has AUTOINCREMENT any more, and a write that
     * names it would then fail on this node only.
     */
    private static void restoreSequence(JdbcTemplate source, JdbcTemplate copy) {
        copy.execute("CREATE TABLE _lightraft_sequence(id INTEGER PRIMARY KEY AUTOINCREMENT)"); // creates it
        copy.execute("DROP TABLE _lightraft_sequence");
        source.query("SELECT rowid, name, seq FROM sqlite_sequence", row -> {
            copy.update(
                    "INSERT INTO sqlite_sequence(rowid, name, seq) VALUES(?, ?, ?)",
                    row.getLong(1),
                    row.getObject(2),
                    row.getObject(3));
        });
    }

    /**
     * Turns a copy into the database as users know it: drops Lightraft's own tables, erases their content from the
     * file, and leaves no write-ahead log.
     */
    public static void removeInternalTables(Path copy) throws IOException {
        try (SQLiteConnection connection = SqliteConnections.open(copy.toString(), new SQLiteConfig())) {
            JdbcTemplate jdbc = SqliteConnections.jdbc(connection);
            jdbc.execute("PRAGMA journal_mode = DELETE");
            jdbc.execute("PRAGMA journal_mode = OFF"); // a half-finished copy is thrown away anyway
            jdbc.execute("PRAGMA synchronous = OFF");
            jdbc.execute("PRAGMA secure_delete = ON");
            for (SchemaObject table : SchemaReader.of(connection).ownTables()) {
                jdbc.execute("DROP TABLE " + Token.quoted(table.name()));
            }
            StatisticsTables.exportReceipts(connection);
            if (SchemaReader.of(connection).contains("sqlite_stat4")) {
                jdbc.execute("DELETE FROM sqlite_stat4 WHERE tbl GLOB '_lightraft_*'");
            }
        } catch (SQLException | DataAccessException e) {
            throw new IOException("can't prepare " + copy + ": " + NodeFault.reason(e), e);
        }
    }

    /**
     * Describes the first damaged page of a database. Other findings don't count, because clients can cause them. For
     * example, SQLite calls a full-text index malformed if it hasn't been built yet.
     */
    static Optional<String> findDamagedPages(SQLiteConnection connection) throws SQLException {
        JdbcTemplate jdbc = SqliteConnections.jdbc(connection);
        String verdict;
        try {
            verdict = quickCheck(jdbc, FIRST_FINDING);
        } catch (DataAccessException e) {
            if (!(e.getCause() instanceof SQLException sql)
                    || !(SqlErrors.isPrimary(sql, SqlErrors.ERROR) || SqlErrors.isPrimary(sql, SqlErrors.CORRUPT))) {
                throw e;
            }
            // A virtual table may be to blame, as when the table it reads from is gone. Check the others one by one.
            verdict = SchemaReader.of(connection).objects().stream()
                    .filter(SchemaObject::isStoredTable)
                    .map(table -> quickCheck(jdbc, Token.quoted(table.name())))
                    .filter(found -> found.startsWith(DAMAGED_PAGES))
                    .findFirst()
                    .orElse("ok");
        }
        return verdict.startsWith(DAMAGED_PAGES)
                ? Optional.of(
                        verdict.lines().skip(1).findFirst().orElse(verdict).replaceAll("Rowid -?\\d+", "A rowid"))
                : Optional.empty();
    }

    private static String quickCheck(JdbcTemplate jdbc, String what) {
        return String.valueOf(jdbc.queryForObject("PRAGMA quick_check(" + what + ")", String.class));
    }

    /** Checks that this release can use a copy. It doesn't look for damaged pages. */
    static void checkFormat(Path copy) throws IOException {
        read(copy, Check.FORMAT);
    }

    /** Returns the last entry applied in a file, without locks and without its write-ahead log. */
    public static StateMachine.AppliedPosition peek(Path file) throws IOException {
        return read(file, Check.FORMAT);
    }

    /** Checks a copy's format and all of its pages, and returns the last entry applied in it. */
    static StateMachine.AppliedPosition inspect(Path copy) throws IOException {
        return read(copy, Check.FORMAT_AND_PAGES);
    }

    private static StateMachine.AppliedPosition read(Path copy, Check check) throws IOException {
        try (SQLiteConnection connection = SqliteConnections.openCopy(copy)) {
            JdbcTemplate jdbc = SqliteConnections.jdbc(connection);
            if (check == Check.FORMAT_AND_PAGES) {
                Optional<String> damage = findDamagedPages(connection);
                if (damage.isPresent()) {
                    throw new IOException("it is damaged: " + damage.get());
                }
            }
            InternalTables.checkFormat(jdbc);
            return InternalTables.applied(jdbc);
        } catch (IOException | SQLException | DataAccessException | IllegalStateException e) {
            throw new IOException("can't read " + copy + ": " + NodeFault.reason(e), e);
        }
    }

    /** Deletes a copy, and any journal files that SQLite left next to it. */
    public static void delete(Path copy) throws IOException {
        Files.deleteIfExists(copy);
        deleteJournals(copy);
    }

    /** Deletes the files that SQLite keeps next to a database. */
    public static void deleteJournals(Path file) throws IOException {
        for (Path journal : journals(file)) {
            Files.deleteIfExists(journal);
        }
    }

    /** Returns the files that SQLite may keep next to a database, whether they exist or not. */
    public static List<Path> journals(Path file) {
        return List.of(Path.of(file + "-journal"), Path.of(file + "-wal"), Path.of(file + "-shm"));
    }

    /**
     * Replaces a file, even if others still have it open. The old file may be incomplete without its write-ahead log,
     * and the new one would be damaged by it. So the first rename decides, and the next start finishes the job after a
     * crash.
     */
    static void replace(Path file, Path replacement) throws IOException {
        Disks.rename(replacement, pending(file));
        Disks.sync(Disks.directoryOf(file));
        finishReplacement(file);
    }

    /** Finishes a {@link #replace}, if one has begun. */
    static void finishReplacement(Path file) throws IOException {
        if (!Files.exists(pending(file))) {
            return;
        }
        deleteJournals(file);
        Disks.sync(Disks.directoryOf(file));
        Disks.rename(pending(file), file);
        Disks.sync(Disks.directoryOf(file));
    }

    private static Path pending(Path file) {
        return Path.of(file + ".next");
    }
}
