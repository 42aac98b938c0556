package io.lightraft.node;

import io.lightraft.Seeds;
import io.lightraft.node.SimulationTally.Kind;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the episodes of {@link SimulationTests} with read leases and a clock for each node. {@link LeaseSafetyTests} has
 * the executions that need too many coincidences for random faults.
 */
@Tag("thorough")
class LeaseSimulationTests {

    @Test
    void noReadUnderALeaseIsStaleUnderAnySeed() {
        long[] seeds = Seeds.upTo(500);
        SimulationTally total = new SimulationTally();
        LongStream.of(seeds).parallel().forEach(seed -> total.add(play(seed)));
        System.out.println(seeds.length + " episodes: " + total);
        total.assertReached(
                seeds.length,
                Map.of(
                        Kind.LEADER_LEASE_READS, 50.0,
                        Kind.FOLLOWER_LEASE_READS, 50.0,
                        Kind.ELECTIONS, 1.5,
                        Kind.SNAPSHOTS_INSTALLED, 0.05,
                        Kind.DISKS_EMPTIED, 0.02,
                        Kind.ANSWERS, 10.0));
    }

    private static SimulationTally play(long seed) {
        try {
            return Simulation.episodeWithLeases(seed).tally();
        } catch (AssertionError found) {
            throw new AssertionError(
                    found.getMessage() + "\nRun it again: ./mvnw test -Dtest=LeaseSimulationTests -Dseeds=" + seed,
                    found);
        }
    }
}
