package io.lightraft.node.proposal;

import io.lightraft.node.api.LoopDeadline;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.Frame.ProposalReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The proposals that this node made to the leader of one term, by number. A proposal stays until its fate is known and
 * the leader has answered it, so there is never a gap in the numbers that the leader has not seen yet.
 */
final class ProposalWindow<R> {

    /** The size of the commands in one frame. Large enough to fill a stream, small enough not to delay later frames. */
    private static final int MAX_FRAME_BYTES = 1 << 20;

    /** How many bytes may be in flight without a reply. Well below what the transport queues for a peer. */
    private static final int MAX_IN_FLIGHT_BYTES = 8 * MAX_FRAME_BYTES;

    private final UUID incarnation;
    private final long term;
    final long leaderId;
    private final TreeMap<Long, PendingProposal<R>> byNumber = new TreeMap<>();
    private long nextNumber = 1;
    private long nextToSend = 1;
    private long lowestUnanswered = 1;
    private long underWayBytes;

    /**
     * Creates an empty window.
     *
     * @param leaderId the raft id of the term's leader
     */
    ProposalWindow(UUID incarnation, long term, long leaderId) {
        this.incarnation = incarnation;
        this.term = term;
        this.leaderId = leaderId;
    }

    void add(PendingProposal<R> pending) {
        pending.answered = false;
        byNumber.put(nextNumber++, pending);
    }

    /** Records the leader's reply. Returns the proposal if it was refused, which settles its fate; else null. */
    @Nullable
    PendingProposal<R> answered(long number, ProposalReply reply) {
        PendingProposal<R> pending = byNumber.get(number);
        if (pending == null || pending.answered) {
            return null;
        }
        pending.answered = true;
        if (number < nextToSend) {
            underWayBytes = Math.max(0, underWayBytes - pending.command.length);
        }
        boolean refused = reply != ProposalReply.APPENDED && !pending.resolved;
        if (refused || pending.resolved) {
            byNumber.remove(number);
        }
        findLowestUnanswered();
        return refused ? pending : null;
    }

    /** Records that this node is applying the proposal with this number. */
    void applying(long number) {
        PendingProposal<R> pending = byNumber.get(number);
        if (pending != null) {
            pending.deadline = LoopDeadline.after(pending.deadline.atMillis(), pending.applyMillis);
            pending.applyMillis = 0;
        }
    }

    /** Records that the proposal with this number was applied. Returns it, or null if its fate was already known. */
    @Nullable
    PendingProposal<R> applied(long number) {
        PendingProposal<R> pending = byNumber.get(number);
        if (pending == null || pending.resolved) {
            return null;
        }
        pending.resolved = true;
        // What is applied was appended, so the leader need not say so.
        answered(number, ProposalReply.APPENDED);
        byNumber.remove(number);
        return pending;
    }

    /**
     * Resolves and returns the open proposals, whose fate this node will never see. Those that the leader has not
     * answered keep their numbers.
     */
    List<PendingProposal<R>> abandonUnresolved() {
        List<PendingProposal<R>> passed = unresolved();
        passed.forEach(pending -> pending.resolved = true);
        byNumber.values().removeIf(pending -> pending.answered);
        return passed;
    }

    /** The proposals whose fate is open, in order. */
    List<PendingProposal<R>> unresolved() {
        return byNumber.values().stream().filter(pending -> !pending.resolved).toList();
    }

    /** Returns the lowest number without a reply, or the next unused number if all are answered. */
    long lowestUnanswered() {
        return lowestUnanswered;
    }

    boolean isAnswered() {
        return lowestUnanswered == nextNumber;
    }

    /** Marks all unanswered proposals as not sent. */
    void rewind() {
        nextToSend = lowestUnanswered;
        underWayBytes = 0;
    }

    /**
     * Returns frames with the unsent proposals, in order, up to the limit on bytes in flight. The caller must send
     * them.
     */
    List<Frame.Proposals> takeUnsent(long nowMillis) {
        if (nextToSend == nextNumber) {
            return List.of();
        }
        List<Frame.Proposals> frames = new ArrayList<>();
        List<byte[]> run = new ArrayList<>();
        List<Long> timeoutMillis = new ArrayList<>();
        long runFirst = 0;
        long runBytes = 0;
        for (Map.Entry<Long, PendingProposal<R>> entry :
                byNumber.tailMap(nextToSend).entrySet()) {
            long number = entry.getKey();
            PendingProposal<R> pending = entry.getValue();
            int bytes = pending.command.length;
            if (pending.answered) {
                continue;
            }
            if (underWayBytes > 0 && underWayBytes + bytes > MAX_IN_FLIGHT_BYTES) {
                break;
            }
            boolean gap = number != runFirst + run.size();
            if (!run.isEmpty() && (gap || runBytes + bytes > MAX_FRAME_BYTES)) {
                frames.add(frame(runFirst, timeoutMillis, run));
                run = new ArrayList<>();
                timeoutMillis = new ArrayList<>();
                runBytes = 0;
            }
            if (run.isEmpty()) {
                runFirst = number;
            }
            run.add(pending.command);
            timeoutMillis.add(pending.deadline.remainingMillisAt(nowMillis));
            runBytes += bytes;
            underWayBytes += bytes;
            nextToSend = number + 1;
        }
        if (!run.isEmpty()) {
            frames.add(frame(runFirst, timeoutMillis, run));
        }
        return frames;
    }

    private Frame.Proposals frame(long first, List<Long> timeoutMillis, List<byte[]> commands) {
        return new Frame.Proposals(incarnation, term, first, lowestUnanswered - 1, timeoutMillis, commands);
    }

    private void findLowestUnanswered() {
        while (lowestUnanswered < nextNumber) {
            PendingProposal<R> pending = byNumber.get(lowestUnanswered);
            if (pending != null && !pending.answered) {
                return;
            }
            lowestUnanswered++;
        }
    }
}
