package io.lightraft.sql.apply;

import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ConnectionSettings;
import io.lightraft.sql.connection.Cursor;
import io.lightraft.sql.connection.Parameters;
import io.lightraft.sql.connection.Prepared;
import io.lightraft.sql.text.SqlHead;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConnection;

/** Runs commands on a plain SQLite connection, and begins and ends transactions explicitly. */
public final class PlainSqlite implements AutoCloseable {

    private final Connection connection;
    private final ConnectionSettings settings;

    public PlainSqlite(Path file) throws SQLException {
        connection = DriverManager.getConnection("jdbc:sqlite:" + file + "?jdbc.get_generated_keys=false");
        // With auto-commit on, the driver tries a BEGIN after every statement, which ends what a pragma has deferred.
        connection.setAutoCommit(false);
        run("ROLLBACK");
        run("PRAGMA synchronous = OFF");
        settings = new ConnectionSettings(connection);
    }

    /**
     * Runs a command as if on a new connection to the file. Returns each statement's result, up to a failure that ends
     * the command.
     */
    List<String> run(Command.Write command) throws SQLException {
        Settings wanted = command.session().settings();
        settings.use(wanted == null ? Settings.NONE : wanted);
        List<String> seen = new ArrayList<>();
        boolean atomic = command.mode() == Mode.ATOMIC;
        if (atomic) {
            run("BEGIN");
        }
        for (Statement statement : command.statements()) {
            String result = run(statement);
            seen.add(result);
            if (command.mode() != Mode.EACH && result.startsWith("failed")) {
                rollback();
                break;
            }
        }
        if (atomic && isInTransaction()) {
            try {
                run("COMMIT");
            } catch (SQLException e) {
                rollback();
                String failure = shown(Statement.of("COMMIT"), SqlErrors.failed(e));
                seen.replaceAll(result -> failure);
            }
        }
        dropTemporaryObjects();
        return seen;
    }

    /** Resets the connection, as for a new session. */
    void beginAnew() throws SQLException {
        dropTemporaryObjects();
        settings.forget();
        settings.use(Settings.NONE);
        // The settings object only resets what it set itself, and these were set by statements.
        run("PRAGMA case_sensitive_like = 0");
        run("PRAGMA writable_schema = 0");
    }

    /**
     * Drops all temporary objects. In plain SQLite they last as long as the connection, but in Lightraft only as long
     * as the command or transaction.
     */
    void dropTemporaryObjects() throws SQLException {
        List<String> drops = new ArrayList<>();
        try (PreparedStatement objects = connection.prepareStatement(
                        "SELECT 'DROP ' || type || ' temp.\"' || name || '\"' FROM sqlite_temp_schema"
                                + " WHERE type != 'index' ORDER BY type = 'table'");
                ResultSet rows = objects.executeQuery()) {
            while (rows.next()) {
                drops.add(rows.getString(1));
            }
        }
        for (String drop : drops) {
            run(drop);
        }
    }

    private String run(Statement statement) {
        return shown(statement, result(statement));
    }

    /** Returns a count of the steps that SQLite takes from now on. */
    public AtomicLong countSteps() throws SQLException {
        AtomicLong steps = new AtomicLong();
        ProgressHandler.setHandler(
                connection,
                /* vmCalls= */ 1,
                new ProgressHandler() {
                    @Override
                    protected int progress() {
                        steps.incrementAndGet();
                        return 0;
                    }
                });
        return steps;
    }

    /** Runs a statement and returns its result. Only SQLite's own errors count as failures here. */
    public StatementResult result(Statement statement) {
        try (Prepared prepared = Prepared.once(connection.unwrap(SQLiteConnection.class), statement.sql())) {
            Parameters.bind(prepared, statement);
            try (Cursor cursor = new Cursor(prepared)) {
                List<List<@Nullable Object>> rows = new ArrayList<>();
                for (@Nullable Object[] row = cursor.next(); row != null; row = cursor.next()) {
                    rows.add(Arrays.asList(row));
                }
                boolean alters = statement.sql().startsWith("ALTER"); // ALTER shows the column of an internal query
                return alters || cursor.columns().isEmpty()
                        ? new StatementResult.Changed(
                                SqlHead.of(statement.sql()).countsRows()
                                        ? prepared.getDatabase().changes()
                                        : 0,
                                0)
                        : new StatementResult.Rows(cursor.columns(), rows, 0, 0);
            }
        } catch (SQLException e) {
            // SQLITE_FULL is the only error for which Lightraft has its own message.
            return SqlErrors.isPrimary(e, SqlErrors.FULL) ? CommandExecutor.SEQUENCE_EXHAUSTED : SqlErrors.failed(e);
        }
    }

