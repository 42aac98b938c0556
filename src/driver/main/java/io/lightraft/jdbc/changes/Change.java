package io.lightraft.jdbc.changes;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one committed transaction did to one row, or to a whole table.
 *
 * @param position its place in the feed, the same on every node. It identifies a change that is delivered twice.
 * @param index the log index of its transaction
 * @param time when the leader accepted the transaction
 * @param last whether it is its transaction's last change to the tables that are being read
 * @param key the columns that identify the row
 * @param before the old row of an UPDATE or DELETE, otherwise null
 * @param after the new row of an INSERT or UPDATE, otherwise null
 * @param columns for a SCHEMA change, the columns that rows have from now on; otherwise empty
 */
public record Change(
        String position,
        long index,
        Instant time,
        boolean last,
        String table,
        Op op,
        List<String> key,
        @Nullable Row before,
        @Nullable Row after,
        List<String> columns) {

    /** The kind of a change. */
    public enum Op {
        INSERT,
        UPDATE,
        DELETE,
        /** The table's columns have changed. */
        SCHEMA,
        /** Rows may have changed that the feed doesn't list. Read the table again. */
        RESET
    }

    public Change {
        key = List.copyOf(key);
        columns = List.copyOf(columns);
    }

    /** Creates a change that names no columns. */
    public Change(
            String position,
            long index,
            Instant time,
            boolean last,
            String table,
            Op op,
            List<String> key,
            @Nullable Row before,
            @Nullable Row after) {
        this(position, index, time, last, table, op, key, before, after, List.of());
    }

    /** Returns a reset that is not in the feed, for a reader that has missed changes up to the position. Its index is 0. */
    public static Change reset(String table, String position) {
        return new Change(position, 0, Instant.now(), true, table, Op.RESET, List.of(), null, null);
    }

    /** Whether this is an INSERT, UPDATE or DELETE. The other kinds are about the whole table, and have no row. */
    public boolean hasRow() {
        return op != Op.SCHEMA && op != Op.RESET;
    }

    /**
     * Returns the new row, or the old one if it was deleted.
     *
     * @throws IllegalStateException if this change {@linkplain #hasRow has no row}
     */
    public Row row() {
        Row row = after != null ? after : before;
        if (row == null) {
            throw new IllegalStateException("A " + op + " of table " + table + " has no row. Check hasRow() first.");
        }
        return row;
    }
}
