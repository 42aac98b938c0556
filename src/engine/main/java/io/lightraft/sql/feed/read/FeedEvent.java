package io.lightraft.sql.feed.read;

import io.lightraft.sql.command.Column;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What clients of the feed get: a change, a row of a snapshot, or a report of progress. */
public sealed interface FeedEvent {

    List<Column> COLUMNS = List.of(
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

    interface Sink {
        void accept(FeedEvent event) throws IOException;
    }

    /** Returns the values of {@link #COLUMNS}. */
    @Nullable
    Object[] row();

    /**
     * A committed change of a table.
     *
     * @param last whether it is the last of its transaction among the tables that were asked for
     * @param key a JSON array with the names of the key columns
     * @param before the old row as a JSON object, if there is one
     * @param after the new row as a JSON object, if there is one
     * @param columns for a change of the schema, a JSON array with the names that rows have from now on
     */
    record TableChange(
            String position,
            long index,
            String time,
            boolean last,
            String table,
            String op,
            String key,
            @Nullable String before,
            @Nullable String after,
            @Nullable String columns)
            implements FeedEvent {

        private static final int OVERHEAD_BYTES = 250;

        @Override
        public @Nullable Object[] row() {
            return new @Nullable Object[] {position, index, time, flag(last), table, op, key, before, after, columns};
        }

        /** Returns roughly how much memory it takes. */
        int bytes() {
            return OVERHEAD_BYTES + length(before) + length(after);
        }

        private static int length(@Nullable String json) {
            return json == null ? 0 : json.length();
        }
    }

    /**
     * A row of a snapshot. It has no position, as a snapshot can't be resumed.
     *
     * @param key a JSON array with the names of the key columns
     * @param values a JSON object, which clients get as {@code after}
     * @param last whether it is the last row of the snapshot
     */
    record SnapshotRow(String table, String key, String values, boolean last) implements FeedEvent {

        public static final String OP = "r";

        SnapshotRow asLast() {
            return new SnapshotRow(table, key, values, true);
        }

        @Override
        public @Nullable Object[] row() {
            return new @Nullable Object[] {null, null, null, flag(last), table, OP, key, null, values, null};
        }
    }

    /**
     * How far a reader has come, or that it doesn't hold its consumer's name.
     *
     * @param stored the consumer's stored position, which SQL clients get in the column {@code before}
     */
    record Progress(
            String op, @Nullable String position, @Nullable String stored) implements FeedEvent {

        static final Progress STANDBY = new Progress("standby", null, null);
        static final Progress RELEASED = new Progress("released", null, null);

        static Progress reached(String position, @Nullable String stored) {
            return new Progress("position", position, stored);
        }

        @Override
        public @Nullable Object[] row() {
            return new @Nullable Object[] {position, null, null, null, null, op, null, stored, null, null};
        }
    }

    private static long flag(boolean value) {
        return value ? 1 : 0;
    }
}
