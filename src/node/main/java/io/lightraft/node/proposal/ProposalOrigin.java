package io.lightraft.node.proposal;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.LoopDeadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.Frame.ProposalReply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides the fate of the commands that were given to this node, by these rules:
 *
 * <ul>
 *   <li>applied here under its id (incarnation, term, number): done, and this is its result;
 *   <li>an entry of a later term is applied here and the id was not seen: it can never commit, so it is proposed again;
 *   <li>refused by the leader of its term, which then never appends it: not done;
 *   <li>a snapshot replaced the state while it was under way: outcome unknown, unless it is repeatable: then it is
 *       proposed again;
 *   <li>applied here after this node's removal: outcome unknown, as the members may give the entry up;
 *   <li>the deadline passed while it was under way: outcome unknown.
 * </ul>
 *
 * <p>There is no reply "not leader", as it would prove nothing. Owned by the raft loop; has no clock of its own.
 */
public final class ProposalOrigin<R> {

    private static final int MAX_STUCK_CALLS = 16;
    private static final int MAX_COMMAND_BYTES = 32 << 20;

    // Beyond these, a batch's fixed cost no longer matters.
    private static final int FULL_BATCH = 32;
    private static final int LARGE_BYTES = 256 << 10;

    private final UUID incarnation;
    private final int maxPending;
    private final long maxBytes;
    private final BiConsumer<Long, Frame.Proposals> sendTo;
    private final Supplier<String> whyNoAnswer;

    private final Deque<PendingProposal<R>> waiting = new ArrayDeque<>();
    private final TreeMap<Long, ProposalWindow<R>> windows = new TreeMap<>();
    private int pendingCount;
    private long pendingBytes;
    private long leaderTerm;
    private long leaderId;
    private boolean transferring;

    private long stuckTerm;
    private long stuckNumber;
    private int stuckCalls;

    /** A lower bound on the deadlines of all open proposals. */
    private LoopDeadline earliestDeadline = LoopDeadline.NEVER;

    /**
     * Creates the origin for one incarnation.
     *
     * @param sendTo sends a frame to the leader with this raft id; may deliver the replies before it returns
     * @param whyNoAnswer explains why a command reached its deadline without an answer
     */
    ProposalOrigin(
            UUID incarnation,
            int maxPending,
            long maxBytes,
            BiConsumer<Long, Frame.Proposals> sendTo,
            Supplier<String> whyNoAnswer) {
        this.incarnation = incarnation;
        this.maxPending = maxPending;
        this.maxBytes = maxBytes;
        this.sendTo = sendTo;
        this.whyNoAnswer = whyNoAnswer;
    }

    void propose(PendingProposal<R> pending) {
        ReplicaException refusal = tooLong(pending.command);
        if (refusal != null) {
            pending.future.completeExceptionally(refusal);
            return;
        }
        if (pendingCount >= maxPending || pendingBytes + pending.command.length > maxBytes) {
            pending.future.completeExceptionally(new ReplicaException.Busy("busy: " + pendingCount + " writes ("
                    + pendingBytes + " bytes) are pending on this node. Nothing was done; retry shortly."));
            return;
        }
        pendingCount++;
        pendingBytes += pending.command.length;
        waiting.add(pending);
        earliestDeadline = earliestDeadline.min(pending.deadline);
    }

    /** Sets the current term and its leader; 0 when the leader is unknown. */
    void leaderIs(long term, long leader) {
        if (term != leaderTerm || leader != leaderId) {
            leaderTerm = term;
            leaderId = leader;
            transferring = false;
        }
    }

    /**
     * Whether to send the waiting proposals now. A batch costs every node an fsync and several thread wake-ups, however
     * small it is. So, as in Nagle's algorithm, a few proposals wait while more are in flight. A lone one never waits.
     */
    boolean hasBatch() {
        int inFlight = pendingCount - waiting.size();
        return waiting.size() >= Math.min(inFlight, FULL_BATCH) || pendingBytes > LARGE_BYTES;
    }

    /** Numbers the waiting proposals in the leader's term, and sends them. */
    void flush(long nowMillis) {
        if (leaderId == 0 || transferring) {
            return;
        }
        ProposalWindow<R> window = windows.get(leaderTerm);
        if (window == null) {
            if (waiting.isEmpty()) {
                return;
            }
            window = new ProposalWindow<>(incarnation, leaderTerm, leaderId);
            windows.put(leaderTerm, window);
        }
        while (!waiting.isEmpty()) {
            window.add(waiting.poll());
        }
        send(window, nowMillis);
    }

    /** Resends the proposals that the leader has not answered, such as after a reconnect. */
    void resend(long nowMillis) {
        transferring = false;
        ProposalWindow<R> window = windows.get(leaderTerm);
        if (leaderId != 0 && window != null) {
            window.rewind();
            send(window, nowMillis);
        }
    }

