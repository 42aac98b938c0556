package io.lightraft.node;

import io.lightraft.node.storage.SimulatedFiles;
import io.lightraft.raft.api.ConfState;
import java.util.Random;
import java.util.stream.Stream;

/** Flips a bit in the last batch of one node's log, before most starts of that node. */
final class SimulationLogDamage {
    private final Simulation world;
    private final Random random;
    private final long victim;
    private boolean hasFlipped;

    SimulationLogDamage(Simulation world, long seed) {
        this.world = world;
        this.random = new Random(seed);
        this.victim = 1L + Math.floorMod(seed, world.plan.voters());
    }

    void beforeStart(long node, SimulatedFiles files) {
        // With a second bad machine, no copy of an entry may be left.
        boolean othersAreSound = !world.plan.emptied() && !world.poison.isThere();
        if (node == victim && othersAreSound && random.nextInt(4) > 0 && files.flipBitOfLastBatch(random)) {
            world.tally.count(SimulationTally.Kind.LOG_BITS_FLIPPED, 1);
            hasFlipped = true;
        }
    }

    /**
     * Whether the victim is one of at most two voters in an unfinished membership change. No leader is elected without
     * it, and it waits to hear from voters that may not know that they vote. See "A damaged log" in the manual.
     */
    boolean mayNeedOperator() {
        ConfState members = world.node(victim).state.applied().confState();
        return hasFlipped
                && !members.votersOutgoing().isEmpty()
                && Stream.of(members.voters(), members.votersOutgoing())
                        .anyMatch(voters -> voters.size() <= 2 && voters.contains(victim));
    }
}