    /** Returns whether a transaction is open. It tries a BEGIN, because SQLite offers no other way to ask. */
    boolean isInTransaction() throws SQLException {
        try {
            run("BEGIN");
        } catch (SQLException e) {
            return true;
        }
        run("ROLLBACK");
        return false;
    }

    void rollback() throws SQLException {
        try {
            run("ROLLBACK");
        } catch (SQLException e) {
            if (!SqlErrors.message(e).contains("no transaction is active")) {
                throw e;
            }
        }
    }

    private void run(String sql) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.execute();
        }
    }

    public static String shown(Statement statement, StatementResult result) {
        if (result instanceof StatementResult.Failed failed) {
            return "failed " + failed.code() + " " + failed.message();
        }
        return result instanceof StatementResult.Rows rows
                ? rows(rows.columns(), rows.rows())
                : changed(statement, ((StatementResult.Changed) result).rowsAffected());
    }

    private static String changed(Statement statement, long rows) {
        return SqlHead.of(statement.sql()).countsRows() ? "changed " + rows : "done";
    }

    private static String rows(List<Column> columns, List<List<@Nullable Object>> rows) {
        return columns + " "
                + rows.stream()
                        .map(row -> row.stream().map(PlainSqlite::shown).toList())
                        .toList();
    }

    private static String shown(@Nullable Object value) {
        return value instanceof byte[] blob ? "x" + HexFormat.of().formatHex(blob) : String.valueOf(value);
    }

    /**
     * Returns the rows of all tables except Lightraft's own, read through a plain connection. The file must be intact.
     *
     * @param kinds the kinds of tables to read, as pragma_table_list names them
     */
    public static String content(Path file, String... kinds) throws SQLException {
        StringBuilder content = new StringBuilder();
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            for (String query : List.of(
                    "PRAGMA integrity_check",
                    "SELECT * FROM pragma_foreign_key_check ORDER BY 1, 2, 3, 4",
                    "PRAGMA user_version",
                    "PRAGMA application_id",
                    "SELECT type, name, tbl_name, sql FROM sqlite_schema WHERE tbl_name NOT GLOB '_lightraft*'"
                            + " AND name != 'sqlite_sequence' ORDER BY type, name")) {
                rows(plain, query, content);
            }
            List<String> tables = new ArrayList<>();
            try (ResultSet names = plain.createStatement()
                    .executeQuery("SELECT name FROM pragma_table_list WHERE type IN ('" + String.join("', '", kinds)
                            + "') AND name NOT GLOB '_lightraft*' AND name NOT GLOB 'sqlite_*schema' ORDER BY name")) {
                while (names.next()) {
                    tables.add(names.getString(1));
                }
            }
            for (String table : tables) {
                content.append(table).append('\n');
                // ANALYZE counts the rows of Lightraft's own tables as well.
                String which = table.startsWith("sqlite_stat")
                        ? " WHERE tbl NOT GLOB '_lightraft*' AND tbl != 'sqlite_measured'"
                        : "";
                String columns = table.equals("made") ? "v, r" : "*";
                String quoted = '"' + table.replace("\"", "\"\"") + '"';
                rows(plain, "SELECT " + columns + " FROM " + quoted + which, content);
            }
        }
        return content.toString();
    }

    private static void rows(Connection plain, String sql, StringBuilder content) throws SQLException {
        try (ResultSet rows = plain.createStatement().executeQuery(sql)) {
            while (rows.next()) {
                for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                    content.append(shown(rows.getObject(i))).append('|');
                }
                content.append('\n');
            }
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
