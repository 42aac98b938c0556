package io.lightraft.node.lease;

import io.lightraft.node.api.LeaseMode;
import io.lightraft.node.api.state.LeaseSettings;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.FrameSender;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.Message;
import java.util.HashMap;
import java.util.Map;

/** The leader's side of read leases in one term: it renews its own, grants those of others, and holds commits back. */
final class Grantor {

    private final Raft raft;
    private final LeaseSettings settings;
    private final LeaseTimer timer;
    private final FrameSender sender;
    private final long term;
    private final LeaderLease own;
    private final LeaseHolders holders;

    /** When the leases of all earlier terms have run out. */
    private final long firstCommitMillis;

    /** Until when each node's lease is not renewed, because the node is about to hand over or to be removed. */
    private final Map<Long, Long> withheldUntilMillis = new HashMap<>();

    /** @param timer has been raised by the votes that elected this leader */
    Grantor(Raft raft, LeaseSettings settings, LeaseTimer timer, FrameSender sender, ClockReading now) {
        this.raft = raft;
        this.settings = settings;
        this.timer = timer;
        this.sender = sender;
        term = raft.term();
        own = new LeaderLease(raft, settings.leaseMillis());
        holders = new LeaseHolders(raft, settings.waitMillis());
        firstCommitMillis = now.monotonicMillis() + timer.remainingMillis();
    }

    ClockReading leaseEnd() {
        return own.end();
    }

    void stampIfDue(ClockReading now) {
        boolean isDue = now.millisUntil(own.lastStamp().plus(settings.renewalMillis())) <= 0;
        if (isDue && renewsOwnLease(now)) {
            timer.raise(settings.waitMillis());
            Frame.Stamp stamp = new Frame.Stamp(term, own.stamp(now));
            raft.otherMembers().forEach(peer -> sender.send(peer, stamp));
        }
    }

    private boolean renewsOwnLease(ClockReading now) {
        return settings.mode().get() != LeaseMode.NONE
                && !isWithheld(raft.id(), now)
                && !raft.leadTransferPending()
                && !raft.isLeaving();
    }

    private boolean isWithheld(long node, ClockReading now) {
        return now.monotonicMillis() < withheldUntilMillis.getOrDefault(node, Long.MIN_VALUE);
    }

    void received(long from, Frame.StampAnswer answer) {
        own.answered(from, answer.number());
    }

    void received(long from, Frame.Receipt receipt) {
        holders.received(from, receipt.index());
    }

    /** Answers with a read point, at once if this leader has a lease, and else after a round of heartbeats. */
    void received(long from, Frame.LeaseRequest request, ClockReading now) {
        long leftMillis = now.millisUntil(own.end());
        if (leftMillis <= 0) {
            raft.step(new Message.ReadIndex(from, raft.id(), 0, request.context()));
            return;
        }
        boolean isGranted = mayGrantTo(from, now) && holders.grant(from, own.start(), now.monotonicMillis());
        limitCommits(now);
        sender.send(
                from,
                new Frame.LeaseAnswer(
                        term, request.context(), raft.commitIndex(), raft.lastIndex(), isGranted ? leftMillis : 0));
    }

    private boolean mayGrantTo(long node, ClockReading now) {
        // A node that has acknowledged nothing is no member, or has yet to catch up.
        return settings.mode().get() == LeaseMode.ALL && raft.matchIndex(node) > 0 && !isWithheld(node, now);
    }

    void limitCommits(ClockReading now) {
        long nowMillis = now.monotonicMillis();
        raft.limitCommit(nowMillis < firstCommitMillis ? 0 : holders.commitLimit(nowMillis));
    }

    /** See {@link ReadLeases#letRunOut}. */
    boolean letRunOut(long node, ClockReading now) {
        withheldUntilMillis.put(node, now.monotonicMillis() + settings.waitMillis());
        return node == raft.id() ? timer.remainingMillis() == 0 : !holders.mayHoldLease(node, now.monotonicMillis());
    }
}
