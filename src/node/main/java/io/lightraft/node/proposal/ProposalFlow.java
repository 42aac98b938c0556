package io.lightraft.node.proposal;

import io.lightraft.node.api.LoopDeadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.WriteLock;
import io.lightraft.node.api.state.ApplyActivity;
import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.FrameSender;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.Role;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Routes commands through a node. As their origin, the node decides their fate ({@link ProposalOrigin}). As the leader,
 * it accepts the commands of all nodes ({@link WriteQueue}, {@link ProposalIntake}). The leader's own commands take the
 * same path as any other node's, except those of transactions ({@link LockedAppends}). Owned by the raft loop.
 */
public final class ProposalFlow<R> {

    private static final int MAX_PENDING = 20_000;
    private static final long MAX_PENDING_BYTES = 64L << 20;

    private static final String REMOVED = "this node was removed from the cluster";

    private final UUID incarnation;
    private final Raft raft;
    private final FrameSender sender;
    private final ProposalOrigin<R> origin;
    private final WriteQueue<R> queue;
    private final LockedAppends<R> lockedAppends;
    private long nowMillis;

    /**
     * Creates the proposal flow of one node.
     *
     * @param whyNoAnswer explains to a waiting client why there is no answer
     */
    public ProposalFlow(
            UUID incarnation,
            Raft raft,
            long appliedIndex,
            FrameSender sender,
            CommandAppender appender,
            Supplier<String> whyNoAnswer) {
        this.incarnation = incarnation;
        this.raft = raft;
        this.sender = sender;
        this.origin = new ProposalOrigin<>(incarnation, MAX_PENDING, MAX_PENDING_BYTES, this::send, whyNoAnswer);
        this.queue = new WriteQueue<>(
                new ProposalIntake(appender),
                this::answer,
                raft::lastIndex,
                term -> raft.role() == Role.LEADER && raft.term() == term,
                appliedIndex);
        this.lockedAppends = new LockedAppends<>(incarnation, raft, appender, queue);
    }

    public void now(long millis) {
        nowMillis = millis;
    }

    /**
     * Proposes a command. The future gets its result.
     *
     * @param repeatable whether applying the command a second time does nothing and returns the first result
     * @param applyMillis is added to the timeout if this node begins to apply the command in time
     */
    public void propose(
            byte[] command, boolean repeatable, CompletableFuture<R> future, long timeoutMillis, long applyMillis) {
        PendingProposal<R> pending =
                new PendingProposal<>(command, repeatable, future, LoopDeadline.after(nowMillis, timeoutMillis));
        pending.applyMillis = applyMillis;
        origin.propose(pending);
    }

    public void lockWrites(CompletableFuture<WriteLock<R>> granted, long timeoutMillis, QueuedWriteLock.Loop<R> loop) {
        if (raft.role() == Role.LEADER) {
            LoopDeadline deadline = LoopDeadline.after(nowMillis, timeoutMillis);
            queue.request(new QueuedWriteLock<>(raft.term(), deadline, granted, loop, lockedAppends));
        } else {
            granted.completeExceptionally(
                    new ReplicaException.NoLeader("this node is not the leader. Nothing was done; ask the leader."));
        }
    }

    public void received(long from, Frame.Proposals frame) {
        Frame.ProposalReplies replies =
                raft.role() == Role.LEADER ? queue.accept(from, frame, raft.term(), nowMillis) : null;
        if (replies != null) {
            answer(from, replies);
        }
    }

    public void received(Frame.ProposalReplies replies) {
        origin.replies(replies);
    }

    public void applied(AppliedEntry<R> entry) {
        EntryHeader header = entry.header();
        boolean isOwn = header != null && header.incarnation().equals(incarnation);
        if (isOwn && !raft.confState().isMember(raft.id())) {
            // The members may still skip the entry as one that nobody can apply, and would not ask this node.
            abandonOpen(REMOVED);
        }
        origin.applied(entry.term(), entry.header(), entry.result());
        lockedAppends.applied(entry);
        queue.applied(entry.index());
    }

    public void snapshotInstalled() {
        origin.snapshotInstalled();
        lockedAppends.snapshotInstalled();
    }

    public void leaderIs(long term, long leader) {
        queue.onLeaderChanged();
        origin.leaderIs(term, leader);
    }

    /** See {@link ProposalOrigin#hasBatch}. */
    public boolean hasBatch() {
        return origin.hasBatch();
    }

    public void flush() {
        origin.flush(nowMillis);
    }

    public void resend() {
        origin.resend(nowMillis);
    }

    public void resendIfStuck() {
        origin.resendIfStuck(nowMillis);
    }

    /** Fails what has reached its deadline, given the entry that this node is applying, if any. */
    public void expire(@Nullable ApplyActivity activity) {
        if (activity != null) {
            origin.applying(activity.term(), activity.header());
        }
        origin.expire(nowMillis);
        queue.expire(nowMillis);
    }

    /** Tells the clients of all writes that are under way that this node won't learn their outcome. */
    public void abandonOpen(String reason) {
        origin.failAsUnknown(reason);
        lockedAppends.failAsUnknown(reason);
    }

    /** Refuses the proposals that this node has not sent to a leader yet. */
    public void refuseWaiting() {
        origin.refuseWaiting();
    }

    /** Returns how many writers wait on the leader for a transaction's write lock. */
    public int waitingWriters() {
        return queue.waiting();
    }

    /** See {@link ProposalOrigin#lowestUnanswered}. */
    public long lowestUnanswered() {
        return origin.lowestUnanswered();
    }

    public boolean isIdle() {
        return origin.isIdle() && lockedAppends.isEmpty();
    }

    public void stop(String reason) {
        queue.onLeaderChanged();
        lockedAppends.stop(reason);
        origin.stop(reason);
    }

    /** Sends proposals to the leader, which may be this node. */
    private void send(long leader, Frame.Proposals frame) {
        if (leader == raft.id()) {
            received(leader, frame);
        } else {
            sender.send(leader, frame);
        }
    }

    private void answer(long to, Frame.ProposalReplies replies) {
        if (to == raft.id()) {
            origin.replies(replies);
        } else {
            sender.send(to, replies);
        }
    }
}
