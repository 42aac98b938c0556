package io.lightraft.node;

import io.lightraft.node.api.LeaseMode;
import io.lightraft.node.api.state.LeaseSettings;
import io.lightraft.node.read.LeasedReads;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The read leases of an episode. Each node's clock runs at a speed of its own, the operator changes the setting now and
 * then, and each millisecond a reader asks every node, also one whose raft loop is paused.
 */
final class SimulationLeases {

    /** Short, like the simulation's other times, and with room for rounding to whole milliseconds. */
    private static final int LEASE_MILLIS = 48;

    private static final int WAIT_MILLIS = 64;
    private static final int MILLIS_BETWEEN_CHANGES = 300;

    private final boolean areOn;
    private final SplittableRandom random;
    /** The setting as each node sees it. Safety must not depend on when a node learns of a change. */
    private final Map<Long, LeaseMode> modes = new HashMap<>();

    private SimulationLeases(boolean areOn, long seed) {
        this.areOn = areOn;
        random = new SplittableRandom(~seed);
    }

    static SimulationLeases none() {
        return new SimulationLeases(false, 0);
    }

    static SimulationLeases of(long seed) {
        return new SimulationLeases(true, seed);
    }

    LeaseSettings settings(long node) {
        return areOn
                ? new LeaseSettings(() -> modes.getOrDefault(node, LeaseMode.ALL), LEASE_MILLIS, WAIT_MILLIS)
                : LeaseSettings.NEVER;
    }

    /** Draws the speed of a machine's clock: 10 % slow, right, or 10 % fast. */
    double drawClockRate() {
        return areOn ? 0.9 + 0.1 * random.nextInt(3) : 1;
    }

    void afterStep(Simulation world) {
        if (!areOn) {
            return;
        }
        for (SimulationNode node : world.nodes()) {
            if (random.nextInt(MILLIS_BETWEEN_CHANGES) == 0) {
                modes.put(node.id, random.nextInt(3) > 0 ? LeaseMode.ALL : LeaseMode.of(random.nextInt(2)));
            }
            if (node.isUp()) {
                read(node, world);
            }
        }
    }

    private static void read(SimulationNode node, Simulation world) {
        long applied = node.state.applied().index();
        LeasedReads reads = new LeasedReads(node.core().leases, node::readClocks, () -> applied);
        if (world.invariants.leasedReads.read(node.id, reads, applied)) {
            boolean leads = node.core().leadership.isLeader();
            world.tally.count(
                    leads ? SimulationTally.Kind.LEADER_LEASE_READS : SimulationTally.Kind.FOLLOWER_LEASE_READS, 1);
        }
    }
}
