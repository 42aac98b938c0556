package io.lightraft.sql.transaction;

import io.lightraft.common.NodeId;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.WrittenSql;
import io.lightraft.sql.transaction.leader.LeaderServices;
import io.lightraft.sql.transaction.leader.LeaderTransaction;
import io.lightraft.sql.transaction.leader.RequestRunner;
import io.lightraft.sql.transaction.leader.TransactionCommit;
import io.lightraft.sql.transaction.leader.TransactionState;
import io.lightraft.sql.transaction.leader.TransactionState.Ended;
import io.lightraft.sql.transaction.outcome.EndReason;
import io.lightraft.sql.transaction.protocol.RequestDeadline;
import io.lightraft.sql.transaction.protocol.TransactionReply;
import io.lightraft.sql.transaction.protocol.TransactionReply.Status;
import io.lightraft.sql.transaction.protocol.TransactionRequest;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Purpose;
import io.lightraft.sql.transaction.protocol.TransactionRequest.RowLocking;
import io.lightraft.sql.transaction.report.HeldLock;
import io.lightraft.sql.transaction.report.TransactionReport.State;
import io.lightraft.sql.transaction.report.TransactionReport.Transaction;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Serves a transaction to a session on any node: runs its requests in order, each once. A request holds
 * this object's monitor; the volatile fields are for {@link TransactionServer}, which watches all transactions.
 */
final class ServedTransaction {

    /** A statement that has run no longer than this since it waited for others has done its leader no harm. */
    private static final Duration HARMLESS_WORK = Duration.ofSeconds(1);

    private static final Set<EndReason> LOST_LEADER = Set.of(EndReason.LEADER_CHANGED, EndReason.LEADER_STOPPING);

    /** The id of the session's node. */
    final NodeId origin;

    final LeaderTransaction transaction;
    final long startNanos;
    final Purpose purpose;

    /** Whether it only holds tables for a write that runs outside of it, and so has nothing to lose. */
    final boolean onlyLocksTables;

    private final LeaderServices leader;
    private final RequestRunner runner;
    private final RowLocking rowLocking;
    private long sequence;
    /** The last reply, for a repeated request. Hundreds of transactions may each have had megabytes of rows. */
    private SoftReference<@Nullable TransactionReply> lastReply = new SoftReference<>(null);

    /** Null while no COMMIT has been started, or one has been sent back to wait for a row. */
    private @Nullable TransactionCommit commit;

    /** The request that is being answered. */
    private volatile @Nullable TransactionRequest running;

    private volatile String firstStatement = "";
    private volatile long usedNanos;

    /** Like {@link #usedNanos}, but without the renewals of a lease, which the client's program knows nothing of. */
    private volatile long workedNanos;

    /** Like {@link #usedNanos}, but with all renewals: the lease must still hold when the write lock is given up. */
    private volatile long renewedNanos;

    ServedTransaction(
            NodeId origin, LeaderTransaction transaction, TransactionRequest.Options first, LeaderServices leader) {
        rowLocking = first.rowLocking();
        purpose = first.purpose();
        onlyLocksTables = first.locking() == TransactionRequest.Locking.TABLES;
        this.origin = origin;
        this.transaction = transaction;
        this.leader = leader;
        runner = new RequestRunner(transaction, leader);
        startNanos = leader.time().nanoTime();
        usedNanos = startNanos;
        workedNanos = startNanos;
        renewedNanos = startNanos;
    }

    /** Answers a request. A repeated request is not run again, but gets the same reply. */
    TransactionReply answer(TransactionRequest request) {
        TransactionRequest current = running;
        if (current != null
                && current.kind() == TransactionRequest.Kind.COMMIT
                && current.sequence() == request.sequence()) {
            // Preparing a large COMMIT can take minutes, and the session's node must hear that it is still running.
            return TransactionReply.of(Status.UNKNOWN, "it is still being committed")
                    .whileCommitting();
        }
        return answerInTurn(request);
    }

    private synchronized TransactionReply answerInTurn(TransactionRequest request) {
        noteUse(request); // asking again for the outcome of a COMMIT counts as use, too
        boolean repeatsCommit = request.sequence() == sequence && commit != null;
        if (request.sequence() == sequence + 1 || repeatsCommit) {
            running = request;
            try {
                TransactionReply reply =
                        request.kind() == TransactionRequest.Kind.COMMIT ? commit(request) : run(request);
                lastReply = new SoftReference<>(reply);
                sequence = request.sequence();
                return reply;
            } finally {
                noteUse(request);
                running = null;
            }
        }
        if (request.sequence() != sequence) {
            // A duplicate that the network delayed must not run after its successors. Nobody waits for its reply.
            return TransactionReply.of(Status.GONE, "its requests arrived out of order");
        }
        TransactionReply reply = lastReply.get();
        if (reply != null) {
            return reply;
        }
        transaction.rollBack(EndReason.REPLY_LOST.ending());
        return replyAfterEnd();
    }

    /** A lease doesn't extend to the write lock, for which everybody waits. */
    private void noteUse(TransactionRequest request) {
        long now = leader.time().nanoTime();
        if (!isRenewal(request)) {
            workedNanos = now;
        }
        if (!isRenewal(request) || transaction.state().writeLock().isEmpty()) {
            usedNanos = now;
        }
        renewedNanos = now;
    }

