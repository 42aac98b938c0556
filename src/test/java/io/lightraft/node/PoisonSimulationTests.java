package io.lightraft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The episodes of {@link SimulationTests}, with commands in them that end every process that applies them, or some, or fail for
 * want of memory. What was acknowledged is still there, and the cluster goes on.
 */
class PoisonSimulationTests {

    @Test
    void theClusterGoesOnWithoutWhatNobodyCanApplyAndLosesNothingElse() {
        long[] seeds = Seeds.upTo(300);
        SimulationTally total = new SimulationTally();
        LongStream.of(seeds).parallel().forEach(seed -> total.add(play(seed)));
        System.out.println(seeds.length + " episodes: " + total);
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

    /** That a promise outlives the process, and is not given where power was lost, {@code EntryAttemptsTests} shows. */
    @Tag("thorough")
    @Test
    void findsANodeThatDoesNotWaitForAllOthers() {
        MutantLoader mutant = MutantLoader.of(
                "node/poison/PoisonEntry.java",
                "} else if (isGivenUp() && membersNotGivenUp().isEmpty()) {",
                "} else if (isGivenUp() && membersNotGivenUp().size() <= 1) {");
        assertThat(LongStream.rangeClosed(1, 1000).anyMatch(seed -> isCaught(mutant, seed)))
                .isTrue();
    }

    private static boolean isCaught(MutantLoader mutant, long seed) {
        try {
            mutant.episodeWithPoison(seed);
            return false;
        } catch (AssertionError found) {
            System.out.println(
                    String.valueOf(found.getMessage()).lines().findFirst().orElse(""));
            return true;
        }
    }
}
