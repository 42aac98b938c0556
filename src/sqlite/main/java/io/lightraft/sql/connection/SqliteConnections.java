package io.lightraft.sql.connection;

import io.lightraft.common.PrivateFiles;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.function.AddedFunctions;
import io.lightraft.sql.function.NodeFunctions;
import io.lightraft.sql.function.VectorFunctions;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteLimits;
import org.sqlite.SQLiteOpenMode;

/**
 * Opens connections to the database file, and pins every option that could change what a statement does. Users' SQL
 * must reach them only through {@link Connection#prepareStatement}: elsewhere the driver treats "backup to" and
 * "restore from" as its own commands.
 */
public final class SqliteConnections {

    private static final Logger log = LoggerFactory.getLogger(SqliteConnections.class);

    /**
     * How deeply triggers and cascading foreign keys may nest. SQLite compiles them recursively, and its default of
     * 1000 would overflow a Java thread's stack and end the process.
     */
    private static final int MAX_TRIGGER_DEPTH = 250;

    /** How long to wait for SQLite's locks. Only other programs can hold them, and that should be noticed soon. */
    static final int BUSY_TIMEOUT_MILLIS = 2_000;

    /** The row size that Lightraft's own tables need, to hold one part of a long command. */
    private static final int MAX_INTERNAL_BYTES = Command.PART_BYTES + 1_000;

    /**
     * The query for {@link #longestDefinition}. It counts generously: the name twice, and 100 bytes for the row's other
     * columns and its header.
     */
    private static final String LONGEST_DEFINITION = "SELECT coalesce(max(octet_length(sql) + 2 * octet_length(name)"
            + " + octet_length(tbl_name)), 0) + 100 FROM sqlite_schema";

    /** On macOS, a plain fsync leaves the data in the drive's cache. */
    private static final boolean NEEDS_FULL_FSYNC =
            System.getProperty("os.name").startsWith("Mac");

    private SqliteConnections() {}

    static SQLiteConnection openWriter(Path file, ClusterLimits limits) throws SQLException {
        return configure(
                open(file.toString(), new SQLiteConfig()),
                limits,
                "encoding='UTF-8'",
                "journal_mode=WAL",
                "synchronous=NORMAL",
                "wal_autocheckpoint=1000",
                "journal_size_limit=" + WriteAheadLog.LONG_BYTES,
                "analysis_limit=0");
    }

    /** Opens a file that is being built and is useless if that fails, so nothing is synced to disk meanwhile. */
    public static SQLiteConnection openNew(Path file, ClusterLimits limits) throws SQLException {
        try {
            PrivateFiles.ensure(file);
        } catch (IOException e) {
            throw new SQLException("can't create " + file + ": " + e.getMessage(), e);
        }
        return configure(
                open(file.toString(), new SQLiteConfig()),
                limits,
                "encoding='UTF-8'",
                "journal_mode=MEMORY",
                "synchronous=OFF",
                "locking_mode=EXCLUSIVE");
    }

    public static SQLiteConnection openReader(Path file, ClusterLimits limits) throws SQLException {
        return asReader(configure(readOnly(file), limits), limits);
    }

    /**
     * Opens a connection for integrity checks. Unlike a reader it knows the tables' CHECK constraints, which SQLite
     * leaves out of the schema of a file that is opened read-only.
     */
    public static SQLiteConnection openChecker(Path file, ClusterLimits limits) throws SQLException {
        return asReader(configure(open(file.toString(), new SQLiteConfig()), limits, "query_only=ON"), limits);
    }

    private static SQLiteConnection asReader(SQLiteConnection connection, ClusterLimits limits) throws SQLException {
        try {
            setReaderLengthLimit(connection, limits);
            NodeFunctions.replaceOnReader(connection);
            return connection;
        } catch (SQLException | RuntimeException e) {
            closeAfter(e, connection);
            throw e;
        }
    }

    /** Opens the file read-only. Unlike a reader, this connection may write to another file. */
    public static SQLiteConnection openReadOnly(Path file) throws SQLException {
        return withOwnFunctions(readOnly(file));
    }

    private static SQLiteConnection readOnly(Path file) throws SQLException {
        SQLiteConfig config = new SQLiteConfig();
        config.setReadOnly(true);
        return open(file.toString(), config);
    }

