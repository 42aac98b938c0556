package io.lightraft.sql.connection;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.support.JdbcUtils;

/**
 * Keeps the statements of transactions prepared, as a short statement takes longer to prepare than to run. A statement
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
    private final Map<String, PreparedStatement> statements = new LinkedHashMap<>();

    public static boolean accepts(String sql) {
        return sql.length() <= MAX_CHARS;
    }

    /** Takes a statement out of the cache. Returns null if it is not there. */
    public @Nullable PreparedStatement take(String sql) {
        return statements.remove(sql);
    }

    public void put(String sql, PreparedStatement statement) throws SQLException {
        statement.clearParameters();
        statements.put(sql, statement);
        if (statements.size() > MAX_STATEMENTS) {
            Iterator<PreparedStatement> all = statements.values().iterator();
            PreparedStatement eldest = all.next();
            all.remove();
            eldest.close();
        }
    }

    public void clear() {
        statements.values().forEach(JdbcUtils::closeStatement);
        statements.clear();
    }
}
