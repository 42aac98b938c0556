package io.lightraft.node.poison;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.state.ApplyActivity;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.api.state.WriteBlocker;
import io.lightraft.node.health.NodeHealth;
import io.lightraft.node.health.PeerContacts;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.Frame.Fate;
import io.lightraft.node.transport.frame.FrameSender;
import io.lightraft.raft.Raft;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the entry that is being applied, and cancels it if it runs too long or fills the disk on all members, or if an
 * operator says so. {@link PoisonEntry} takes over from there. Until all agree the entry keeps running, so a slow
 * machine or a small disk costs nobody a write. Time is counted in ticks, so that a pause of the process doesn't count.
 * Owned by the raft loop.
 */
public final class RunawayEntry {
    public interface Effects extends FrameSender {
        /** See {@link StateMachine#activity}. */
        default @Nullable ApplyActivity activity() {
            return null;
        }

        /** See {@link StateMachine#writeBlocker}. */
        default @Nullable WriteBlocker writeBlocker() {
            return null;
        }

        /** Stops applying an entry and, unless it was committed first, gives it up as {@code giveUp} does. */
        default void cancel(long index, String reason, boolean ordered) {}
    }

    private static final Logger log = LoggerFactory.getLogger(RunawayEntry.class);

    private static final int SLOW_MILLIS = 2_000;
    private static final int REPORT_INTERVAL_MILLIS = 200;

    /** The least time that an entry gets. Statements of a given-up entry are refused, which a hiccup must not cause. */
    private static final int MIN_LIMIT_MILLIS = 5_000;

    private static final String TOO_LONG = "it ran for longer than workMs";
    private static final String FILLS_DISK = "it wrote until the disk was full";
    private static final String ORDERED = "an operator cancelled it";

    /** An operator's call that waits for the entry to stop. */
    private record Order(long index, List<Long> missing, CompletableFuture<Void> done) {}

    private final Raft raft;
    private final PeerContacts contacts;
    private final NodeHealth health;
    private final PoisonEntry poison;
    private final Effects effects;
    private final FateReports reports;
    private final int tickMillis;
    private final List<Order> orders = new ArrayList<>();

    private long index;
    private long millis;
    private long reportedMillis;
    private boolean warned;

    /** Why the entry is being cancelled; null if it is not. */
    private @Nullable String cancelled;

    public RunawayEntry(
            Raft raft, PeerContacts contacts, NodeHealth health, PoisonEntry poison, Effects effects, int tickMillis) {
        this.raft = raft;
        this.contacts = contacts;
        this.health = health;
        this.poison = poison;
        this.effects = effects;
        this.tickMillis = tickMillis;
        reports = new FateReports(contacts, tickMillis);
    }

    public void tick() {
        orders.removeIf(this::passOn);
        ApplyActivity now = follow();
        WriteBlocker blocker = effects.writeBlocker();
        if (now == null) {
            health.setBlocker(blocker);
            return;
        }
        millis += tickMillis;
        reports.tick();
        String violation = violation(now);
        if (cancelled == null
                && violation != null
                && raft.otherMembers().stream().allMatch(reports::hasFailed)) {
            log.warn("the entry at index {} is cancelled: {} on all nodes", index, violation);
            cancelled = violation;
        }
        if (cancelled != null) {
            effects.cancel(index, cancelled, cancelled.equals(ORDERED));
        }
        if ((violation != null || cancelled != null) && millis - reportedMillis >= REPORT_INTERVAL_MILLIS) {
            report();
        }
        health.setBlocker(millis < SLOW_MILLIS ? blocker : new WriteBlocker(describe(now), false));
    }

    /** Returns the current activity, and starts a new one if it concerns another entry. */
    private @Nullable ApplyActivity follow() {
        ApplyActivity now = effects.activity();
        long current = now == null ? 0 : now.index();
        if (current != index) {
            index = current;
            millis = 0;
            reportedMillis = -REPORT_INTERVAL_MILLIS;
            warned = false;
            cancelled = null;
            reports.clear();
        }
        return now;
    }

