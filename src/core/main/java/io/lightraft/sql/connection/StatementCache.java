package io.lightraft.sql.connection;

import java.sql.SQLException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.jdbc.support.JdbcUtils;
import org.sqlite.SQLiteConnection;
import org.sqlite.jdbc4.JDBC4PreparedStatement;

/**
 * Keeps users' statements prepared, as a short statement takes longer to prepare than to run. A statement
 * is taken out while it runs, and put back only if it succeeded. Confined to the connection's user.
 *
 * <p>A cached statement must have the plan that a fresh one would get, or nodes could store rows in different orders.
 * So the cache is cleared whenever the schema, its statistics or the settings change.
 */
public final class StatementCache {

    private static final int MAX_STATEMENTS = 100;
    /** Longer texts contain literal values, and are rarely sent twice. */
    private static final int MAX_CHARS = 4_000;

    /** The statements by their texts, least recently used first. */
    private final Map<String, Reusable> statements = new LinkedHashMap<>();

    private final SQLiteConnection connection;

    StatementCache(SQLiteConnection connection) {
        this.connection = connection;
    }

    public static boolean accepts(String sql) {
        return sql.length() <= MAX_CHARS;
    }

    /** A statement that can go back into the cache when it is closed. */
    public final class Reusable extends JDBC4PreparedStatement {

        private boolean reused;

        private Reusable(String text) throws SQLException {
            super(connection, text);
        }

        /** Sets whether the next {@link #close} puts the statement into the cache. */
        public void setReused(boolean reused) {
            this.reused = reused;
        }

        @Override
        public void close() throws SQLException {
            if (reused) {
                reused = false;
                put(sql, this);
            } else {
                super.close();
            }
        }
    }

    /** Prepares a statement, or takes it out of the cache if that is allowed. */
    public Reusable prepare(String sql, boolean mayBeCached) throws SQLException {
        Reusable cached = mayBeCached ? statements.remove(sql) : null;
        return cached != null ? cached : new Reusable(sql);
    }

    private void put(String sql, Reusable statement) throws SQLException {
        statement.clearParameters();
        statements.put(sql, statement);
        if (statements.size() > MAX_STATEMENTS) {
            Iterator<Reusable> all = statements.values().iterator();
            Reusable eldest = all.next();
            all.remove();
            eldest.close();
        }
    }

    public void clear() {
        statements.values().forEach(JdbcUtils::closeStatement);
        statements.clear();
    }
}
