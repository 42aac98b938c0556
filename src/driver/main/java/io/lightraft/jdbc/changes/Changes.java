package io.lightraft.jdbc.changes;

import io.lightraft.jdbc.value.DateTimes;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The change feed of a cluster. Get it from any connection, which may be closed afterwards. Thread-safe.
 *
 * <pre>{@code
 * Changes changes = connection.unwrap(Changes.class);
 * changes.watch("orders");
 * try (ChangeReader reader = changes.consumer("mail", "orders")) {
 *     ChangeBatch batch = reader.poll(Duration.ofSeconds(20));
 *     // …
 *     batch.consumed(connection);
 * }
 * }</pre>
 *
 * A reader gets the changes of the tables that it names, which must be watched. Without names it gets all changes.
 */
public final class Changes {

    /** Opens a new connection to the cluster. Not API. */
    public interface Connector {
        Connection connect() throws SQLException;
    }

    private final Connector connector;
    private final DateTimes moments;

    /** Called by the driver. Not API. */
    public Changes(Connector connector, DateTimes moments) {
        this.connector = connector;
        this.moments = moments;
    }

    /** Returns the names of the watched tables. */
    public List<String> watched() throws SQLException {
        try (Connection connection = connector.connect()) {
            return FeedPragmas.watched(connection);
        }
    }

    /** Starts recording the changes of these tables. Needs no write permission if they are watched already. */
    public void watch(String... tables) throws SQLException {
        try (Connection connection = connector.connect()) {
            List<String> watched = FeedPragmas.watched(connection);
            for (String table : tables) {
                if (watched.stream().noneMatch(table::equalsIgnoreCase)) {
                    FeedPragmas.write(connection, "watch", table);
                }
            }
        }
    }

    /** Stops recording the changes of a table, for all readers. */
    public void unwatch(String table) throws SQLException {
        try (Connection connection = connector.connect()) {
            FeedPragmas.write(connection, "unwatch", table);
        }
    }

    /** Returns a reader of the changes that are committed from now on. It keeps its position in memory. */
    public ChangeReader follow(String... tables) throws SQLException {
        return open(null, "now", tables);
    }

    /**
     * Returns a reader of the changes after a position. It keeps its position in memory.
     *
     * @param position of a change or a batch, or {@code oldest} for all changes that are still kept
     * @throws PositionLostException if the feed can't continue there
     */
    public ChangeReader resume(String position, String... tables) throws SQLException {
        return open(null, Objects.requireNonNull(position, "position"), tables);
    }

    /**
     * Returns a reader whose position the cluster stores under a name. A new name begins now. Of the readers with one
     * name, one gets the changes, and the others wait to take over.
     *
     * @param name up to 100 letters, digits and {@code _ . : -}
     */
    public ChangeReader consumer(String name, String... tables) throws SQLException {
        ChangeReader reader = consumerFromReset(name, tables);
        try {
            reader.register(name);
            return reader;
        } catch (SQLException | RuntimeException e) {
            reader.close();
            throw e;
        }
    }

    /** Like {@link #consumer}, but a new name begins with a reset of each table: for a reader that keeps a copy. */
    public ChangeReader consumerFromReset(String name, String... tables) throws SQLException {
        if (!name.matches("[A-Za-z0-9_.:-]{1,100}")) {
            throw new SQLException(
                    "Invalid consumer name '" + name + "'. Use 1 to 100 letters, digits and the characters _ . : -",
                    "22023");
        }
        return open(name, "now", tables);
    }

    private ChangeReader open(@Nullable String consumer, String after, String... tables) throws SQLException {
        Connection connection = connector.connect();
        try {
            return new ChangeReader(connection, moments, consumer, after, List.of(tables));
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }
}
