package io.lightraft.node.read;

import io.lightraft.node.api.LoopDeadline;
import io.lightraft.node.api.ReadPoint;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.ReadState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gets read points for linearizable reads (thesis §6.4). One round runs at a time, and a read only joins a round that
 * starts after it arrived. Owned by the raft loop.
 *
 * <p>A ReadIndex request that gets no answer is repeated with a new context, because an acknowledgement of an earlier
 * request proves nothing for a later one (etcd #20418). An answer to any of a round's requests will do, as all were
 * sent after its reads arrived.
 */
public final class LinearizableReads {

    private static final int MAX_DOUBLINGS = 4;

    private final UUID incarnation;
    private final int firstRetryTicks;
    private final Consumer<String> askLeader;
    private final Function<String, Optional<ReadState>> askWithLease;
    private final Supplier<String> whyNoAnswer;

    private final List<Waiter> waiting = new ArrayList<>();
    private final PriorityQueue<Waiter> untilApplied = new PriorityQueue<>(Comparator.comparingLong(w -> w.index));
    private final ApplyBacklog backlog = new ApplyBacklog();

    /** The waiters that accept pending entries, in the order of their indexes. They are in {@link #untilApplied} too. */
    private final Deque<Waiter> impatient = new ArrayDeque<>();

    private @Nullable Round round;
    private long questionCount;
    private int ticks;
    private long appliedIndex;
    private final AtomicLong remoteReads = new AtomicLong();

    private static final class Waiter {
        final CompletableFuture<Long> future;
        final LoopDeadline deadline;
        long index;
        boolean mayUseLease = true;
        /** Completed before {@link #future} if applying is slow; null if the reader always waits. */
        @Nullable
        CompletableFuture<ReadPoint> early;

        Waiter(CompletableFuture<Long> future, LoopDeadline deadline) {
            this.future = future;
            this.deadline = deadline;
        }
    }

    private static final class Round {
        final List<Waiter> readers;
        final Set<String> contexts = new HashSet<>();
        int retryAfterTicks;

        Round(List<Waiter> readers) {
            this.readers = readers;
        }
    }

    /**
     * Creates an instance with no reads waiting.
     *
     * @param firstRetryTicks the ticks without an answer before the leader is first asked again
     * @param askLeader passes a ReadIndex request with this context to the core
     * @param askWithLease returns the answer if this node's lease gives one, and else asks the leader, which may answer
     *     from its own
     */
    public LinearizableReads(
            UUID incarnation,
            int firstRetryTicks,
            long appliedIndex,
            Consumer<String> askLeader,
            Function<String, Optional<ReadState>> askWithLease,
            Supplier<String> whyNoAnswer) {
        this.incarnation = incarnation;
        this.firstRetryTicks = firstRetryTicks;
        this.appliedIndex = appliedIndex;
        this.askLeader = askLeader;
        this.askWithLease = askWithLease;
        this.whyNoAnswer = whyNoAnswer;
    }

    public void await(CompletableFuture<Long> future, LoopDeadline deadline) {
        waiting.add(new Waiter(future, deadline));
    }

    /** Like {@link #await}, but a majority confirms the read even if a lease could. */
    public void awaitWithoutLease(CompletableFuture<Long> future, LoopDeadline deadline) {
        Waiter waiter = new Waiter(future, deadline);
        waiter.mayUseLease = false;
        waiting.add(waiter);
    }

    /** Like {@link #await}, but completes with the pending entries while those are slow to apply. */
    public void awaitPoint(CompletableFuture<ReadPoint> point, LoopDeadline deadline) {
        Waiter waiter = new Waiter(new CompletableFuture<>(), deadline);
        waiter.early = point;
        waiter.future.whenComplete((index, failure) -> {
            if (failure == null) {
                point.complete(ReadPoint.applied(index));
            } else {
                point.completeExceptionally(failure);
            }
        });
        waiting.add(waiter);
    }

    /** Records the committed entries that were passed to the apply worker. */
    public void handedOut(List<Entry> entries) {
        backlog.add(entries);
        releaseImpatient();
    }

    private void releaseImpatient() {
        ReadPoint point = null;
        for (Waiter waiter = impatient.peek(); waiter != null; waiter = impatient.peek()) {
            if (!waiter.future.isDone()) {
                if (point == null || point.index() != waiter.index) {
                    point = backlog.isStalledAfter(appliedIndex) ? backlog.upTo(waiter.index) : null;
                }
                if (point == null) {
                    return;
                }
                Objects.requireNonNull(waiter.early).complete(point);
                untilApplied.remove(waiter);
            }
            impatient.remove();
        }
    }

    /** Completes the future once the entry at an index is applied. */
    public void awaitApplied(long index, CompletableFuture<Long> future, LoopDeadline deadline) {
        Waiter waiter = new Waiter(future, deadline);
        waiter.index = index;
        untilApplied.add(waiter);
        applied(appliedIndex);
    }

    /** Starts a round for all waiting reads, unless one is running. */
    public void flush() {
        if (round == null && !waiting.isEmpty()) {
            round = new Round(new ArrayList<>(waiting));
            waiting.clear();
            ask(round);
            if (round != null) {
                long clients = round.readers.stream()
                        .filter(waiter -> waiter.mayUseLease)
                        .count();
                remoteReads.addAndGet(clients);
            }
        }
    }

    /** Returns how many reads had to ask another node, although they might have used a lease. Thread-safe. */
    public long remoteReads() {
        return remoteReads.get();
    }

    /**
     * Ends the round that the leader has confirmed. All entries committed before it began are at or below {@code
     * index}.
     */
    public void confirmed(String context, long index) {
        if (round == null || !round.contexts.contains(context)) {
            return;
        }
        for (Waiter waiter : round.readers) {
            waiter.index = index;
            untilApplied.add(waiter);
            if (waiter.early != null) {
                impatient.add(waiter);
            }
        }
        round = null;
        applied(appliedIndex);
        releaseImpatient();
    }

    public void applied(long index) {
        appliedIndex = Math.max(appliedIndex, index);
        backlog.applied(appliedIndex);
        while (!untilApplied.isEmpty() && untilApplied.peek().index <= appliedIndex) {
            untilApplied.poll().future.complete(appliedIndex);
        }
    }

    /** Repeats the round's request, which may be lost or may have gone to a former leader. */
    public void askAnew() {
        if (round != null) {
            round.contexts.clear();
            ask(round);
        }
    }

    public void tick() {
        backlog.tick();
        releaseImpatient();
        if (round != null && ticks++ >= round.retryAfterTicks) {
            ask(round);
        }
    }

    public void expire(long nowMillis) {
        Predicate<LoopDeadline> isLate = deadline -> deadline.hasPassedAt(nowMillis);
        refuse(waiting.iterator(), isLate, whyNoAnswer);
        if (round != null) {
            refuse(round.readers.iterator(), isLate, whyNoAnswer);
            if (round.readers.isEmpty()) {
                // Later reads would wait for an answer that nobody wants.
                round = null;
            }
        }
        refuseBehind(isLate);
    }

    /** Refuses the reads that wait for this node to apply more of the log, whatever their deadlines. */
    public void refuseBehind() {
        refuseBehind(deadline -> !deadline.isNever());
    }

    private void refuseBehind(Predicate<LoopDeadline> which) {
        refuse(
                untilApplied.iterator(),
                which,
                () -> "this node has applied the log up to index " + appliedIndex + " and is still catching up ("
                        + whyNoAnswer.get() + ")");
    }

    /** Whether no client waits for an answer. Waiters without a deadline are this node's own, and don't count. */
    public boolean isIdle() {
        return Stream.of(waiting, round == null ? List.<Waiter>of() : round.readers, untilApplied)
                .flatMap(Collection::stream)
                .allMatch(waiter -> waiter.deadline.isNever());
    }

    public void stop(String reason) {
        if (round != null) {
            waiting.addAll(round.readers);
            round = null;
        }
        waiting.addAll(untilApplied);
        waiting.forEach(waiter -> waiter.future.completeExceptionally(new ReplicaException.Stopped(reason + ".")));
        waiting.clear();
        untilApplied.clear();
    }

    private void ask(Round asked) {
        String context = incarnation + "/" + ++questionCount;
        asked.contexts.add(context);
        // Each retry waits twice as long, so that a slow network is not flooded.
        asked.retryAfterTicks = firstRetryTicks << Math.min(asked.contexts.size() - 1, MAX_DOUBLINGS);
        ticks = 0;
        if (asked.readers.stream().allMatch(waiter -> waiter.mayUseLease)) {
            askWithLease.apply(context).ifPresent(answer -> confirmed(answer.context(), answer.index()));
        } else {
            askLeader.accept(context);
        }
    }

    private static void refuse(Iterator<Waiter> waiters, Predicate<LoopDeadline> which, Supplier<String> why) {
        while (waiters.hasNext()) {
            Waiter waiter = waiters.next();
            if (which.test(waiter.deadline)) {
                waiters.remove();
                waiter.future.completeExceptionally(new ReplicaException.NoLeader(
                        why.get() + ". Retry later, or read with level none, which may be stale."));
            }
        }
    }
}
