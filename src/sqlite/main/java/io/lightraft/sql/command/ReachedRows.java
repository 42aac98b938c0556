package io.lightraft.sql.command;

import java.util.Arrays;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The rows of a table that a statement and its triggers have changed in their first run. Immutable. */
public final class ReachedRows {

    private final String table;
    private final long[] rowids;

    /** Describes rows of a table, which is spelled as in the schema. */
    public ReachedRows(String table, LongStream rowids) {
        this.table = table;
        this.rowids = rowids.sorted().toArray();
    }

    public String table() {
        return table;
    }

    public LongStream rowids() {
        return Arrays.stream(rowids);
    }

    public int size() {
        return rowids.length;
    }

    public boolean contains(long rowid) {
        return Arrays.binarySearch(rowids, rowid) >= 0;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ReachedRows rows && table.equals(rows.table) && Arrays.equals(rowids, rows.rowids);
    }

    @Override
    public int hashCode() {
        return 31 * table.hashCode() + Arrays.hashCode(rowids);
    }

    @Override
    public String toString() {
        return size() + " rows of " + table;
    }
}
