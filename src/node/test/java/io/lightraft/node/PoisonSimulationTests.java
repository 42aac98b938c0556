package io.lightraft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.node.SimulationTally.Kind;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the episodes of {@link SimulationTests} with poison commands, which crash all or some of the processes that
 * apply them, or run out of memory. Acknowledged writes must survive, and the cluster must keep working.
 */
@Tag("thorough")
class PoisonSimulationTests {

    @Test
    void theClusterGoesOnWithoutWhatNobodyCanApplyAndLosesNothingElse() {
        long[] seeds = Seeds.upTo(300);
        SimulationTally total = new SimulationTally();
        LongStream.of(seeds).parallel().forEach(seed -> total.add(play(seed)));
        System.out.println(seeds.length + " episodes: " + total);
        total.assertReached(
                seeds.length,
                Map.of(
                        Kind.POISON_ENTRIES, 0.15,
                        Kind.LEFT_OUT, 0.15,
                        Kind.COPIES, 0.05,
                        Kind.OPERATORS_ASKED, 0.01,
                        Kind.ANSWERS, 10.0));
        assertThat(total.get(Kind.ONLY_COPIES_LOST))
                .as("episodes that end before their answers are checked")
                .isLessThanOrEqualTo(2 + seeds.length / 50);
    }

    private static SimulationTally play(long seed) {
        try {
            return Simulation.episodeWithPoison(seed).tally();
        } catch (AssertionError found) {
            throw new AssertionError(
                    found.getMessage() + "\nRun it again: ./mvnw test -Dtest=PoisonSimulationTests -Dseeds=" + seed,
                    found);
        }
    }

    /**
     * {@code EntryAttemptsTests} covers the rest: a promise to give up an entry outlives the process, and a node that
     * lost power makes no such promise.
     */
    @Test
    void findsANodeThatDoesNotWaitForAllOthers() {
        MutantLoader mutant = MutantLoader.of(
                "node/poison/PoisonEntry.java",
                "} else if (isGivenUp() && membersNotGivenUp().isEmpty()) {",
                "} else if (isGivenUp() && membersNotGivenUp().size() <= 1) {");

        mutant.assertCaught("giving up too early", MutantLoader.Episode.WITH_POISON, 1000);
    }
}