    /**
     * Resends the unanswered proposals if the leader has answered none since the last call. It then backs off
     * exponentially, since a leader that is merely slow has them all in its queue. Call it every few ticks.
     */
    void resendIfStuck(long nowMillis) {
        transferring = false;
        long lowest = lowestUnanswered();
        if (lowest == 0 || lowest != stuckNumber || leaderTerm != stuckTerm) {
            stuckNumber = lowest;
            stuckTerm = leaderTerm;
            stuckCalls = 0;
            return;
        }
        stuckCalls++;
        boolean powerOfTwo = Integer.bitCount(stuckCalls) == 1;
        if (powerOfTwo || stuckCalls % MAX_STUCK_CALLS == 0) {
            resend(nowMillis);
        }
    }

    /** Returns the number of the first proposal that the current leader has not answered, or 0 if there is none. */
    long lowestUnanswered() {
        ProposalWindow<R> window = windows.get(leaderTerm);
        return leaderId == 0 || window == null || window.isAnswered() ? 0 : window.lowestUnanswered();
    }

    void replies(Frame.ProposalReplies frame) {
        ProposalWindow<R> window = windows.get(frame.term());
        if (window == null || !frame.incarnation().equals(incarnation)) {
            return;
        }
        List<PendingProposal<R>> again = new ArrayList<>();
        for (int i = 0; i < frame.replies().size(); i++) {
            ProposalReply reply = frame.replies().get(i);
            PendingProposal<R> refused = window.answered(frame.firstNumber() + i, reply);
            if (refused == null) {
                continue;
            }
            if (reply == ProposalReply.TRANSFERRING && !refused.future.isDone()) {
                again.add(refused);
            } else {
                release(refused);
                String why = whyRefused(reply, window.leaderId);
                notDone(
                        refused,
                        reply == ProposalReply.DISK_FULL
                                ? new ReplicaException.DiskFull(why)
                                : new ReplicaException.Busy(why));
            }
        }
        if (!again.isEmpty()) {
            transferring = true;
            requeue(again);
        }
    }

    static String whyRefused(ProposalReply reply, long leaderId) {
        return switch (reply) {
            case DISK_FULL ->
                "disk full on node " + NodeId.ofRaftId(leaderId)
                        + ", the leader, so it accepts no writes. Nothing was done; free some disk space there, or"
                        + " DELETE rows or DROP a table. If its disk is not full, its database is locked by another program or it can't"
                        + " apply a log entry: see the field impediment in its GET /actuator/raft.";
            case TRANSFERRING -> "busy: leadership is being transferred. Nothing was done; retry shortly.";
            case HELD ->
                "busy: timed out waiting for a transaction that holds the write lock. Nothing was done; retry shortly.";
            case BUSY -> "busy: the leader has too many writes in progress. Nothing was done; retry shortly.";
            case APPENDED -> throw new IllegalArgumentException("APPENDED is not a reason to refuse a proposal");
        };
    }

    /** Returns the exception for a command that is too long, or null if it is within the limit. */
    static @Nullable ReplicaException tooLong(byte[] command) {
        return command.length <= MAX_COMMAND_BYTES
                ? null
                : new ReplicaException.Rejected("the write is too large: " + command.length
                        + " bytes, more than the limit of " + MAX_COMMAND_BYTES + ". Split it into smaller writes.");
    }

    /** Notes the entry that this node is applying. If that is a proposal of its own, the result is sure to follow. */
    void applying(long term, @Nullable EntryHeader header) {
        ProposalWindow<R> window = windows.get(term);
        if (window != null && header != null && header.incarnation().equals(incarnation)) {
            window.applying(header.number());
        }
    }

    /**
     * Decides the fate of proposals from an entry that was applied here. {@code header} is null if it has no command.
     */
    void applied(long term, @Nullable EntryHeader header, @Nullable R result) {
        if (!windows.isEmpty() && windows.firstKey() < term) {
            proposeAgain(term);
        }
        ProposalWindow<R> window =
                header == null || !header.incarnation().equals(incarnation) ? null : windows.get(term);
        PendingProposal<R> pending = window == null || header == null ? null : window.applied(header.number());
        if (pending != null) {
            release(pending);
            pending.future.complete(result);
        }
    }

    /**
     * Handles a snapshot that has replaced the state. There is no way to tell which of this node's proposals it
     * contains.
     */
    void snapshotInstalled() {
        ReplicaException unknown = new ReplicaException.OutcomeUnknown(
                "outcome unknown: this node was rebuilt from a snapshot while the write was in progress. Check"
                        + " whether it was applied before retrying.");
        List<PendingProposal<R>> again = new ArrayList<>();
        for (ProposalWindow<R> window : windows.values()) {
            for (PendingProposal<R> pending : window.abandonUnresolved()) {
                if (pending.repeatable && !pending.future.isDone()) {
                    again.add(pending.again());
                } else {
                    release(pending);
                    pending.future.completeExceptionally(unknown);
                }
            }
        }
        windows.headMap(leaderTerm).clear();
        requeue(again);
    }

