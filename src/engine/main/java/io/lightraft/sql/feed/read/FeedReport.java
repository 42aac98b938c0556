package io.lightraft.sql.feed.read;

import io.lightraft.sql.feed.ConsumerTables;
import io.lightraft.sql.feed.Position;
import io.lightraft.sql.feed.StoredChanges;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * The state of the feed and its consumers, for operators.
 *
 * @param oldest the oldest position that can be read from
 * @param changes how many changes are kept
 * @param bytes their size, as {@code changeBytes} counts it
 */
public record FeedReport(
        List<String> tables, String oldest, String newest, long changes, long bytes, List<Consumer> consumers) {

    /**
     * A named consumer.
     *
     * @param storedAt when it last stored its position
     * @param lag how many changes follow its position, of any table
     * @param lagSeconds the age of the first of those that is still kept
     * @param lost whether changes of its tables were trimmed before it read them, so that it can't continue
     */
    public record Consumer(String name, String position, String storedAt, long lag, double lagSeconds, boolean lost) {}

    static FeedReport read(Connection connection, long nowMillis) throws SQLException {
        StoredChanges changes = new StoredChanges(connection);
        Position oldest = changes.oldest();
        Position newest = changes.newest();
        List<Consumer> consumers = new ArrayList<>();
        for (StoredChanges.Consumer consumer : changes.consumers()) {
            consumers.add(describe(connection, changes, consumer, newest, nowMillis));
        }
        return new FeedReport(
                changes.watched(),
                oldest.toString(),
                newest.toString(),
                newest.number() - oldest.number(),
                changes.bytes(),
                consumers);
    }

    private static Consumer describe(
            Connection connection,
            StoredChanges changes,
            StoredChanges.Consumer consumer,
            Position newest,
            long nowMillis)
            throws SQLException {
        Position position = consumer.position();
        long lag = Math.max(0, newest.number() - position.number());
        Long nextMillis = changes.timeMillisAfter(position);
        double lagSeconds = nextMillis == null ? 0 : Math.max(0, nowMillis - nextMillis) / 1000.0;
        List<String> tables = ConsumerTables.read(connection, consumer.name());
        boolean lost = !changes.isAvailable(changes.skipTrimmed(position, tables));
        return new Consumer(
                consumer.name(), position.toString(), ChangeJson.time(consumer.storedMillis()), lag, lagSeconds, lost);
    }
}
