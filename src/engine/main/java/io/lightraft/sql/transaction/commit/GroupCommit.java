package io.lightraft.sql.transaction.commit;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.Replicator;
import io.lightraft.node.api.WriteLock;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.connection.SharedWriter;
import io.lightraft.sql.transaction.outcome.EndReason;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.protocol.RequestDeadline;
import io.lightraft.sql.transaction.protocol.TransactionTime;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.report.TransactionStats;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits concurrent transactions in groups. It takes the write lock, which waits until all earlier entries are applied.
 * The {@link SharedWriter} then checks the waiting transactions ({@link GroupCheck}), and those that pass are appended
 * together. A write set needs no such check, as the nodes make it. Later arrivals form the next group.
 *
 * <p>A group that needs no check doesn't wait until the one before it is applied, if that needed none either. So its
 * COMMITs take one round trip and one fsync, as long as {@link Pacing} finds that the node can afford that many rounds. Thread-safe.
 */
public final class GroupCommit {

    private static final Logger log = LoggerFactory.getLogger(GroupCommit.class);

    /** What a group needs of a transaction. Both methods that can throw do so if it has been rolled back meanwhile. */
    public interface Candidate {
        /** The only term in which it may be committed. */
        long term();

        TransactionRecord record() throws TransactionEndedException;

        /** Claims it for the log. From then on it can't be rolled back. */
        void handOver() throws TransactionEndedException;
    }

    /**
     * A transaction that wants to commit.
     *
     * @param outcome completed with the results of its entry, or with a conflict as its only result. It fails with a
     *     {@link TransactionEndedException}, or
     *     as {@link WriteLock#append} does
     * @param sinceNanos when its COMMIT arrived
     * @param ranNanos how long it had been open by then
     */
    public record Member(
            Candidate transaction,
            IdempotencyKey key,

            RequestDeadline deadline,
            CompletableFuture<List<StatementResult>> outcome,
            long sinceNanos,
            long ranNanos) {}

    /** A majority has stored entries that this node appended at that time, as the leader of that term. */
    private record Confirmation(long term, long nanos) {}

    /** A group that is in the log, but not applied yet. */
    private record InFlight(WriteLock<List<StatementResult>> lock, int members, long appendedNanos) {}

    /**
     * How a group gets the write lock.
     *
     * @param behind the lock of the last group in flight, if this one can follow it directly
     * @param deadline until when it waits for the lock otherwise
     */
    private record Start(Optional<WriteLock<List<StatementResult>>> behind, RequestDeadline deadline) {}

    private static final long MAX_CONFIRMATION_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Replicator<List<StatementResult>> replicator;
    private final SharedWriter writer;
    private final Supplier<GroupCheck> checks;
    private final TransactionStats stats;
    private final Deque<Member> waiting = new ArrayDeque<>();
    /** Whether the write lock is requested, or a group is being checked. */
    private boolean active;

    /** The groups without a check at the end of the log, oldest first. */
    private final Deque<InFlight> inFlight = new ArrayDeque<>();

    private final Pacing pacing;
    private final TransactionTime time;
    private volatile Confirmation confirmed = new Confirmation(0, 0);

    public GroupCommit(
            Replicator<List<StatementResult>> replicator,
            SharedWriter writer,
            Supplier<GroupCheck> checks,
            TransactionStats stats,
            Pacing pacing,
            TransactionTime time) {
        this.time = time;
        this.pacing = pacing;
        this.replicator = replicator;
        this.writer = writer;
        this.checks = checks;
        this.stats = stats;
    }

    /** Queues a COMMIT. If its group can begin at once, this thread checks it, which saves waking another. */
    public void add(Member member) {
        synchronized (this) {
            waiting.add(member);
        }
        requestLock(writer::runHereOrFirst);
    }

    /** Called when a transaction begins to wait for a row, so that the next group no longer waits for it. */
    public void reconsiderDelay() {
        requestLock();
    }