    private static boolean isRenewal(TransactionRequest request) {
        return request.options().locking() == TransactionRequest.Locking.RENEW;
    }

    /** See {@link RequestRunner#yieldIfIdle}. */
    void yieldIfIdle(Duration maxTableTime) {
        runner.yieldIfIdle(maxTableTime);
    }

    /** Whether a lease limits how long it may be idle. */
    boolean isLeased() {
        return rowLocking == RowLocking.LEASED
                && transaction.state().writeLock().isEmpty()
                && transaction.locker().count() > 0;
    }

    private TransactionReply run(TransactionRequest request) {
        if (firstStatement.isEmpty()) {
            firstStatement = firstBesidesBegin(request.command().statements());
        }
        return runner.run(request);
    }

    /** Picks the statement that operators see. No other statement starts with these letters, so none is parsed. */
    private static String firstBesidesBegin(List<Statement> statements) {
        for (Statement statement : statements) {
            String sql = statement.sql();
            if (!sql.regionMatches(true, 0, "BEGIN", 0, "BEGIN".length()) && !WrittenSql.isDriversOwn(sql)) {
                return LeaderServices.startOf(sql);
            }
        }
        return "";
    }

    /** Starts the COMMIT and waits for it, up to the request's timeout. A repeated request waits for the same one. */
    private TransactionReply commit(TransactionRequest request) {
        RequestDeadline deadline = RequestDeadline.in(request.timeout(), leader.time());
        if (commit == null) {
            Optional<TransactionReply> refusal = runner.prepareCommit(deadline);
            if (refusal.isPresent()) {
                return refusal.get();
            }
            commit = new TransactionCommit(transaction, leader, request);
            commit.start(deadline, request.work(), usedNanos - startNanos);
        }
        return commit.await(deadline);
    }

    /** Returns the reply to a request that has none of its own, once the transaction has ended. */
    TransactionReply replyAfterEnd() {
        return TransactionReply.ofRollback(transaction.ending(), List.of(), transaction.term());
    }

    /** Whether a request is running, and may be what its leader has stepped down for. */
    boolean mayBeStuck() {
        return running != null && !transaction.hasWaitedForOthersWithin(HARMLESS_WORK);
    }

    /** Rolls it back if this node has stopped leading while its statement waited for others, and returns whether it has. */
    boolean endIfDeposedWhileWaiting() {
        if (!transaction.hasWaitedForOthersWithin(HARMLESS_WORK)) {
            return false;
        }
        long term = transaction.term();
        if (term != TransactionState.NO_TERM
                && !leader.replicator().leadership().leadsIn(term)) {
            transaction.rollBack(EndReason.LEADER_CHANGED.ending());
        }
        return transaction.state() instanceof Ended ended
                && LOST_LEADER.contains(ended.ending().reason());
    }

    boolean hasEnded() {
        return transaction.state() instanceof Ended;
    }

    /** Whether the transaction has ended, and no request of it is under way. */
    boolean isSettled() {
        return hasEnded() && running == null;
    }

    /** Returns the request that is being answered. */
    Optional<TransactionRequest> request() {
        return Optional.ofNullable(running);
    }

    /** When its last request came or was answered. */
    long usedNanos() {
        return usedNanos;
    }

    /** Whether it is open, and has had no request since that time. */
    boolean isIdleSince(long nanos) {
        return running == null && usedNanos - nanos < 0 && !hasEnded();
    }

    State activity() {
        if (transaction.state().isCommitting()) {
            return State.COMMITTING;
        } else if (running == null) {
            return State.IDLE;
        }
        return transaction.currentWait().isPresent() ? State.WAITING : State.RUNNING;
    }

    /** The time since a request came, was answered, or stopped waiting for others. Read it after {@link #activity}. */
    long millisSinceProgress(long nowNanos) {

        return TimeUnit.NANOSECONDS.toMillis(Math.min(nowNanos - usedNanos, nowNanos - transaction.waitEndNanos()));
    }

    long millisSinceRenewal(long nowNanos) {
        return TimeUnit.NANOSECONDS.toMillis(nowNanos - renewedNanos);
    }

    /** Describes the transaction for operators. */
    Transaction describe(WaitGraph waits) {
        State activity = request().filter(ServedTransaction::isRenewal).isPresent() ? State.IDLE : activity();
        Optional<HeldLock> held =
                transaction.state().writeLock().filter(one -> !one.lock().isOver());
        long idleSinceNanos = workedNanos;
        long now = leader.time().nanoTime();
        return new Transaction(
                transaction.id(),
                transaction.client(),
                origin.index(),
                transaction.mode(),
                activity,
                leader.shapeOf(firstStatement),
                TimeUnit.NANOSECONDS.toMillis(now - startNanos),
                activity == State.IDLE ? TimeUnit.NANOSECONDS.toMillis(now - idleSinceNanos) : 0,
                held.map(one -> one.heldMillis(now)).orElse(null),
                held.map(HeldLock::cause).orElse(null),
                transaction.statement(),
                waits.waitOf(this, now).orElse(null),
                transaction.locker().count(),
                leader.shapeOf(transaction.locker().statement()));
    }
}
