package io.lightraft.node;

import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.snapshot.SnapshotIntake;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.Snapshot;
import io.lightraft.raft.api.SnapshotMetadata;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Makes snapshots of one process's state on demand, and delivers them to other nodes after a delay. */
final class SimulationSnapshots {

    private final SimulationNode node;
    private final Simulation world;
    private final DurableLog log;

    /** How many transfers are in flight for each snapshot index. */
    private final Map<Long, Integer> underWay = new TreeMap<>();

    private final Map<Long, SimulationState.Version> made = new TreeMap<>();
    private SimulationState.@Nullable Version newest;
    private boolean making;

    SimulationSnapshots(SimulationNode node, Simulation world, DurableLog log) {
        this.node = node;
        this.world = world;
        this.log = log;
    }

    void wanted() {
        if (making) {
            return;
        }
        making = true;
        node.later(1 + world.random.nextInt(10), () -> {
            making = false;
            SimulationState.Version copy = node.state.copy();
            newest = copy;
            StateMachine.AppliedPosition applied = copy.applied();
            made.put(applied.index(), copy);
            log.setSnapshot(new Snapshot(
                    new SnapshotMetadata(applied.confState(), applied.index(), applied.term()), new byte[0]));
            node.core().raft.retryUnavailable();
        });
    }

    void send(Message.InstallSnapshot message) {
        long index = message.snapshot().metadata().index();
        SimulationState.Version content = made.get(index);
        boolean isKept =
                content != null && newest != null && (index == newest.applied().index() || underWay.containsKey(index));
        if (content == null || !isKept) {
            node.post(() -> node.core().catchUp.sent(message.to(), false));
            return;
        }
        underWay.merge(index, 1, Integer::sum);
        node.later(1 + world.random.nextInt(world.plan.transferMillis()), () -> {
            underWay.computeIfPresent(index, (key, count) -> count == 1 ? null : count - 1);
            boolean delivered = world.carry(message, content);
            node.core().catchUp.sent(message.to(), delivered);
        });
    }

    /** Sends a copy of this node's state to a node that can't reach that state by itself. */
    void heal(long to, long term, long leastIndex) {
        node.later(1 + world.random.nextInt(world.plan.transferMillis()), () -> {
            SimulationState.Version copy = node.state.copy();
            StateMachine.AppliedPosition applied = copy.applied();
            if (applied.index() >= leastIndex) {
                SnapshotMetadata metadata = new SnapshotMetadata(applied.confState(), applied.index(), applied.term());
                world.carry(new Message.InstallSnapshot(node.id, to, term, new Snapshot(metadata, new byte[0])), copy);
            }
        });
    }

    /** Returns the index of the oldest snapshot in flight. The entries after it must stay in the log. */
    long oldestInUse() {
        return underWay.keySet().stream().mapToLong(index -> index).min().orElse(Long.MAX_VALUE);
    }

    /** Passes a leader's snapshot to the real {@link SnapshotIntake}. Returns false if it is refused. */
    boolean take(Message.InstallSnapshot message, SimulationState.Version content) {
        SnapshotIntake intake = new SnapshotIntake(node.shelf, node.state, node);
        Path staged = intake.staging(message);
        node.shelf.write(staged, content);
        try {
            intake.received(message, staged);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }
}