    /** Whether a group has shown just now that this node leads in that term. */
    public boolean wasJustConfirmed(long term) {
        Confirmation last = confirmed;
        return last.term == term && time.nanoTime() - last.nanos < MAX_CONFIRMATION_NANOS;
    }

    /** Whether a group has shown that this node still led in that term after that time. */
    public boolean wasConfirmedAfter(long term, long nanos) {
        Confirmation last = confirmed;
        return last.term == term && last.nanos - nanos > 0;
    }

    /** Takes a member out of the queue. Returns false if it is too late: its outcome will be completed. */
    public synchronized boolean withdraw(Candidate transaction) {
        return waiting.removeIf(member -> member.transaction == transaction);
    }

    private void requestLock() {
        requestLock(writer::runFirst);
    }

    /** @param ifFree runs the check if the lock is granted at once. A later grant comes on the raft loop, which runs no SQL */
    private void requestLock(Executor ifFree) {
        Optional<Start> start = startGroup();
        if (start.isEmpty()) {
            return;
        } else if (start.get().behind.isPresent()) {
            start.get().behind.get().lockNext().thenAccept(this::commitBehind);
            return;
        }
        CompletableFuture<WriteLock<List<StatementResult>>> granted =
                replicator.lockWrites(start.get().deadline.remaining());
        Executor checker = granted.isDone() ? ifFree : writer::runFirst;
        granted.whenComplete((lock, failure) -> {
            if (failure == null) {
                commit(lock, checker);
            } else {
                refused(failure instanceof CompletionException ? failure.getCause() : failure);
            }
        });
    }

    private synchronized boolean noneNeedsCheck(long term) {
        return waiting.stream().allMatch(member -> needsNoCheck(member.transaction, term));
    }

    private static boolean needsNoCheck(Candidate transaction, long term) {
        try {
            return transaction.term() == term && transaction.record().fitsAnyBase();
        } catch (TransactionEndedException e) {
            return true; // its outcome reports that
        }
    }

    private void commitBehind(Optional<WriteLock<List<StatementResult>>> granted) {
        Optional<Deque<Member>> covered = granted.flatMap(lock -> takeIfNoneNeedsCheck(lock.term()));
        if (covered.isPresent()) {
            commit(granted.orElseThrow(), covered.get(), checks.get()::passWithoutReplay);
            return;
        }
        granted.ifPresent(WriteLock::release);
        synchronized (this) {
            inFlight.clear();
            active = false;
        }
        requestLock();
    }

    /** Empty if no group begins now. */
    private synchronized Optional<Start> startGroup() {
        Member oldest = waiting.peekFirst();
        if (active || oldest == null) {
            return Optional.empty();
        }
        int members = 0;
        for (InFlight group : inFlight) {
            members += group.members;
        }
        if (!pacing.isDue(
                waiting.size(), members, oldest.sinceNanos, time.nanoTime(), oldest.ranNanos, this::requestLock)) {
            return Optional.empty();
        }
        active = true;
        return Optional.of(new Start(
                Optional.ofNullable(inFlight.peekLast())
                        .map(InFlight::lock)
                        .filter(lock -> !mayBeStuck() && noneNeedsCheck(lock.term())),
                waiting.getLast().deadline));
    }

    /** A COMMIT behind entries that never commit has an unknown outcome. One that still waits can be rolled back. */
    private synchronized boolean mayBeStuck() {
        return pacing.isOverdue(time.nanoTime() - inFlight.getFirst().appendedNanos);
    }

    private void refused(@Nullable Throwable failure) {
        boolean timedOut = failure instanceof ReplicaException.Busy; // those with time left ask again
        List<Member> failed;
        synchronized (this) {
            active = false;
            failed = waiting.stream()
                    .filter(member -> !timedOut || member.deadline.hasPassed())
                    .toList();
            failed.forEach(member -> withdraw(member.transaction));
        }
        failed.forEach(member -> member.outcome.completeExceptionally(failure));
        requestLock();
    }

