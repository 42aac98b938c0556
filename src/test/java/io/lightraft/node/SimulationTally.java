package io.lightraft.node;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/** Counts events by kind, in one episode or in many. Adding up the tallies of many episodes is thread-safe. */
public final class SimulationTally {

    enum Kind {
        SIMULATED_MILLIS,
        FRAMES,
        CRASHES,
        ELECTIONS,
        SNAPSHOTS_INSTALLED,
        DISKS_EMPTIED,
        TRANSACTIONS,
        ANSWERS,
        POISON_ENTRIES,
        LEFT_OUT,
        OPERATORS_ASKED,
        COPIES,
        ONLY_COPIES_LOST
    }

    private final Map<Kind, Long> counts = new EnumMap<>(Kind.class);

    void count(Kind kind, long times) {
        counts.merge(kind, times, Long::sum);
    }

    synchronized void add(SimulationTally other) {
        other.counts.forEach(this::count);
    }

    @Override
    public synchronized String toString() {
        StringJoiner text = new StringJoiner(", ");
        counts.forEach((kind, count) ->
                text.add(count + " " + kind.name().toLowerCase(Locale.ROOT).replace('_', ' ')));
        return text.toString();
    }
}