    void expire(long nowMillis) {
        if (!earliestDeadline.hasPassedAt(nowMillis)) {
            return;
        }
        earliestDeadline = LoopDeadline.NEVER;
        Iterator<PendingProposal<R>> iterator = waiting.iterator();
        while (iterator.hasNext()) {
            PendingProposal<R> pending = iterator.next();
            if (isExpired(pending, nowMillis)) {
                iterator.remove();
                refuse(pending);
            }
        }
        for (ProposalWindow<R> window : windows.values()) {
            for (PendingProposal<R> pending : window.unresolved()) {
                if (!pending.future.isDone() && isExpired(pending, nowMillis)) {
                    pending.future.completeExceptionally(new ReplicaException.OutcomeUnknown("outcome unknown: the"
                            + " deadline passed while the write was in progress (" + whyNoAnswer.get()
                            + "). Check whether it was applied before retrying."));
                }
            }
        }
    }

    /** Refuses all proposals that were not sent yet, whatever their deadlines. */
    void refuseWaiting() {
        while (!waiting.isEmpty()) {
            refuse(waiting.poll());
        }
    }

    private void refuse(PendingProposal<R> pending) {
        release(pending);
        notDone(
                pending,
                new ReplicaException.NoLeader(
                        whyNoAnswer.get() + ". Nothing was done; retry here or on another node."));
    }

    private void notDone(PendingProposal<R> pending, ReplicaException why) {
        pending.future.completeExceptionally(
                pending.mayBeDone
                        ? new ReplicaException.OutcomeUnknown("outcome unknown: this node was rebuilt from a snapshot"
                                + " while the write was in progress, and could not retry it. Send it again with the"
                                + " same idempotency key.")
                        : why);
    }

    private boolean isExpired(PendingProposal<R> pending, long nowMillis) {
        boolean expired = pending.deadline.hasPassedAt(nowMillis);
        if (!expired) {
            earliestDeadline = earliestDeadline.min(pending.deadline);
        }
        return expired;
    }

    /** Fails all open proposals, because the node stops. */
    void stop(String reason) {
        for (PendingProposal<R> pending : waiting) {
            notDone(pending, new ReplicaException.Stopped(reason + ". Nothing was done."));
        }
        waiting.clear();
        failAsUnknown(reason);
        windows.clear();
    }

    /** Tells the clients of all proposals that are under way that their outcome is unknown. */
    void failAsUnknown(String reason) {
        for (ProposalWindow<R> window : windows.values()) {
            for (PendingProposal<R> pending : window.unresolved()) {
                if (!pending.future.isDone()) {
                    pending.future.completeExceptionally(new ReplicaException.OutcomeUnknown(
                            "outcome unknown: " + reason + " while the write was in progress."));
                }
            }
        }
    }

    /** Whether no client waits for an answer. Writes whose deadline has passed may still be under way. */
    boolean isIdle() {
        return waiting.isEmpty()
                && windows.values().stream()
                        .flatMap(window -> window.unresolved().stream())
                        .allMatch(pending -> pending.future.isDone());
    }

    private void proposeAgain(long appliedTerm) {
        Map<Long, ProposalWindow<R>> dead = windows.headMap(appliedTerm);
        List<PendingProposal<R>> again = new ArrayList<>();
        for (ProposalWindow<R> window : dead.values()) {
            for (PendingProposal<R> pending : window.unresolved()) {
                if (pending.future.isDone()) {
                    release(pending);
                } else {
                    again.add(pending);
                }
            }
        }
        dead.clear();
        requeue(again);
    }

    private void requeue(List<PendingProposal<R>> proposals) {
        for (int i = proposals.size() - 1; i >= 0; i--) {
            waiting.addFirst(proposals.get(i));
        }
    }

    private void release(PendingProposal<R> pending) {
        pendingCount--;
        pendingBytes -= pending.command.length;
    }

    /**
     * Sends as much as the window allows. It loops, because a leader on this node replies at once, which frees the
     * window.
     */
    private void send(ProposalWindow<R> window, long nowMillis) {
        List<Frame.Proposals> frames = window.takeUnsent(nowMillis);
        while (!frames.isEmpty()) {
            long to = leaderId;
            frames.forEach(frame -> sendTo.accept(to, frame));
            frames = transferring ? List.of() : window.takeUnsent(nowMillis);
        }
    }
}