    private void commit(WriteLock<List<StatementResult>> lock, Executor checker) {
        takeIfNoneNeedsCheck(lock.term())
                .ifPresentOrElse(
                        covered -> commit(lock, covered, checks.get()::passWithoutReplay),
                        () -> checker.execute(() -> commit(lock, takeWaiting(), all -> replay(all, lock.term()))));
    }

    private synchronized Optional<Deque<Member>> takeIfNoneNeedsCheck(long term) {
        return noneNeedsCheck(term) ? Optional.of(takeWaiting()) : Optional.empty();
    }

    private synchronized Deque<Member> takeWaiting() {
        Deque<Member> taken = new ArrayDeque<>(waiting);
        waiting.clear();
        return taken;
    }

    /** Runs with the writer's turn. */
    private List<GroupCheck.Passed> replay(Deque<Member> candidates, long term) {
        List<GroupCheck.Passed> group = checks.get().check(candidates, term);
        writer.leave(); // the apply worker needs the file next
        return group;
    }

    /** @param check removes the group's members from the candidates */
    private void commit(
            WriteLock<List<StatementResult>> lock,
            Deque<Member> candidates,
            Function<Deque<Member>, List<GroupCheck.Passed>> check) {
        List<Member> all = List.copyOf(candidates);
        boolean appended = false;
        try {
            List<GroupCheck.Passed> group = check.apply(candidates);
            if (!group.isEmpty()) {
                appended = true;
                append(lock, group);
            }
        } catch (RuntimeException | Error e) {
            log.error("A group of transactions could not be committed", e);
            Exception failure = appended
                    ? new ReplicaException.OutcomeUnknown("the leader failed (" + e + ")")
                    : EndReason.INTERNAL_ERROR.exception(e);
            all.forEach(member -> member.outcome.completeExceptionally(failure));
            candidates.clear();
            appended = false;
        } finally {
            if (!appended) {
                lock.release();
            }
            synchronized (this) {
                active = false;
                candidates.descendingIterator().forEachRemaining(waiting::addFirst);
            }
            requestLock();
        }
    }

    private synchronized void noteAppending(WriteLock<List<StatementResult>> lock, List<GroupCheck.Passed> group) {
        if (Command.Transaction.fitsAnyState(group.get(0).base())) {
            inFlight.add(new InFlight(lock, group.size(), time.nanoTime()));
        } else {
            inFlight.clear();
        }
    }

    private void noteLanded(WriteLock<List<StatementResult>> lock) {
        synchronized (this) {
            inFlight.removeIf(group -> group.lock == lock);
        }
        requestLock();
    }

    private synchronized void noteApplied(Confirmation appended, int members) {
        confirmed = appended;
        pacing.completed(members, time.nanoTime() - appended.nanos);
    }

    /** Each checked member is based on the one before it, so one that is not applied as checked takes the later ones with it. */
    private void append(WriteLock<List<StatementResult>> lock, List<GroupCheck.Passed> group) {
        List<LongFunction<byte[]>> commands = new ArrayList<>();
        for (GroupCheck.Passed passed : group) {
            boolean keepsBase = commands.isEmpty() || Command.Transaction.fitsAnyState(passed.base());
            commands.add(previous -> passed.command(keepsBase ? passed.base() : previous));
        }
        stats.committedGroup(group.size());
        long appendedNanos = time.nanoTime();
        noteAppending(lock, group);
        List<CompletableFuture<List<StatementResult>>> results = lock.appendAll(commands);
        for (int i = 0; i < group.size(); i++) {
            CompletableFuture<List<StatementResult>> outcome = group.get(i).member().outcome;
            boolean isFirst = i == 0;
            boolean isLast = i == group.size() - 1;
            results.get(i).whenComplete((applied, failure) -> {
                if (failure == null) {
                    if (isFirst) { // before the outcome wakes those who wait for its rows
                        noteApplied(new Confirmation(lock.term(), appendedNanos), group.size());
                    }
                    outcome.complete(applied);
                } else {
                    lock.release();
                    outcome.completeExceptionally(failure);
                }
                if (isLast) {
                    noteLanded(lock);
                }
            });
        }
    }
}
