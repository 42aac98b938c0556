package io.lightraft.server.dialect;

import io.lightraft.jdbc.EmbeddedDataSource;
import io.lightraft.jdbc.hrana.LocalNode;
import io.lightraft.jdbc.transaction.SessionState;
import io.lightraft.jdbc.url.Property;
import io.lightraft.sql.Session;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.schema.SqlDialect;
import io.lightraft.sql.text.SqlHead;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs an operator's statements in PostgreSQL's SQL, on a connection like the application's. It opens that with the first
 * statement. Confined to the session, except for {@link #cancel} and {@link #close}.
 */
public final class DriverSql implements AutoCloseable {

    /** Connects the sessions of a node to that node. */
    public interface Factory {

        /** Returns the runner of one session, whose statements run for that session's user. */
        DriverSql open(Session owner, Supplier<ReadOptions> options);
    }

    /** The properties of an application's URL that change what its statements mean. */
    public static final List<String> PROPERTIES =
            List.of(Property.ZONE.key(), Property.CURRENT_SCHEMA.key(), Property.CASE_SENSITIVE_LIKE.key());

    /** The statements for which a count of rows would mean nothing. */
    private static final Set<String> WITHOUT_COUNT = Set.of(
            "BEGIN", "START", "COMMIT", "END", "ROLLBACK", "ABORT", "SAVEPOINT", "RELEASE", "SET", "RESET", "PRAGMA");

    private record Open(Connection connection, SessionState state) {}

    private final LocalNode node;
    private final Map<String, String> properties = new HashMap<>();
    private volatile @Nullable Open open;
    private volatile java.sql.@Nullable Statement running;

    /** Takes the {@link #PROPERTIES} among the application's, which may have any of Spring's spellings. */
    public DriverSql(LocalNode node, Map<String, String> ofApplication) {
        ofApplication.forEach((name, value) -> PROPERTIES.stream()
                .filter(key -> letters(key).equalsIgnoreCase(letters(name)))
                .forEach(key -> properties.put(key, value)));
        this.node = node;
    }

    private static String letters(String name) {
        return name.replaceAll("[^A-Za-z]", "");
    }

    /**
     * Continues on a new connection with these properties of the driver.
     *
     * @throws DriverFailure if one is invalid; nothing has changed then
     */
    public void reconnectWith(Map<String, String> wanted) throws DriverFailure {
        try {
            Open next = connect(wanted);
            close();
            open = next;
        } catch (SQLException e) {
            throw new DriverFailure(e);
        }
    }

    private Open connect(Map<String, String> wanted) throws SQLException {
        Properties all = new Properties();
        all.putAll(properties);
        all.putAll(wanted);
        all.setProperty(Property.COMPATIBILITY.key(), SqlDialect.POSTGRESQL.toString());
        Connection connection = new EmbeddedDataSource(node, all).getConnection();
        return new Open(connection, connection.unwrap(SessionState.class));
    }

    private Connection connection() throws SQLException {
        Open now = open;
        if (now == null) {
            now = connect(Map.of());
            open = now;
        }
        return now.connection;
    }

    /**
     * Runs one statement. Besides SQLite's values, the sink may get a {@link BigDecimal} or a {@link Boolean}.
     *
     * @throws DriverFailure if it fails, even after some rows. The sink is not told
     */
    public void run(Statement given, ResultSink sink) throws IOException, DriverFailure {
        boolean hasValues = !given.positional().isEmpty();
        try (java.sql.Statement statement = hasValues
                ? connection().prepareStatement(given.sql())
                : connection().createStatement()) {
            statement.setFetchSize(1); // a row may be large, and the node's heap is small
            running = statement;
            boolean hasRows = hasValues
                    ? execute((PreparedStatement) statement, given.positional())
                    : statement.execute(given.sql());
            if (hasRows) {
                send(statement.getResultSet(), sink);
            } else if (WITHOUT_COUNT.contains(SqlHead.of(given.sql()).verb())) {
                sink.nothing();
            } else {
                sink.changed(statement.getLargeUpdateCount(), 0);
            }
        } catch (SQLException e) {
            throw new DriverFailure(e);
        } finally {
            running = null;
        }
    }

    /** Gives each value the type that it would have as a literal. */
    private static boolean execute(PreparedStatement statement, List<@Nullable Object> values) throws SQLException {
        for (int i = 1; i <= values.size(); i++) {
            Object value = values.get(i - 1);
            if (value instanceof String text) {
                statement.setObject(i, text, Types.OTHER);
            } else if (value instanceof Double number && Double.isFinite(number)) {
                statement.setBigDecimal(i, BigDecimal.valueOf(number));
            } else {
                statement.setObject(i, value);
            }
        }
        return statement.execute();
    }

    private static void send(ResultSet rows, ResultSink sink) throws IOException, SQLException {
        boolean hasRow = rows.next(); // an error in the first row should come without a heading
        ResultSetMetaData described = rows.getMetaData();
        List<Column> columns = new ArrayList<>();
        for (int i = 1; i <= described.getColumnCount(); i++) {
            columns.add(new Column(described.getColumnLabel(i), described.getColumnTypeName(i)));
        }
        sink.columns(columns);
        for (; hasRow; hasRow = rows.next()) {
            @Nullable Object[] values = new Object[columns.size()];
            for (int i = 0; i < values.length; i++) {
                values[i] = valueOf(rows, i + 1);
            }
            sink.row(values);
        }
        sink.endOfRows();
    }

    private static @Nullable Object valueOf(ResultSet rows, int column) throws SQLException {
        Object value;
        try {
            value = rows.getObject(column);
        } catch (SQLException notInItsForm) {
            return rows.getString(column); // an operator must be able to see such a value, to repair it
        }
        if (value instanceof Integer || value instanceof Short) {
            return ((Number) value).longValue();
        } else if (value instanceof Float real) {
            return Double.valueOf(real.toString());
        }
        boolean isPrintable = value instanceof Number || value instanceof Boolean || value instanceof byte[];
        return isPrintable ? value : rows.getString(column);
    }

    public boolean isInTransaction() {
        Open now = open;
        return now != null && now.state.isInTransaction();
    }

    /** Whether a statement of the open transaction has failed, so that the driver won't commit it. */
    public boolean isAborted() {
        Open now = open;
        return now != null && now.state.isAborted();
    }

    /** Returns the zone in which the session reads and shows times. */
    public ZoneId zone() {
        Open now = open;
        return now == null ? ZoneId.systemDefault() : now.state.zone();
    }

    public void rollBack() {
        Open now = open;
        if (now != null) {
            now.state.rollBack();
        }
    }

    /** Cancels the running statement, if any. */
    public void cancel() {
        java.sql.Statement now = running;
        try {
            if (now != null) {
                now.cancel();
            }
        } catch (SQLException closed) {
            // It has ended meanwhile.
        }
    }

    /** Closes the connection, which rolls back an open transaction. */
    @Override
    public void close() {
        Open now = open;
        try {
            if (now != null) {
                now.connection.close();
            }
        } catch (SQLException e) {
            throw new IllegalStateException("the driver's connections close without an error", e);
        }
    }
}
