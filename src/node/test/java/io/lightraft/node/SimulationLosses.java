package io.lightraft.node;

import io.lightraft.raft.api.ConfState;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tracks disks that were wiped, or were empty from the start. Only a minority of the voters may be without data at a
 * time, because no cluster survives more than that.
 */
final class SimulationLosses {

    private final Simulation world;

    /** The nodes whose disks are empty, or don't yet have all that the node may have promised before. */
    private final Set<Long> lacking = new TreeSet<>();

    SimulationLosses(Simulation world) {
        this.world = world;
    }

    void startsBlank(long id) {
        lacking.add(id);
    }

    /** Sometimes wipes the disk of a crashed node. */
    void maybeEmpty(SimulationNode node) {
        look();
        if (!world.plan.emptied() || world.random.nextInt(3) == 0 || lacking.contains(node.id) || !mayLoseOneMore()) {
            return;
        }
        lacking.add(node.id);
        node.empty();
        // The process's connections have closed, so the frames in flight on them are lost.
        world.network.drop(node.id);
        world.network.keepOrder(node.id);
        world.invariants.forgetVotes(node.id);
        world.tally.count(SimulationTally.Kind.DISKS_EMPTIED, 1);
    }

    /**
     * Whether one more disk may be wiped. A node that has not taken part yet counts like one that lost its data,
     * because together they could bootstrap the cluster again.
     */
    private boolean mayLoseOneMore() {
        long without = world.nodes().stream()
                .filter(node -> lacking.contains(node.id) || node.hasOnlyTheBeginning())
                .count();
        for (SimulationNode node : world.nodes()) {
            ConfState members = node.state.applied().confState();
            int fewest = members.votersOutgoing().isEmpty()
                    ? members.voters().size()
                    : Math.min(members.voters().size(), members.votersOutgoing().size());
            if (!lacking.contains(node.id) && 2 * (without + 1) >= fewest) {
                return false;
            }
        }
        return true;
    }

    private void look() {
        for (SimulationNode node : world.nodes()) {
            if (node.isUp() && node.isWholeVoter()) {
                lacking.remove(node.id);
            }
        }
    }

    /** Whether another node may be without data. To the cluster, one that never had any looks like one that lost it. */
    boolean isAnotherLacking(long id) {
        look();
        return lacking.stream().anyMatch(other -> other != id);
    }

    /** Whether every node that lost its data is a voter again. */
    boolean areMadeGood() {
        look();
        return lacking.isEmpty();
    }
}
