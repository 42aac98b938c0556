package io.lightraft.node;

import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.SnapshotMetadata;

/**
 * Passes frames from other nodes to the parts of the replica that handle them, and drops those that must not count. Owned
 * by the raft loop.
 */
final class FrameDispatcher<R> {

    private final ReplicaCore<R> core;

    FrameDispatcher(ReplicaCore<R> core) {
        this.core = core;
    }

    void received(long from, Frame frame) {
        if (core.contacts.isDead(from)) {
            // A late frame from the other lane would bring the forgotten leader back for a whole election timeout.
            return;
        }
        if (frame instanceof Frame.Progress progress) {
            core.health.received(from, progress);
            return; // every node sends these, so they don't show that the sender still leads
        }
        if (from == core.raft.leaderId()) {
            core.contacts.heardOfLeader(core.nowMillis());
        }
        core.contacts.heard(from, frame);
        switch (frame) {
            case Frame.Raft carried -> {
                core.leases.received(carried);
                received(from, carried.message());
            }
            case Frame.OfLease ofLease ->
                core.leases
                        .received(from, ofLease)
                        .ifPresent(read -> core.reads.confirmed(read.context(), read.index()));
            case Frame.Proposals given -> {
                core.health.received(from, given);
                core.proposals.received(from, given);
            }
            case Frame.NotMember refusal -> notMember(from, refusal.index());
            case Frame.ProposalReplies replies -> core.proposals.received(replies);
            case Frame.Hash hash -> core.divergence.received(from, hash, from == core.raft.leaderId());
            case Frame.Trusted choice -> core.divergence.received(choice);
            case Frame.StateWanted wanted -> core.healing.requested(from, wanted.leastIndex());
            case Frame.EntryFate fate -> core.runaway.received(from, fate);
            case Frame.Presence presence -> core.bootstrap.received(from, presence);
            case Frame.Join join -> core.blankNodes.received(from, join);
            case Frame.Admission admission -> core.bootstrap.received(from, admission);
            case Frame.Progress _ -> throw new IllegalStateException("a report of progress is handled above");
            case Frame.Clock clock -> {
                core.clocks.received(from, clock.millis());
                core.removed.received(from);
            }
        }
    }

    /**
     * Handles a peer's answer that this node is not a member.
     *
     * @param index the peer's applied index; 0 when it has no data itself
     */
    void notMember(long peer, long index) {
        core.removed.notMember(index);
        if (index > 0) {
            core.bootstrap.refusedBy(peer);
        }
    }

    private void received(long from, Message message) {
        // A stream belongs to the node that opened it, and may only carry that node's messages.
        boolean genuine = message.from() == from && message.to() == core.raft.id();
        if (!genuine
                || core.bootstrap.ignores(message)
                || core.blankNodes.ignores(from)
                || core.health.ignores(message)) {
            return;
        }
        if (message instanceof Message.RequestPreVote request) {
            core.failover.otherCampaigns(request);
        }
        core.health.received(message);
        if (message instanceof Message.HeartbeatResponse) {
            core.caughtUp.answeredHeartbeat(from);
        }
        if (message instanceof Message.InstallSnapshot install) {
            snapshotArrived(install);
        } else if (!core.arrivals.ignores(message)) {
            core.raft.step(message);
            core.removed.received(from, message);
        }
    }

    private void snapshotArrived(Message.InstallSnapshot install) {
        core.healing.arrived(install);
        if (core.healing.isOfFollower(install)) {
            // A state holds only committed entries. Without a leader, nobody else would tell the core so.
            SnapshotMetadata copy = install.snapshot().metadata();
            core.raft.step(new Message.Committed(install.from(), core.raft.id(), 0, copy.term(), copy.index()));
        } else {
            core.arrivals.arrived(install);
        }
    }
}
