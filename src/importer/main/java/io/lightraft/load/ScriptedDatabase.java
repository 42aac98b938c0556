package io.lightraft.load;

import io.lightraft.sql.Session;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.Seed;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.function.DeterministicFunctions;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.QuerySize;
import io.lightraft.sql.text.RelationSizes;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlText.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.sqlite.SQLiteConnection;

/**
 * Builds a database from a script with plain SQLite, next to the one in use. Statements that the cluster refuses are
 * refused here too. Confined to the request.
 */
final class ScriptedDatabase {

    private static final String INSERT = "INSERT INTO ";
    private static final int MAX_CHARS_TOGETHER = 64 << 10;

    private record Insert(String sql, int line) {}

    private final SQLiteConnection connection;
    private final Script script;
    private final MissingCode missingCode;
    /** The sizes of the views and tables that the script has created. */
    private final RelationSizes sizes = new RelationSizes(null, Map.of());
    /** INSERTs waiting to run together, which loads a dump as fast as sqlite3 does. */
    private final List<Insert> pending = new ArrayList<>();

    private int pendingChars;
    /**
     * Whether a definition may make an INSERT roll back the whole transaction. INSERTs then run one by one, since they
     * could not be repeated to find the one that failed.
     */
    private boolean mayRollBack;

    private ScriptedDatabase(SQLiteConnection connection, Script script) {
        this.script = script;
        this.connection = connection;
        missingCode = new MissingCode(connection, script);
    }

    /**
     * Runs a script in a new database file.
     *
     * @param file the file to create; it is unusable if this method fails
     * @param session the session through which it can be cancelled
     * @return the result of the last statement
     * @throws SqlFailure at the first statement that fails
     */
    static StatementResult.Changed make(Path file, Script script, Session session, ClusterLimits limits)
            throws IOException {
        try (SQLiteConnection connection = SqliteConnections.openNew(file, limits);
                DeterministicFunctions functions =
                        new DeterministicFunctions(connection, limits.maxValueBytes(), Rules.NEWEST)) {
            functions.use(new Moment(System.currentTimeMillis(), Seed.Strong.generate()), 0);
            session.setCanceller(() -> SqliteConnections.interrupt(connection));
            return new ScriptedDatabase(connection, script).runScript();
        } catch (SQLException e) {
            throw new IOException("can't build a database from the script: " + SqlErrors.message(e), e);
        } finally {
            session.setCanceller(null);
        }
    }

    private StatementResult.Changed runScript() throws IOException, SQLException {
        for (String sql = script.next(); sql != null; sql = script.next()) {
            if (onlyInserts(sql)) {
                insert(sql, script.line());
                continue;
            }
            flushInserts();
            SqlText text = script.parse(sql);
            if (text.kind() != Kind.NOTHING) {
                mayRollBack |= text.head().changesSchema() && AsciiCase.contains(sql, "rollback");
                checkAndRun(text, script.line());
            }
        }
        flushInserts();
        checkCommitted();
        return lastResult();
    }

    /** BEGIN fails if the script has left a transaction open. */
    private void checkCommitted() throws SQLException {
        try {
            SqliteConnections.execute(connection, "BEGIN");
            SqliteConnections.execute(connection, "COMMIT");
        } catch (SQLException e) {
            if (!SqlErrors.isPrimary(e, SqlErrors.ERROR)) { // such as a cancellation
                throw e;
            }
            throw script.unfinished();
        }
    }

    private StatementResult.Changed lastResult() throws SQLException {
        try (PreparedStatement select = connection.prepareStatement("SELECT changes(), last_insert_rowid()");
                ResultSet row = select.executeQuery()) {
            return new StatementResult.Changed(row.getLong(1), row.getLong(2));
        }
    }

    private void checkAndRun(SqlText text, int line) throws SQLException {
        checkSize(text, line);
        if (!emptiesMissingSequences(text.head())) {
            run(text.sql(), line);
        }
        if (text.kind() == Kind.WRITE && text.head().isSchemaTable()) {
            // Without this, SQLite keeps the old schema.
            SqliteConnections.execute(connection, "PRAGMA writable_schema = RESET");
            SqliteConnections.execute(connection, "PRAGMA writable_schema = ON");
        }
    }

