package io.lightraft.node;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.FailedEntryException;
import io.lightraft.node.poison.AttemptStore;
import io.lightraft.node.poison.AttemptStore.Attempt;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Picks commands that crash the process that applies them, or run out of memory, on all nodes or on some. */
final class SimulationPoison {

    private static final int MAX_POISON = 3;
    private static final int ONE_OF = 25;

    private enum Harm {
        NONE,
        ENDS_THE_PROCESS,
        NEEDS_MEMORY
    }

    /**
     * The harm that one command does.
     *
     * @param spared the nodes that it doesn't harm
     * @param attempts how many attempts fail on each node; a later one may find more memory
     * @param hits how many attempts each node has made so far
     */
    private record Dose(Harm harm, Set<Long> spared, int attempts, Map<Long, Integer> hits) {}

    private static final Dose HARMLESS = new Dose(Harm.NONE, Set.of(), 0, Map.of());

    /** Picks the poison commands. Null in an episode without poison. */
    private final @Nullable SplittableRandom random;

    private final Map<Long, Dose> doses = new HashMap<>();
    private int count;
    private boolean over;

    private SimulationPoison(@Nullable SplittableRandom random) {
        this.random = random;
    }

    static SimulationPoison none() {
        return new SimulationPoison(null);
    }

    static SimulationPoison of(long seed) {
        return new SimulationPoison(new SplittableRandom(~seed));
    }

    boolean isThere() {
        return random != null;
    }

    int count() {
        return count;
    }

    /** Ends the poisoning: commands that are first applied from now on do no harm. */
    void end() {
        over = true;
    }

    /**
     * Does the command's harm, if it has any. Call this before the command has any effect.
     *
     * @param isAlone whether the node is no member, and nobody has run the entry. Such a node is never spared: it
     *     would differ from members that skip the entry, and the simulation has no comparison of hashes to repair that.
     *     {@code ProposalFateTests} shows that it acknowledges nothing
     * @throws SimulationShelf.Death if the command crashes the node's process
     * @throws FailedEntryException if the command fails on this node
     */
    void apply(long node, CommittedEntry entry, boolean isAlone) {
        if (random == null) {
            return;
        }
        Dose dose = doses.computeIfAbsent(entry.index(), index -> draw(random));
        boolean isSpared = dose.harm() == Harm.NONE
                || dose.spared().contains(node)
                || dose.hits().merge(node, 1, Integer::sum) > dose.attempts();
        if (isSpared && !isAlone) {
            return;
        }
        if (dose.harm() == Harm.ENDS_THE_PROCESS) {
            throw new SimulationShelf.Death();
        } else if (dose.harm() == Harm.NEEDS_MEMORY) {
            throw new FailedEntryException(entry.index(), "it needs more memory", new OutOfMemoryError());
        }
    }

    private Dose draw(SplittableRandom drawn) {
        if (over || count == MAX_POISON || drawn.nextInt(ONE_OF) > 0) {
            return HARMLESS;
        }
        count++;
        Set<Long> spared = new TreeSet<>();
        for (long node = 1; node <= 5; node++) {
            if (drawn.nextInt(5) == 0) {
                spared.add(node);
            }
        }
        return new Dose(
                drawn.nextBoolean() ? Harm.ENDS_THE_PROCESS : Harm.NEEDS_MEMORY,
                drawn.nextBoolean() ? Set.of() : spared,
                drawn.nextBoolean() ? Integer.MAX_VALUE : 1 + drawn.nextInt(5),
                new HashMap<>());
    }

    /** The record, on a node's disk, of its attempts to apply entries. */
    static final class Attempts implements AttemptStore {

        private Attempt last = new Attempt(0, 0);
        private long givenUp;
        private long doubtful = -1;

        /**
         * Opens the record when a process starts.
         *
         * @param logEnd the last index that may have been applied, if power was lost since the previous process ran
         */
        void open(long logEnd, long leastIndexToVote) {
            doubtful = Math.max(doubtful < 0 ? logEnd : doubtful, leastIndexToVote);
        }

        void losePower() {
            last = new Attempt(0, 0);
            doubtful = -1;
        }

        void empty() {
            losePower();
            givenUp = 0;
        }

        @Override
        public Attempt last() {
            return last;
        }

        @Override
        public void save(Attempt attempt) {
            last = attempt;
        }

        @Override
        public long givenUp() {
            return givenUp;
        }

        @Override
        public void giveUp(long index) {
            givenUp = index;
        }

        @Override
        public long doubtfulUpTo() {
            return doubtful;
        }
    }
}