    /** Opens a file that nobody changes. It is read without locks, and without creating files next to it. */
    public static SQLiteConnection openCopy(Path copy) throws SQLException {
        SQLiteConfig config = new SQLiteConfig();
        config.setReadOnly(true);
        config.setOpenMode(SQLiteOpenMode.OPEN_URI);
        return withOwnFunctions(open(copy.toAbsolutePath().toUri() + "?immutable=1", config));
    }

    /** Opens a copy that only the caller uses, for writes that need not be durable. */
    public static SQLiteConnection openScratchCopy(Path copy) throws SQLException {
        SQLiteConfig config = new SQLiteConfig();
        config.setOpenMode(SQLiteOpenMode.OPEN_URI);
        config.setSynchronous(SQLiteConfig.SynchronousMode.OFF);
        return withOwnFunctions(open(copy.toAbsolutePath().toUri().toString(), config));
    }

    /** Defines the functions that SQLite lacks, which a schema may need, for example in an index. */
    private static SQLiteConnection withOwnFunctions(SQLiteConnection connection) throws SQLException {
        try {
            VectorFunctions.define(connection);
            AddedFunctions.define(connection);
            return connection;
        } catch (SQLException | RuntimeException e) {
            closeAfter(e, connection);
            throw e;
        }
    }

    public static SQLiteConnection open(String file, SQLiteConfig config) throws SQLException {
        config.setGetGeneratedKeys(false);
        config.setOpenMode(SQLiteOpenMode.NOMUTEX); // the driver locks the connection around each call
        config.setBusyTimeout(BUSY_TIMEOUT_MILLIS);
        SQLiteConnection connection = new MeteredConnection(file, config.toProperties());
        try {
            // The driver's default of a million bytes is too low: one longer definition makes the schema unreadable.
            connection.setLimit(SQLiteLimits.SQLITE_LIMIT_SQL_LENGTH, Integer.MAX_VALUE);
            NodeFunctions.replace(connection);
            return connection;
        } catch (SQLException | RuntimeException e) {
            closeAfter(e, connection);
            throw e;
        }
    }

    /** Runs the given pragmas, and then sets the options that all connections share. Closes it if that fails. */
    private static SQLiteConnection configure(SQLiteConnection connection, ClusterLimits limits, String... pragmas)
            throws SQLException {
        try {
            for (String pragma : pragmas) {
                execute(connection, "PRAGMA " + pragma);
            }
            if (NEEDS_FULL_FSYNC) {
                execute(connection, "PRAGMA fullfsync=ON");
            }
            execute(connection, "PRAGMA trusted_schema=ON");
            // With temp_store=MEMORY, one large sort could take the whole process down.
            execute(connection, "PRAGMA temp_store=FILE");
            PageCache.LARGE.applyTo(connection);
            execute(connection, "PRAGMA mmap_size=0");
            connection.setLimit(SQLiteLimits.SQLITE_LIMIT_ATTACHED, 0);
            connection.setLimit(SQLiteLimits.SQLITE_LIMIT_WORKER_THREADS, 0);
            connection.setLimit(SQLiteLimits.SQLITE_LIMIT_TRIGGER_DEPTH, MAX_TRIGGER_DEPTH);
            setLengthLimits(connection, limits);
            // With auto-commit on, the driver tries a BEGIN after every statement. Transactions are made by hand here.
            connection.setAutoCommit(false);
            execute(connection, "ROLLBACK");
            return connection;
        } catch (SQLException | RuntimeException e) {
            closeAfter(e, connection);
            throw e;
        }
    }

    /** Closes a connection whose setup has failed. If closing fails too, that doesn't hide the first failure. */
    public static void closeAfter(Throwable failure, SQLiteConnection connection) {
        try {
            connection.close();
        } catch (SQLException e) {
            failure.addSuppressed(e);
        }
    }

