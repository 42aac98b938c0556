package io.lightraft.sql.connection;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A cache of a connection's most recently used prepared statements: a short statement takes longer to prepare than to
 * run. SQLite prepares them again after a schema change. Confined to the connection's user; closed with the connection.
 */
public final class PreparedStatements {

    private static final int MAX_STATEMENTS = 32;

    private final Connection connection;
    /** The statements by their texts, least recently used first. */
    private final Map<String, PreparedStatement> statements = new LinkedHashMap<>(MAX_STATEMENTS, 0.75f, true);

    public PreparedStatements(Connection connection) {
        this.connection = connection;
    }

    /** Runs a statement that gives no rows. */
    public void run(String sql, @Nullable Object... parameters) throws SQLException {
        try {
            get(sql, parameters).execute();
        } catch (SQLException e) {
            forget(sql);
            throw e;
        }
    }

    /** Returns a prepared statement with its values bound. Use it before getting another; forget it if it fails. */
    public PreparedStatement get(String sql, @Nullable Object... parameters) throws SQLException {
        PreparedStatement statement = statements.get(sql);
        if (statement == null) {
            statement = connection.prepareStatement(sql);
            statements.put(sql, statement);
            if (statements.size() > MAX_STATEMENTS) {
                Iterator<PreparedStatement> all = statements.values().iterator();
                all.next().close();
                all.remove();
            }
        }
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
        return statement;
    }

    public void forget(String sql) throws SQLException {
        PreparedStatement statement = statements.remove(sql);
        if (statement != null) {
            statement.close();
        }
    }
}
