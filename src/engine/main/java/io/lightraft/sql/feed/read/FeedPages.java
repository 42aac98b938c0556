package io.lightraft.sql.feed.read;

import io.lightraft.sql.feed.Change;
import io.lightraft.sql.feed.ConsumerTables;
import io.lightraft.sql.feed.Position;
import io.lightraft.sql.feed.StoredChanges;
import io.lightraft.sql.feed.read.FeedEvent.SnapshotRow;
import io.lightraft.sql.feed.read.FeedEvent.TableChange;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.Token;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The queries of the feed's readers. Each needs a connection that is in a transaction. */
final class FeedPages {

    /** The size of a page that every reader can hold at the same time. */
    static final int SMALL_BYTES = 24 << 10;

    static final int LARGE_BYTES = 1 << 20;

    /** The limit of a reader's first place. {@link Page#passed} replaces it before anything is read. */
    private static final int PLACEHOLDER_LIMIT = 1;

    /**
     * What a reader asks for next. Readers at equal places get the same page.
     *
     * @param tables watched names; empty for all
     */
    record Place(Position after, List<String> tables, int limit) {}

    /**
     * Consecutive changes.
     *
     * @param more whether the feed may go on after {@code next} without another commit
     * @param commits {@link FeedWaiters#commits} before the page was read
     */
    record Page(List<TableChange> events, int bytes, Place next, boolean more, long commits) {

        /** Returns an empty page, after which its reader has to read for itself. */
        static Page before(Place place) {
            return new Page(List.of(), 0, place, true, 0);
        }

        /** Returns this page without its changes, for a reader that now wants at most this many. */
        Page passed(int limit) {
            return new Page(List.of(), 0, new Place(next.after, next.tables, limit), more, commits);
        }

        boolean isLarge() {
            return bytes > 2 * SMALL_BYTES;
        }
    }

    /**
     * @param stored the consumer's position; null if it has none
     * @param hasOtherTables whether the consumer is known to the cluster as a reader of other tables
     */
    record Start(Place place, @Nullable Position stored, boolean hasOtherTables) {}

    private FeedPages() {}

    static Start start(Connection connection, FeedQuery query) throws SQLException {
        List<String> tables = requireWatched(connection, query.tables());
        StoredChanges changes = new StoredChanges(connection);
        Position stored = stored(connection, query.consumer());
        String consumer = query.consumer();
        String after = query.after();
        Position position;
        if (after != null) {
            position = requested(changes, after);
        } else {
            position = stored == null ? changes.newest() : changes.skipTrimmed(stored, tables);
        }
        if (!changes.isAvailable(position)) {
            throw gone(position, after == null ? consumer : null);
        }
        boolean hasOtherTables = consumer != null && !tables.equals(ConsumerTables.read(connection, consumer));
        return new Start(new Place(position, tables, PLACEHOLDER_LIMIT), stored, hasOtherTables);
    }

    private static Position requested(StoredChanges changes, String after) throws SQLException {
        return switch (after) {
            case FeedQuery.NOW, FeedQuery.SNAPSHOT -> changes.newest();
            case FeedQuery.OLDEST -> changes.oldest();
            default -> parse(after);
        };
    }

    private static Position parse(String after) {
        try {
            return Position.parse(after);
        } catch (IllegalArgumentException e) {
            throw FeedException.invalid(
                    "after must be now, oldest, snapshot, or a position that the feed returned, such as 1042.02d1e6b0");
        }
    }

    private static FeedException gone(Position position, @Nullable String consumer) {
        String advice = consumer == null
                ? "Read the tables again, with after=snapshot."
                : "The consumer " + consumer + " has missed changes. To continue from the present, remove it: PRAGMA"
                        + " consumed='" + consumer + " " + position + " -'";
        return new FeedException(
                FeedException.Reason.GONE,
                "position is no longer available: " + position
                        + " was trimmed from the feed, or is from another database or from before a restore. "
                        + advice);
    }

    static @Nullable Position stored(Connection connection, @Nullable String consumer) throws SQLException {
        StoredChanges.Consumer found = consumer == null ? null : new StoredChanges(connection).consumer(consumer);
        return found == null ? null : found.position();
    }

