package io.lightraft.node;

import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.raft.api.ConfState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Checks that the cluster recovers once all faults are over. */
final class SimulationPeace {

    private static final int TIMEOUT_MILLIS = 4000;
    private static final int STUCK_TIMEOUT_MILLIS = 60_000;
    private static final int OPERATOR_MILLIS = 8_000;

    private final Simulation world;

    SimulationPeace(Simulation world) {
        this.world = world;
    }

    /**
     * Waits until all nodes are past the entries that some can't apply. An operator steps in where the nodes can't
     * decide.
     *
     * @return false if the only node that ever applied such an entry has lost its disk, and with it acknowledged writes
     */
    boolean getOver() {
        for (int waited = 0; !isNobodyStuck(); waited++) {
            SimulationInvariants.check(waited < STUCK_TIMEOUT_MILLIS, "nodes stand still", describe());
            world.runFor(1);
            SimulationNode stuck = waited % OPERATOR_MILLIS == OPERATOR_MILLIS - 1 ? anyStuck() : null;
            if (stuck != null && !order(stuck)) {
                return false;
            }
        }
        return true;
    }

    private @Nullable SimulationNode anyStuck() {
        return world.nodes().stream()
                .filter(node -> node.isUp() && node.core().poison.index() > 0)
                .findFirst()
                .orElse(null);
    }

    private boolean order(SimulationNode node) {
        long index = node.core().poison.index();
        List<Long> emptied = world.nodes().stream()
                .filter(other -> other.state.applied().index() == 0)
                .map(other -> other.id)
                .toList();
        boolean isHeld =
                world.nodes().stream().anyMatch(other -> other.state.applied().index() >= index);
        if (!isHeld && world.invariants.wasApplied(index)) {
            return false;
        }
        CompletableFuture<Void> done = new CompletableFuture<>();
        node.core().poison.skipByOperator(index, emptied, done);
        if (!done.isCompletedExceptionally()) {
            world.tally.count(SimulationTally.Kind.OPERATORS_ASKED, 1);
        }
        return true;
    }

    /** Whether, right now, no member is stuck at an entry and all have applied the leader's whole log. */
    private boolean isNobodyStuck() {
        SimulationNode leader = leader();
        return leader != null
                && members().stream()
                        .allMatch(node -> node.isUp()
                                && node.core().poison.index() == 0
                                && node.state.applied().index()
                                        >= leader.status().lastLogIndex());
    }

    /** Waits for a leader, then for a fresh write by each member, then for the same state on all nodes. */
    void comeTogether() {
        await("there is no leader", () -> leader() != null);
        List<CompletableFuture<?>> asked = new ArrayList<>();
        world.runFor(60);
        await("there is no leader that stays", this::isSettled);
        for (SimulationNode member : members()) {
            member.core().now(member.clock());
            asked.add(world.clients.write(member, "a", world.clients.nextValue(), TIMEOUT_MILLIS));
        }
        if (world.plan.transactions()) {
            for (SimulationNode member : members()) {
                asked.add(world.clients.transaction(member, "b", TIMEOUT_MILLIS / 2));
            }
        }
        await("a write is not answered", () -> asked.stream().allMatch(CompletableFuture::isDone));
        asked.clear();
        await("there is no leader any more", () -> leader() != null);
        for (SimulationNode member : members()) {
            member.core().now(member.clock());
            for (String key : List.of("a", "b")) {
                asked.add(world.clients.read(member, key, TIMEOUT_MILLIS));
            }
        }
        await("a read is not answered", () -> asked.stream().allMatch(CompletableFuture::isDone));
        SimulationInvariants.check(
                asked.stream().noneMatch(CompletableFuture::isCompletedExceptionally), "a read failed in peace");
        await("members lag", this::areEqual);
    }

    /** Whether no membership change is in progress. A node that is about to be removed must not get requests. */
    private boolean isSettled() {
        SimulationNode leader = leader();
        return leader != null
                && world.losses.areMadeGood()
                && leader.status().lastApplied() == leader.status().lastLogIndex()
                && members().contains(leader);
    }

    private boolean areEqual() {
        List<SimulationNode> members = members();
        return members.stream()
                .allMatch(node ->
                        node.state.registers().equals(members.get(0).state.registers())
                                && node.state.applied().index()
                                        == members.get(0).state.applied().index());
    }

    private void await(String otherwise, BooleanSupplier condition) {
        for (int waited = 0; !condition.getAsBoolean(); waited++) {
            SimulationInvariants.check(waited < TIMEOUT_MILLIS, otherwise + " in peace", describe());
            world.runFor(1);
        }
    }

    private String describe() {
        StringBuilder text = new StringBuilder();
        world.nodes()
                .forEach(node -> text.append("\n  ")
                        .append(node.id)
                        .append(' ')
                        .append(node.isUp() ? node.core().raft : "down")
                        .append(' ')
                        .append(node.isUp() ? node.core().poison.standstill() : "")
                        .append(' ')
                        .append(node.state.applied()));
        return text.toString();
    }

    private @Nullable SimulationNode leader() {
        SimulationNode newest = null;
        for (SimulationNode node : world.nodes()) {
            if (!node.isUp()) {
                continue;
            }
            ReplicaStatus status = node.status();
            if (status.role() == NodeRole.LEADER
                    && status.ready()
                    && (newest == null || newest.status().term() < status.term())) {
                newest = node;
            }
        }
        return newest;
    }

    private List<SimulationNode> members() {
        SimulationNode leader = leader();
        if (leader == null) {
            return List.copyOf(world.nodes());
        }
        ConfState membership = leader.state.applied().confState();
        return world.nodes().stream()
                .filter(node -> membership.voters().contains(node.id)
                        || membership.learners().contains(node.id))
                .toList();
    }
}