    private @Nullable String violation(ApplyActivity now) {
        return switch (now.obstacle()) {
            case NONE -> millis > Math.max(MIN_LIMIT_MILLIS, now.limitMillis()) ? TOO_LONG : null;
            case DISK -> null;
            case OWN_OUTPUT -> FILLS_DISK;
        };
    }

    private String describe(ApplyActivity now) {
        String text =
                "the entry at index " + index + " has been applying for " + millis / 1000 + " s, and later writes wait";
        if (cancelled != null) {
            return text + ". It is being cancelled, but SQLite can't be interrupted within a function call";
        }
        if (health.isAppliedElsewhere(index)) {
            text += ". Another node has already applied it";
        } else if (now.cancellable()) {
            text += ". To cancel it: " + health.howTo().skip() + " {\"index\":" + index + "}";
        }
        if (!warned) {
            warned = true;
            log.warn("{}", text);
        }
        return text;
    }

    private void report() {
        reportedMillis = millis;
        List<Long> missing = orders.stream()
                .flatMap(order -> order.missing.stream())
                .distinct()
                .toList();
        Frame fate = new Frame.EntryFate(index, Fate.STUCK, !orders.isEmpty(), missing);
        raft.otherMembers().forEach(peer -> effects.send(peer, fate));
    }

    /** Handles a member's report on an entry, whether that is running here or not. */
    public void received(long from, Frame.EntryFate report) {
        boolean runs = isRunning(report.index());
        if (runs) {
            reports.add(from, report.fate());
            cancelled = report.ordered() ? ORDERED : cancelled;
        }
        if (!runs || report.index() == poison.index()) {
            poison.received(from, report);
        }
    }

    private boolean isRunning(long wanted) {
        ApplyActivity now = follow();
        return now != null && now.index() == wanted && now.cancellable();
    }

    /** Like {@link PoisonEntry#skipByOperator}, but also for an entry that is still running. */
    public void skipByOperator(long skipped, List<Long> missing, CompletableFuture<Void> done) {
        if (!isRunning(skipped)) {
            poison.skipByOperator(skipped, missing, done);
            return;
        }
        String objection = objection(missing);
        if (objection != null) {
            done.completeExceptionally(new ReplicaException.Rejected(objection + " Nothing was done."));
            return;
        }
        log.warn("Cancelling log entry {} at an operator's request", skipped);
        orders.add(new Order(skipped, missing, done));
        cancelled = ORDERED;
        report();
    }

    private @Nullable String objection(List<Long> missing) {
        List<Long> present = missing.stream()
                .filter(id -> id == raft.id() || contacts.isConnected(id))
                .toList();
        List<Long> unnamed = raft.otherMembers().stream()
                .filter(id -> !contacts.isConnected(id) && !missing.contains(id))
                .toList();
        if (!present.isEmpty()) {
            return NodeId.namesOfRaftIds(present) + " is reachable, so it can't be declared missing.";
        } else if (reports.hasAnyApplied() || health.isAppliedElsewhere(index)) {
            return "another node has applied the entry already.";
        }
        return unnamed.isEmpty()
                ? null
                : NodeId.namesOfRaftIds(unnamed)
                        + " can't be reached, and may have applied the entry. Start it. If it is permanently"
                        + " lost, add it to \"missing\" in the request; writes that only it has acknowledged"
                        + " are then lost.";
    }

    /** Hands an order to {@link PoisonEntry} once the entry has stopped. Returns whether the order is dealt with. */
    private boolean passOn(Order order) {
        if (raft.appliedIndex() >= order.index && poison.lastFailed() == order.index) {
            order.done.complete(null);
        } else if (raft.appliedIndex() >= order.index) {
            order.done.completeExceptionally(
                    new ReplicaException.Rejected("the entry was applied before it could be cancelled."));
        } else if (poison.index() == order.index) {
            poison.order(order.missing, order.done);
        } else {
            return false;
        }
        return true;
    }

    /** Fails the operators' waiting requests, because the node stops. */
    public void stop(String reason) {
        orders.forEach(order -> order.done.completeExceptionally(new ReplicaException.Stopped(reason + ".")));
        orders.clear();
        poison.stop(reason);
    }
}
