package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.command.ReachedRows;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The rows that the triggers of a transaction's writes have updated or deleted. A replay that reaches others is repeated
 * with these as its limit, so that a trigger leaves alone what was committed after its statement. Not thread-safe.
 */
public final class TriggerReach {

    private static final int BYTES_PER_TABLE = 120;

    /** By the positions of the writes in the log. */
    private final NavigableMap<Integer, List<ReachedRows>> writes = new TreeMap<>();

    private final Set<String> open = new HashSet<>();
    private long bytes;

    /** Notes tables that a trigger adds rows to, queries, or changes without a limit. Later ones get no limit there. */
    public void leaveOpen(Set<String> tables) {
        open.addAll(tables);
    }

    public boolean canLimit(Set<String> tables) {
        return Collections.disjoint(open, tables);
    }

    public void add(int position, List<ReachedRows> reached) {
        writes.put(position, reached);
        bytes += bytesOf(reached);
    }

    List<ReachedRows> at(int position) {
        return writes.getOrDefault(position, List.of());
    }

    void rollBack(int logEnd) {
        while (!writes.isEmpty() && writes.lastKey() >= logEnd) {
            bytes -= bytesOf(writes.pollLastEntry().getValue());
        }
    }

    long heapBytes() {
        return bytes;
    }

    private static long bytesOf(List<ReachedRows> reached) {
        return reached.stream()
                .mapToLong(rows -> BYTES_PER_TABLE + (long) Long.BYTES * rows.size())
                .sum();
    }
}
