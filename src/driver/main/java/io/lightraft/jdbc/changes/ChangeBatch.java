package io.lightraft.jdbc.changes;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The changes that one {@link ChangeReader#poll} returned, in commit order. Immutable. */
public final class ChangeBatch implements Iterable<Change> {

    private final @Nullable String consumer;
    private final String from;
    private final String position;
    private final List<Change> changes;

    /** @param from the position that the consumer has stored, if there is a consumer */
    ChangeBatch(@Nullable String consumer, String from, String position, List<Change> changes) {
        this.consumer = consumer;
        this.from = from;
        this.position = position;
        this.changes = List.copyOf(changes);
    }

    public List<Change> changes() {
        return changes;
    }

    public boolean isEmpty() {
        return changes.isEmpty();
    }

    @Override
    public Iterator<Change> iterator() {
        return changes.iterator();
    }

    /** Returns the position after this batch, from which {@link Changes#resume} continues. */
    public String position() {
        return position;
    }

    /** Returns the changes from {@code start} up to but excluding {@code end}. Consume the slices of a batch in order. */
    public ChangeBatch slice(int start, int end) {
        return new ChangeBatch(consumer, positionBefore(start), positionBefore(end), changes.subList(start, end));
    }

    private String positionBefore(int index) {
        return index == changes.size()
                ? position
                : index == 0 ? from : changes.get(index - 1).position();
    }

    /**
     * Stores that the consumer is done with this batch. That is a write, and joins the connection's open transaction:
     * its other writes then happen exactly once. Does nothing if the batch is empty.
     *
     * @param connection any connection to the same cluster
     * @throws PositionMovedException if another reader has consumed these changes. Roll back then.
     * @throws IllegalStateException if the reader has no consumer name
     */
    public void consumed(Connection connection) throws SQLException {
        if (consumer == null) {
            throw new IllegalStateException("Only a named consumer stores its position. Use Changes.consumer().");
        } else if (!isEmpty()) {
            FeedPragmas.consumed(connection, consumer, from, position);
        }
    }

    @Override
    public String toString() {
        return changes + " up to " + position;
    }
}