    /**
     * Sets SQLite's length limits. They never go below the longest definition in the schema, which may date from higher
     * limits: a node that can't read its schema never starts again.
     */
    static void setLengthLimits(SQLiteConnection connection, ClusterLimits limits) throws SQLException {
        int definitionBytes = longestDefinition(connection);
        int statementBytes = Math.max(limits.maxStatementBytes(), ClusterLimits.DEFAULT.maxStatementBytes());
        int valueBytes = Math.max(limits.maxValueBytes(), MAX_INTERNAL_BYTES);
        connection.setLimit(SQLiteLimits.SQLITE_LIMIT_SQL_LENGTH, Math.max(statementBytes, definitionBytes));
        connection.setLimit(SQLiteLimits.SQLITE_LIMIT_LENGTH, Math.max(valueBytes, definitionBytes));
    }

    /** Sets a reader's length limit to at least the default, so values stored before it was lowered stay readable. */
    private static void setReaderLengthLimit(SQLiteConnection connection, ClusterLimits limits) throws SQLException {
        int definitionBytes = longestDefinition(connection);
        int valueBytes = Math.max(limits.maxValueBytes(), ClusterLimits.DEFAULT.maxValueBytes());
        connection.setLimit(SQLiteLimits.SQLITE_LIMIT_LENGTH, Math.max(valueBytes, definitionBytes));
    }

    /**
     * Returns the size of the longest row in the schema table: a definition and its names. To read that, it lifts the
     * length limit, which the caller must set again.
     */
    private static int longestDefinition(SQLiteConnection connection) throws SQLException {
        connection.setLimit(SQLiteLimits.SQLITE_LIMIT_LENGTH, Integer.MAX_VALUE);
        try (PreparedStatement select = ((Connection) connection).prepareStatement(LONGEST_DEFINITION);
                ResultSet row = select.executeQuery()) {
            return row.next() ? row.getInt(1) : 0;
        }
    }

    /**
     * Rolls back and closes a connection. Full-text tables that read each other's rows keep statements open for ever,
     * and SQLite then refuses to close the connection. It is left open, without a lock on the file.
     */
    public static void close(SQLiteConnection connection) throws SQLException {
        try {
            execute(connection, "ROLLBACK");
        } catch (SQLException e) {
            // No transaction was open, or it ends with the connection.
        }
        try {
            connection.close();
        } catch (SQLException e) {
            if (!SqlErrors.message(e).contains("unfinalized statements")) {
                throw e;
            }
            log.warn("Can't close a connection to {}; leaving it open: {}", connection.getUrl(), SqlErrors.message(e));
        }
    }

    /** Returns a template on the connection. Give it users' SQL only as prepared statements: the driver interprets others. */
    public static JdbcTemplate jdbc(Connection connection) {
        // The template never closes this source's connection, so it needs no proxy against that.
        return new JdbcTemplate(new SingleConnectionDataSource(connection, false)) {
            @Override
            protected void applyStatementSettings(Statement statement) {
                // There are none, and looking for a Spring transaction's timeout is a large part of a short statement.
            }
        };
    }

    /** Runs a query that returns a single number, and returns that number. */
    public static long number(JdbcTemplate jdbc, String sql, Object... parameters) {
        return Objects.requireNonNull(jdbc.queryForObject(sql, Long.class, parameters), sql);
    }

    public static void execute(Connection connection, String sql) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.execute();
        }
    }

    /**
     * Makes SQLite load the schema, or notice that it has changed. Merely preparing a statement doesn't always.
     *
     * @throws SQLException if the schema can't be read
     */
    public static void loadSchema(Connection connection) throws SQLException {
        execute(connection, "SELECT count(*) FROM main.sqlite_schema");
    }

    /** Interrupts the running statement, if any. May be called by any thread. */
    public static void interrupt(SQLiteConnection connection) {
        try {
            connection.getDatabase().interrupt();
        } catch (SQLException e) {
            // The connection is closed, so nothing runs.
        }
    }

    /** A step of SQLite's program for a statement, with the operands as EXPLAIN names them. */
    public record Instruction(String opcode, int p3, String p4, int p5) {}

    public static List<Instruction> program(SQLiteConnection connection, String sql) throws SQLException {
        return Queries.list(
                connection,
                "EXPLAIN " + sql,
                row -> new Instruction(
                        row.getString("opcode"),
                        row.getInt("p3"),
                        String.valueOf(row.getString("p4")),
                        row.getInt("p5")));
    }
}
