package io.lightraft.node;

import static org.assertj.core.api.Assertions.assertThat;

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
        LOG_BITS_FLIPPED,
        TRANSACTIONS,
        GROUPS,
        ANSWERS,
        LEADER_LEASE_READS,
        FOLLOWER_LEASE_READS,
        POISON_ENTRIES,
        LEFT_OUT,
        OPERATORS_ASKED,
        COPIES,
        ONLY_COPIES_LOST
    }

    /** Among fewer, a rare kind of event is often missing by chance. */
    private static final int FEWEST_EPISODES = 200;

    private final Map<Kind, Long> counts = new EnumMap<>(Kind.class);

    void count(Kind kind, long times) {
        counts.merge(kind, times, Long::sum);
    }

    synchronized void add(SimulationTally other) {
        other.counts.forEach(this::count);
    }

    synchronized long get(Kind kind) {
        return counts.getOrDefault(kind, 0L);
    }

    /**
     * Fails if the episodes hardly reach what they are meant to test. A short run is not judged.
     *
     * @param least how often each kind must happen in an average episode; the total is rounded down. Keep it far below
     *     the usual rate, as any change to the nodes gives each seed another course
     */
    void assertReached(int episodes, Map<Kind, Double> least) {
        if (episodes >= FEWEST_EPISODES) {
            least.forEach((kind, rate) -> assertThat(get(kind))
                    .as("%s in %d episodes: %s", kind, episodes, this)
                    .isGreaterThanOrEqualTo((long) (rate * episodes)));
        }
    }

    @Override
    public synchronized String toString() {
        StringJoiner text = new StringJoiner(", ");
        counts.forEach((kind, count) ->
                text.add(count + " " + kind.name().toLowerCase(Locale.ROOT).replace('_', ' ')));
        return text.toString();
    }
}
