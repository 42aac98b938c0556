package io.lightraft.node.proposal;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.transport.frame.Frame.ProposalReply;
import io.lightraft.raft.Raft;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Appends the commands of the write lock's holder to the leader's log, and finds out their fate. An entry is identified
 * by its index and term. It will never be applied once another entry is applied at its index, or an entry of a later
 * term before it. Owned by the raft loop.
 */
final class LockedAppends<R> implements QueuedWriteLock.Owner<R> {

    /** The highest proposal number in these entries' headers. Real proposals count from 1, so none is mistaken. */
    private static final long LAST_NUMBER = 0;

    private final UUID incarnation;
    private final Raft raft;
    private final CommandAppender appender;
    private final WriteQueue<R> queue;

    private record WaitingAppend<R>(long index, long term, CompletableFuture<R> result) {}

    private final Deque<WaitingAppend<R>> open = new ArrayDeque<>();

    LockedAppends(UUID incarnation, Raft raft, CommandAppender appender, WriteQueue<R> queue) {
        this.incarnation = incarnation;
        this.raft = raft;
        this.appender = appender;
        this.queue = queue;
    }

    @Override
    public void append(
            QueuedWriteLock<R> lock,
            List<LongFunction<byte[]>> commands,
            boolean last,
            List<CompletableFuture<R>> results) {
        long previous = raft.lastIndex();
        ReplicaException refusal = tryAppend(
                lock,
                IntStream.range(0, commands.size())
                        .mapToObj(i -> commands.get(i).apply(previous + i))
                        .toList());
        if (refusal != null) {
            results.forEach(result -> result.completeExceptionally(refusal));
            return;
        }
        for (int i = 0; i < results.size(); i++) {
            open.add(new WaitingAppend<>(previous + 1 + i, lock.term(), results.get(i)));
        }
        if (last) {
            queue.releaseOnceApplied(lock);
        }
    }

    /** Returns why nothing was appended, or null if everything was. */
    private @Nullable ReplicaException tryAppend(QueuedWriteLock<R> lock, List<byte[]> commands) {
        for (byte[] command : commands) {
            ReplicaException refusal = ProposalOrigin.tooLong(command);
            if (refusal != null) {
                return refusal;
            }
        }
        if (!queue.isHeld(lock)) {
            return new ReplicaException.NoLeader(
                    "the transaction was rolled back: it lost the write lock. Retry the transaction.");
        }
        ProposalReply reply = appender.append(incarnation, LAST_NUMBER - commands.size() + 1, commands);
        return reply == ProposalReply.APPENDED
                ? null
                : new ReplicaException.Busy(ProposalOrigin.whyRefused(reply, raft.id()));
    }

    @Override
    public void release(QueuedWriteLock<R> lock) {
        queue.release(lock);
    }

    @Override
    public boolean passOn(QueuedWriteLock<R> previous, QueuedWriteLock<R> next) {
        return queue.passOn(previous, next);
    }

    void applied(AppliedEntry<R> entry) {
        while (!open.isEmpty() && (open.peek().index <= entry.index() || open.peek().term < entry.term())) {
            WaitingAppend<R> first = open.poll();
            if (first.index == entry.index() && first.term == entry.term()) {
                first.result.complete(entry.result());
            } else {
                first.result.completeExceptionally(new ReplicaException.NoLeader(
                        "the transaction was rolled back: the leader changed. Retry the transaction."));
            }
        }
    }

    /** Fails the open appends as outcome unknown: the snapshot that replaced the state may or may not contain them. */
    void snapshotInstalled() {
        failAsUnknown("this node was rebuilt from a snapshot");
    }

    void stop(String reason) {
        failAsUnknown(reason);
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    void failAsUnknown(String reason) {
        open.forEach(
                appended -> appended.result.completeExceptionally(ReplicaException.OutcomeUnknown.ofCommit(reason)));
        open.clear();
    }
}
