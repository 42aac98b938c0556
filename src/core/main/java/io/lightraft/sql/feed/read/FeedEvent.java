package io.lightraft.sql.feed.read;

import io.lightraft.sql.command.Column;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A change as clients get it, or a report of progress, which has no table.
 *
 * @param position null for the rows of a snapshot, which can't be resumed
 * @param last whether it is the last of its transaction among the tables that were asked for
 * @param key a JSON array with the names of the key columns
 * @param before a JSON object; in a report of progress, a consumer's stored position
 * @param after a JSON object
 * @param columns for a change of the schema, a JSON array with the names that rows have from now on
 */
public record FeedEvent(
        @Nullable String position,
        @Nullable Long index,
        @Nullable String time,
        @Nullable Boolean last,
        @Nullable String table,
        String op,
        @Nullable String key,
        @Nullable String before,
        @Nullable String after,
        @Nullable String columns) {

    public static final List<Column> COLUMNS = List.of(
            new Column("position", "TEXT"),
            new Column("index", "INTEGER"),
            new Column("time", "TEXT"),
            new Column("last", "INTEGER"),
            new Column("table", "TEXT"),
            new Column("op", "TEXT"),
            new Column("key", "TEXT"),
            new Column("before", "TEXT"),
            new Column("after", "TEXT"),
            new Column("columns", "TEXT"));

    private static final int OVERHEAD_BYTES = 250;

    public interface Sink {
        void accept(FeedEvent event) throws IOException;
    }

    static FeedEvent progress(String op, @Nullable String position, @Nullable String stored) {
        return new FeedEvent(position, null, null, null, null, op, null, stored, null, null);
    }

    FeedEvent asLast() {
        return new FeedEvent(position, index, time, true, table, op, key, before, after, columns);
    }

    /** Returns the values of {@link #COLUMNS}. */
    public @Nullable Object[] row() {
        Long flag = null;
        if (last != null) {
            flag = last ? 1L : 0L;
        }
        return new @Nullable Object[] {position, index, time, flag, table, op, key, before, after, columns};
    }

    /** Returns roughly how much memory it takes. */
    int bytes() {
        return OVERHEAD_BYTES + (before == null ? 0 : before.length()) + (after == null ? 0 : after.length());
    }
}