    /**
     * Returns the names under which tables are watched, sorted.
     *
     * @throws FeedException if one is not watched
     */
    static List<String> requireWatched(Connection connection, List<String> asked) throws SQLException {
        StoredChanges changes = new StoredChanges(connection);
        List<String> watched = asked.isEmpty() ? List.of() : changes.watched();
        Set<String> found = new TreeSet<>();
        for (String given : asked) {
            for (String name : namesIn(given, watched)) {
                String known = find(watched, name);
                if (known == null) {
                    throw notWatched(connection, name);
                }
                found.add(known);
            }
        }
        return List.copyOf(found);
    }

    /** Splits a list of names, unless a table has just this name. Most URL encoders escape the commas of a list too. */
    private static String[] namesIn(String given, List<String> watched) {
        return find(watched, given) == null ? given.split(",", -1) : new String[] {given};
    }

    private static @Nullable String find(List<String> watched, String name) {
        String lower = AsciiCase.lower(name);
        return watched.stream()
                .filter(known -> AsciiCase.lower(known).equals(lower))
                .findAny()
                .orElse(null);
    }

    private static FeedException notWatched(Connection connection, String name) throws SQLException {
        SchemaObject found = SchemaReader.of(connection).find(name);
        return FeedException.invalid(
                found == null || !found.isTableOrView()
                        ? "no such table: " + name
                        : "the table " + name + " is not watched. Run PRAGMA watch=" + Token.literal(name) + " first");
    }

    /**
     * Reads the changes at a place. The page ends with a transaction, unless its first one is too long.
     *
     * @param maxBytes the page ends with the change that reaches this size
     */
    static Page read(Connection connection, Place place, int maxBytes, long commits) throws SQLException {
        StoredChanges changes = new StoredChanges(connection);
        if (!place.tables.isEmpty() && !changes.watched().containsAll(place.tables)) {
            requireWatched(connection, place.tables);
        }
        PageBuilder page = new PageBuilder(place, maxBytes);
        Position reached;
        try {
            reached = changes.read(changes.skipTrimmed(place.after, place.tables), place.tables, page::add);
        } catch (StoredChanges.PositionUnavailable e) {
            throw gone(place.after, null);
        }
        return page.build(reached, changes.newest(), commits);
    }

    private static final class PageBuilder {
        private final Place place;
        private final int maxBytes;
        private final List<TableChange> events = new ArrayList<>();
        private int bytes;

        /** How many of the events belong to complete transactions. */
        private int complete;

        private Position afterComplete;

        PageBuilder(Place place, int maxBytes) {
            this.place = place;
            this.maxBytes = maxBytes;
            afterComplete = place.after;
        }

        /** Adds a change, and returns whether there is room for another. */
        boolean add(Change change) {
            TableChange event = ChangeJson.event(change);
            events.add(event);
            bytes += event.bytes();
            if (change.last()) {
                complete = events.size();
                afterComplete = change.position();
            }
            return events.size() < place.limit && bytes < maxBytes;
        }

        /** Leaves out an incomplete last transaction, unless it is the only one. */
        Page build(Position reached, Position newest, long commits) {
            boolean cut = complete > 0 && complete < events.size();
            Place next = new Place(cut ? afterComplete : reached, place.tables, place.limit);
            List<TableChange> kept = List.copyOf(cut ? events.subList(0, complete) : events);
            return new Page(kept, bytes, next, !next.after.equals(newest), commits);
        }
    }

    /** Sends all rows of watched tables as one transaction. */
    static void snapshot(Connection connection, List<String> tables, FeedEvent.Sink sink)
            throws SQLException, IOException {
        StoredChanges changes = new StoredChanges(connection);
        LastEventMarker rows = new LastEventMarker(sink);
        for (String table : tables.isEmpty() ? changes.watched() : tables) {
            changes.readTable(table, (layout, values) -> rows.add(ChangeJson.snapshotRow(layout, values)));
        }
        rows.finish();
    }

    /** Holds each event back until the next one comes, so that the last can be marked as such. */
    private static final class LastEventMarker {
        private final FeedEvent.Sink sink;
        private @Nullable SnapshotRow held;

        LastEventMarker(FeedEvent.Sink sink) {
            this.sink = sink;
        }

        void add(SnapshotRow event) throws IOException {
            if (held != null) {
                sink.accept(held);
            }
            held = event;
        }

        void finish() throws IOException {
            if (held != null) {
                sink.accept(held.asLast());
            }
        }
    }
}
