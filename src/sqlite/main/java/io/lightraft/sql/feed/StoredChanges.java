package io.lightraft.sql.feed;

import io.lightraft.sql.command.Rules;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.FeedPragma;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;

/**
 * Reads the feed through any connection to the database. Calls that must agree with each other belong in one SQLite
 * transaction, and {@link #read} always does: trimming could otherwise cause a gap.
 */
public final class StoredChanges {

    /**
     * A named consumer.
     *
     * @param storedMillis the leader's clock when it last stored its position
     */
    public record Consumer(String name, Position position, long storedMillis) {}

    /** Receives changes one at a time, and returns whether it wants more. */
    public interface ChangeHandler<E extends Exception> {
        boolean accept(Change change) throws E;
    }

    /** Receives the rows of a table, with values as in a {@link Change}. */
    public interface RowHandler<E extends Exception> {
        void accept(Change.Layout layout, List<@Nullable Object> values) throws E;
    }

    /** Thrown for a position that was trimmed, or that this cluster never had. */
    public static final class PositionUnavailable extends RuntimeException {
        PositionUnavailable(Position position) {
            super(message(position));
        }

        static String message(Position position) {
            return "position is no longer available: " + position
                    + " was trimmed from the feed, or is from another database or"
                    + " from before a restore. Read the tables again, and continue from the present.";
        }
    }

    private static final String CHANGES = "SELECT number, seed, entry_index, time_millis, transaction_start, op,"
            + " layout, old_row, new_row FROM main._lightraft_changes WHERE number > ?";

    private final Connection connection;

    public StoredChanges(Connection connection) {
        this.connection = connection;
    }

    /** Returns the watched names, sorted. A name stays watched while its table doesn't exist. */
    public List<String> watched() throws SQLException {
        return Queries.list(connection, FeedPragma.WATCHED, row -> row.getString(1));
    }

    /** Returns the oldest position from which the feed can be read: that of the last trimmed change. */
    public Position oldest() throws SQLException {
        return positions("SELECT trimmed_number, trimmed_seed FROM main._lightraft_feed")
                .get(0);
    }

    public Position newest() throws SQLException {
        List<Position> last =
                positions("SELECT number, seed FROM main._lightraft_changes ORDER BY number DESC LIMIT 1");
        return last.isEmpty() ? oldest() : last.get(0);
    }

    public boolean isAvailable(Position position) throws SQLException {
        List<Position> stored =
                positions("SELECT number, seed FROM main._lightraft_changes WHERE number = ?", position.number());
        return stored.contains(position) || position.equals(oldest());
    }

    /**
     * Returns the position from which a reader of some tables continues. That is the oldest position if its own was
     * trimmed but it has missed no change of those tables, and otherwise its own.
     *
     * @param reached must be of this history, which can't be checked once it is trimmed
     * @param tables empty for all
     */
    public Position skipTrimmed(Position reached, Collection<String> tables) throws SQLException {
        if (tables.isEmpty()) {
            return reached;
        }
        Position oldest = oldest();
        if (reached.number() >= oldest.number() || !SchemaReader.of(connection).contains("_lightraft_trimmed")) {
            return reached;
        }
        Set<String> missed = Set.copyOf(Queries.list(
                connection,
                "SELECT name FROM main._lightraft_trimmed WHERE number > ?",
                row -> AsciiCase.lower(row.getString(1)),
                reached.number()));
        return tables.stream().map(AsciiCase::lower).anyMatch(missed::contains) ? reached : oldest;
    }

    private List<Position> positions(String query, Object... parameters) throws SQLException {
        return Queries.list(connection, query, row -> new Position(row.getLong(1), row.getInt(2)), parameters);
    }

    /** Returns the time of the first kept change after a position, or null if there is none. */
    public @Nullable Long timeMillisAfter(Position position) throws SQLException {
        List<Long> time = Queries.list(
                connection,
                "SELECT time_millis FROM main._lightraft_changes WHERE number > ? ORDER BY number LIMIT 1",
                row -> row.getLong(1),
                position.number());
        return time.isEmpty() ? null : time.get(0);
    }

    /** Returns the size of the kept changes, as {@code changeBytes} counts it. */
    public long bytes() throws SQLException {
        return Queries.list(
                        connection,
                        "SELECT (SELECT total_bytes FROM main._lightraft_changes ORDER BY number DESC LIMIT 1)"
                                + " - trimmed_bytes FROM main._lightraft_feed",
                        row -> row.getLong(1))
                .get(0);
    }

    /** Returns the consumers, sorted by name. */
    public List<Consumer> consumers() throws SQLException {
        return consumers("ORDER BY name");
    }

    public @Nullable Consumer consumer(String name) throws SQLException {
        List<Consumer> found = consumers("WHERE name = ?", name);
        return found.isEmpty() ? null : found.get(0);
    }

