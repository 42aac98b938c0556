package io.lightraft.node;

import io.lightraft.node.api.LoopDeadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.state.RulesVersions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Holds clients back until this node has applied rules that it serves under. Older data is still applied, and {@link
 * RulesUpgrade} raises its rules at once. A new cluster has no rules before its first command. Owned by the raft loop.
 */
final class RulesGate {

    private record Waiter(CompletableFuture<Boolean> opened, LoopDeadline deadline) {}

    private final RulesVersions rules;
    private final Supplier<String> whyClosed;
    private final List<Waiter> waiters = new ArrayList<>();
    private volatile boolean isOpen;

    RulesGate(RulesVersions rules, long appliedIndex, Supplier<String> whyClosed) {
        this.rules = rules;
        this.whyClosed = whyClosed;
        update(appliedIndex, 0);
    }

    /** Thread-safe. */
    boolean isOpen() {
        return isOpen;
    }

    void await(CompletableFuture<Boolean> opened, LoopDeadline deadline) {
        waiters.add(new Waiter(opened, deadline));
    }

    /** Answers those who need not wait any longer. Call it in every turn of the loop. */
    void update(long appliedIndex, long nowMillis) {
        isOpen = appliedIndex > 0 && !rules.isNew().getAsBoolean() && !rules.areBelowFloor();
        waiters.removeIf(waiter -> answer(waiter, nowMillis));
    }

    private boolean answer(Waiter waiter, long nowMillis) {
        if (isOpen) {
            waiter.opened.complete(true);
        } else if (waiter.deadline.hasPassedAt(nowMillis)) {
            waiter.opened.completeExceptionally(new ReplicaException.NoLeader(
                    whyClosed.get() + ". Nothing was done; retry here or on another node."));
        }
        return waiter.opened.isDone();
    }

    void stop(String reason) {
        waiters.forEach(waiter -> waiter.opened.completeExceptionally(new ReplicaException.Stopped(reason + ".")));
        waiters.clear();
    }
}
