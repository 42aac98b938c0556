package io.lightraft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.LongRunning;
import io.lightraft.Seeds;
import io.lightraft.node.SimulationTally.Kind;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs whole clusters under faults, each determined by its seed. {@link Seeds} explains how to run other seeds. */
@Tag("thorough")
@LongRunning
class SimulationTests {

    @Test
    void nothingHappensThatMustNotHappenUnderAnySeed() {
        long[] seeds = Seeds.upTo(2000);
        SimulationTally total = new SimulationTally();
        LongStream.of(seeds).parallel().forEach(seed -> total.add(play(seed)));
        System.out.println(seeds.length + " episodes: " + total);
        total.assertReached(
                seeds.length,
                Map.of(
                        Kind.CRASHES,
                        0.5,
                        Kind.ELECTIONS,
                        1.5,
                        Kind.SNAPSHOTS_INSTALLED,
                        0.1,
                        Kind.DISKS_EMPTIED,
                        0.03,
                        Kind.LOG_BITS_FLIPPED,
                        0.02,
                        Kind.TRANSACTIONS,
                        0.2,
                        Kind.GROUPS,
                        0.03,
                        Kind.ANSWERS,
                        15.0));
    }

    @Test
    void theSameSeedGivesTheSameTrace() {
        for (long seed : Seeds.upTo(100)) {
            assertThat(Simulation.episode(seed).digest())
                    .isEqualTo(Simulation.episode(seed).digest());
        }
    }

    private static SimulationTally play(long seed) {
        try {
            return Simulation.episode(seed).tally();
        } catch (AssertionError found) {
            throw new AssertionError(
                    found.getMessage() + "\nRun it again: ./mvnw test -Dtest=SimulationTests -Dseeds=" + seed, found);
        }
    }
}
