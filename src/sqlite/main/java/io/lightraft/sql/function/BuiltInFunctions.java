package io.lightraft.sql.function;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;

/** Calls SQLite's built-in functions on a separate connection where none is replaced. For one thread at a time. */
public final class BuiltInFunctions implements AutoCloseable {

    private final Map<String, PreparedStatement> calls = new HashMap<>();
    private @Nullable SQLiteConnection connection;

    static SQLiteConnection connect() throws SQLException {
        return new org.sqlite.jdbc4.JDBC4Connection(
                "jdbc:sqlite::memory:", ":memory:", new SQLiteConfig().toProperties());
    }

    public @Nullable Object call(String name, List<? extends @Nullable Object> arguments) throws SQLException {
        String expression = name + "(" + String.join(",", Collections.nCopies(arguments.size(), "?")) + ")";
        PreparedStatement call = prepared(expression);
        for (int i = 0; i < arguments.size(); i++) {
            call.setObject(i + 1, arguments.get(i));
        }
        try (ResultSet row = call.executeQuery()) {
            return row.next() ? row.getObject(1) : null;
        } catch (SQLException e) {
            calls.remove(expression); // the driver can't rerun a statement that has failed
            call.close();
            throw e;
        }
    }

    private PreparedStatement prepared(String expression) throws SQLException {
        PreparedStatement known = calls.get(expression);
        if (known == null) {
            if (connection == null) {
                connection = connect();
            }
            known = ((Connection) connection).prepareStatement("SELECT " + expression);
            calls.put(expression, known);
        }
        return known;
    }

    @Override
    public void close() throws SQLException {
        if (connection != null) {
            connection.close();
        }
    }
}
