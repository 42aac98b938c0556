package io.lightraft.node;

import io.lightraft.node.storage.SimulatedFiles;
import java.util.Random;

/** Flips a bit in the last batch of one node's log, before most starts of that node. */
final class SimulationLogDamage {
    private final Simulation world;
    private final Random random;
    private final long victim;

    SimulationLogDamage(Simulation world, long seed) {
        this.world = world;
        this.random = new Random(seed);
        this.victim = 1L + Math.floorMod(seed, world.plan.voters());
    }

    void beforeStart(long node, SimulatedFiles files) {
        // With a second bad machine, or after it has committed alone, no copy of an entry may be left.
        boolean othersAreSound =
                !world.plan.emptied() && !world.losses.isAnotherLacking(node) && !world.poison.isThere();
        boolean hasCopies = othersAreSound && !world.invariants.hasBeenTheOnlyVoter(node);
        if (node == victim && hasCopies && random.nextInt(4) > 0 && files.flipBitOfLastBatch(random)) {
            world.tally.count(SimulationTally.Kind.LOG_BITS_FLIPPED, 1);
        }
    }
}
