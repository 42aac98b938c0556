package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.command.ReachedRows;
import io.lightraft.sql.transaction.rewrite.StatementPlanner;
import io.lightraft.sql.transaction.rewrite.WriteEffects;
import io.lightraft.sql.transaction.rewrite.WritePlan;
import io.lightraft.sql.transaction.rows.TouchedRows;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The rows that the triggers of a transaction's writes have updated or deleted. A replay that reaches others is repeated
 * with these as its limit, so that a trigger leaves alone what was committed after its statement. Not thread-safe.
 */
final class TriggerReach {

    private static final int BYTES_PER_TABLE = 120;

    /** By the positions of the writes in the log. */
    private final NavigableMap<Integer, List<ReachedRows>> writes = new TreeMap<>();

    /** The tables that triggers have queried, with the position of the first such write. */
    private final Map<String, Integer> queried = new HashMap<>();

    /** The same for those in which a replay of triggers may leave other rows or values, which steer later triggers. */
    private final Map<String, Integer> varying = new HashMap<>();

    private long bytes;

    /**
     * Notes a write that has just run, and returns the tables in which a replay reaches no other rows.
     *
     * @param mayLimit false if its transaction can't have limits
     */
    Set<String> add(int position, WritePlan plan, TouchedRows touched, StatementPlanner planner, boolean mayLimit)
            throws SQLException {
        WriteEffects effects = plan.effects();
        Set<String> limitable = effects.withLimitableReach();
        boolean isLimited = mayLimit
                && !limitable.isEmpty()
                && !plan.searchesView()
                && Collections.disjoint(queried.keySet(), limitable)
                && Collections.disjoint(varying.keySet(), limitable)
                && Collections.disjoint(varying.keySet(), effects.withTriggers());
        effects.queriedByTriggers().forEach(table -> queried.putIfAbsent(table, position));
        (isLimited ? effects.insertedByTriggers() : effects.varyingInReplays())
                .forEach(table -> varying.putIfAbsent(table, position));
        if (!isLimited) {
            return Set.of();
        }
        List<ReachedRows> reached = new ArrayList<>();
        for (String name : limitable) {
            String spelled = planner.table(name).orElseThrow().definition().name();
            reached.add(new ReachedRows(spelled, touched.rowidsIn(spelled)));
        }
        writes.put(position, reached);
        bytes += bytesOf(reached);
        return limitable;
    }

    List<ReachedRows> at(int position) {
        return writes.getOrDefault(position, List.of());
    }

    void rollBack(int logEnd) {
        queried.values().removeIf(position -> position >= logEnd);
        varying.values().removeIf(position -> position >= logEnd);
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