    /**
     * Whether a statement empties a sqlite_sequence that doesn't exist. A dump has such a statement if its database
     * once had an AUTOINCREMENT table.
     */
    private boolean emptiesMissingSequences(SqlHead head) throws SQLException {
        return head.verb().equals("DELETE")
                && "sqlite_sequence".equalsIgnoreCase(head.table())
                && SchemaReader.of(connection).find("sqlite_sequence") == null;
    }

    /** Refuses a statement that is too large to prepare, because SQLite can't be interrupted while it prepares one. */
    private void checkSize(SqlText text, int line) {
        SqlHead head = text.head();
        boolean isViewOrTrigger = creates(head, "VIEW") || creates(head, "TRIGGER");
        boolean isSmall =
                sizes.largest() < QuerySize.MAX_SMALL_SIZE && QuerySize.atMost(text.sql()) < QuerySize.MAX_SIZE;
        if (!isViewOrTrigger && !isSmall && QuerySize.of(text.sql(), sizes) >= QuerySize.MAX_SIZE) {
            throw Script.failure(SqlErrors.REFUSED, QuerySize.TOO_LARGE, line);
        }
        String name = head.table();
        boolean isRelation = creates(head, "VIEW") || creates(head, "TABLE"); // a trigger may have a view's name
        if (name != null && isRelation) {
            sizes.add(name, text.sql());
        }
    }

    private static boolean creates(SqlHead head, String type) {
        return head.verb().equals("CREATE") && head.word().equals(type);
    }

    /**
     * Whether a statement only inserts values into an ordinary table, so that it needs no checks. It must not contain a
     * NUL, where SQLite would stop reading.
     */
    private static boolean onlyInserts(String sql) {
        if (!hasAt(sql, 0, INSERT) || sql.indexOf('\0') >= 0 || hasQuery(sql)) {
            return false;
        }
        String table = SqlHead.of(sql).table();
        return table != null && !table.startsWith("_") && !hasAt(table, 0, "sqlite_");
    }

    private static boolean hasAt(String text, int offset, String wanted) {
        return text.regionMatches(true, offset, wanted, 0, wanted.length());
    }

    /** Whether the word SELECT appears anywhere in a statement, even inside a string. */
    private static boolean hasQuery(String sql) {
        for (int i = 0; i < sql.length(); i++) {
            char first = sql.charAt(i);
            if ((first == 's' || first == 'S') && hasAt(sql, i, "SELECT")) {
                return true;
            }
        }
        return false;
    }

    private void insert(String sql, int line) throws SQLException {
        if (mayRollBack) {
            run(sql, line);
            return;
        }
        pending.add(new Insert(sql, line));
        pendingChars += sql.length();
        if (pendingChars > MAX_CHARS_TOGETHER) {
            flushInserts();
        }
    }

    private void flushInserts() throws SQLException {
        if (pending.isEmpty()) {
            return; // even an empty savepoint would commit, and so end PRAGMA defer_foreign_keys
        }
        if (!tryInsertsTogether()) {
            for (Insert insert : pending) {
                run(insert.sql(), insert.line()); // one by one, to find the one that fails
            }
        }
        pending.clear();
        pendingChars = 0;
    }

    /** Runs the pending INSERTs in one call. If one of them fails, undoes them all and returns false. */
    private boolean tryInsertsTogether() throws SQLException {
        SqliteConnections.execute(connection, "SAVEPOINT inserts");
        try {
            connection.getDatabase()._exec(pending.stream().map(Insert::sql).collect(Collectors.joining(";")));
            SqliteConnections.execute(connection, "RELEASE inserts"); // outside a transaction, checks deferred keys
            return true;
        } catch (SQLException e) {
            if (!SqlErrors.isDeterministic(e)) { // cancelled, or a full disk: SQLite may have rolled back by itself
                throw e;
            }
            SqliteConnections.execute(connection, "ROLLBACK TO inserts");
            SqliteConnections.execute(connection, "RELEASE inserts");
            return false;
        }
    }

    private void run(String sql, int line) throws SQLException {
        try {
            missingCode.execute(sql);
        } catch (SQLException e) {
            if (SqlErrors.isDiskFull(e)) {
                throw e;
            }
            throw Script.failure(SqlErrors.code(e), SqlErrors.message(e), line);
        }
    }
}