    private List<Consumer> consumers(String clause, Object... parameters) throws SQLException {
        return Queries.list(
                connection,
                "SELECT name, number, seed, stored_millis FROM main._lightraft_consumers " + clause,
                row -> new Consumer(row.getString(1), new Position(row.getLong(2), row.getInt(3)), row.getLong(4)),
                parameters);
    }

    /**
     * Passes the changes after a position to a handler, in order.
     *
     * @param tables the tables whose changes are wanted, in any case; empty for all
     * @return the position reached: the newest, or that of the last change passed if the handler stopped earlier
     * @throws PositionUnavailable if the feed can't be read from there
     */
    public <E extends Exception> Position read(Position after, Collection<String> tables, ChangeHandler<E> handler)
            throws SQLException, E {
        if (!isAvailable(after)) {
            throw new PositionUnavailable(after);
        }
        Position newest = newest();
        if (newest.equals(after)) {
            return newest;
        }
        Map<Long, Change.Layout> layouts = layouts(tables);
        String filter = tables.isEmpty()
                ? ""
                : layouts.keySet().stream()
                        .map(String::valueOf)
                        .collect(Collectors.joining(",", " AND layout IN (", ")"));
        try (PreparedStatement select = connection.prepareStatement(CHANGES + filter + " ORDER BY number")) {
            select.setLong(1, after.number());
            try (ResultSet row = select.executeQuery()) {
                return passChanges(row, layouts, handler, newest);
            }
        }
    }

    /** Passes on the rows of {@link #CHANGES}. It looks one row ahead, to see where a transaction ends. */
    private static <E extends Exception> Position passChanges(
            ResultSet row, Map<Long, Change.Layout> layouts, ChangeHandler<E> handler, Position newest)
            throws SQLException, E {
        boolean hasNext = row.next();
        while (hasNext) {
            Position position = new Position(row.getLong("number"), row.getInt("seed"));
            long index = row.getLong("entry_index");
            long millis = row.getLong("time_millis");
            long transaction = row.getLong("transaction_start");
            Change.Op op = Change.Op.of(row.getString("op"));
            Change.Layout layout = Objects.requireNonNull(layouts.get(row.getLong("layout")));
            List<@Nullable Object> oldRow = values(row.getBytes("old_row"));
            List<@Nullable Object> newRow = values(row.getBytes("new_row"));

            hasNext = row.next();
            boolean endsTransaction = !hasNext || row.getLong("transaction_start") != transaction;
            Change change = new Change(position, index, millis, endsTransaction, op, layout, oldRow, newRow);
            boolean wantsMore = handler.accept(change);
            if (hasNext && !wantsMore) {
                return position;
            }
        }
        return newest;
    }

    private Map<Long, Change.Layout> layouts(Collection<String> tables) throws SQLException {
        Set<String> wanted = tables.stream().map(AsciiCase::lower).collect(Collectors.toSet());
        Map<Long, Change.Layout> layouts = new HashMap<>();
        Queries.forEach(connection, "SELECT id, name, key_names, column_names FROM main._lightraft_layouts", row -> {
            String table = row.getString("name");
            if (wanted.isEmpty() || wanted.contains(AsciiCase.lower(table))) {
                List<String> key = names(row.getBytes("key_names"));
                List<String> columns = names(row.getBytes("column_names"));
                layouts.put(row.getLong("id"), new Change.Layout(table, key, columns));
            }
        });
        return layouts;
    }

    private static List<String> names(byte @Nullable [] encoded) {
        return RowCodec.decodeNames(RawStatements.orEmpty(encoded));
    }

    private static @Nullable List<@Nullable Object> values(byte @Nullable [] encoded) {
        return encoded == null ? null : RowCodec.withStrings(RowCodec.decode(encoded));
    }

    /**
     * Passes all rows of a table to a handler, with the keys and columns that its changes have. For a snapshot, call it
     * in one transaction with {@link #newest}.
     *
     * @param watchedName as {@link #watched} returns it; if there is no such table, there are no rows
     */
    @SuppressWarnings("try")
    public <E extends Exception> void readTable(String watchedName, RowHandler<E> handler) throws SQLException, E {
        SQLiteConnection sqlite = connection.unwrap(SQLiteConnection.class);
        try (LiftedLimits limits = new LiftedLimits(sqlite)) {
            WatchedTable table = WatchedTable.describe(sqlite, watchedName, Rules.NEWEST);
            if (table == null) {
                return;
            }
            try (PreparedStatement select = connection.prepareStatement(table.selectAll());
                    ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    List<@Nullable Object> row = RawStatements.row(select);
                    boolean byRowid = table.isKeyedByRowid(table.identityOf(row));
                    byte[] shortened = RowCodec.encodeRow(table.valuesOf(row, byRowid));
                    handler.accept(table.layout(byRowid), RowCodec.withStrings(RowCodec.decode(shortened)));
                }
            }
        }
    }
}
