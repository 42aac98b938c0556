package io.lightraft.sql.transaction.leader;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.FeedPragma;
import io.lightraft.sql.text.LockingClause;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlText.Kind;
import io.lightraft.sql.text.SqlTexts;
import io.lightraft.sql.transaction.leader.TransactionState.Exclusive;
import io.lightraft.sql.transaction.leader.TransactionState.Optimistic;
import io.lightraft.sql.transaction.leader.TransactionState.Stale;
import io.lightraft.sql.transaction.protocol.TransactionRequest;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Locking;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Purpose;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.report.FallbackCause;
import io.lightraft.sql.transaction.report.LockReason;
import io.lightraft.sql.transaction.report.TransactionReport.LockCause;
import io.lightraft.sql.transaction.report.TransactionReport.Mode;
import io.lightraft.sql.transaction.statement.Finding;
import io.lightraft.sql.transaction.statement.Rehearsal;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides how a statement runs, and is the only place that decides to take the write lock. It is pure: what only an
 * attempt can show comes back to it as a {@link Finding} or a {@link FallbackCause}.
 */
final class ExecutionPolicy {

    private static final int REPLAYS_PER_HOLD = 4;

    sealed interface Decision {}

    /** Where a statement runs. */
    enum Run implements Decision {
        /** There is nothing to do. */
        NOWHERE,
        /** In the transaction's snapshot, or on top of its writes if it holds the write lock. */
        ON_OWN_CONNECTION,
        /** Without the transaction's writes, and so without a replay. */
        ON_COMMITTED_STATE,
        /** After a replay, unless the transaction was the last to run there. */
        ON_SHARED_WRITER,
        /** On a reader, with copies of the tables that the transaction has written. */
        ON_COPIES,
        /** On a reader, as a {@link Rehearsal}. */
        AS_QUERY,
        /** It was rehearsed, and first runs when its entry is applied. */
        ONLY_FROM_LOG
    }

    /** The transaction takes the write lock first. */
    record Escalate(LockReason reason, Optional<FallbackCause> fallback) implements Decision {

        Escalate(LockReason reason) {
            this(reason, Optional.empty());
        }

        Escalate(FallbackCause fallback) {
            this(fallback.reason(), Optional.of(fallback));
        }

        /** Whether the next write is logged as a statement, for which a connection's hooks would have to be dropped. */
        boolean isForStatement() {
            return fallback.isPresent() || reason == LockReason.SCHEMA_CHANGE;
        }

        LockCause causedBy(String statement) {
            return fallback.map(cause -> LockCause.of(cause, statement))
                    .orElseGet(() -> LockCause.of(reason, statement));
        }
    }

    /** The statement fails, and the transaction stays open. */
    record Refuse(StatementResult.Failed failure) implements Decision {}

    private ExecutionPolicy() {}

    /** Decides whether a request takes the write lock before its first statement. */
    static Optional<Decision> beforeRequest(TransactionState state, TransactionRequest request) {
        Locking locking = request.options().locking();
        // With the lock, nobody else can store the idempotency key between its lookup and the COMMIT.
        boolean needsLock = locking == Locking.WAIT
                || locking == Locking.NOWAIT
                || request.command().key() != null;
        if (request.options().purpose() == Purpose.AUTO_COMMIT) {
            return locking == Locking.AS_NEEDED
                    ? Optional.empty()
                    : Optional.of(new Escalate(reasonOfAutoCommit(request)));
        } else if (!needsLock || state instanceof Exclusive) {
            return Optional.empty();
        }
        boolean isHeavyWrite = request.options().purpose() == Purpose.HEAVY_WRITE;
        return Optional.of(escalate(state, isHeavyWrite ? LockReason.HEAVY_WRITE : LockReason.FOR_UPDATE));
    }

    /** It has several statements with FOR UPDATE in a serializable session, or has been overtaken too often. */
    private static LockReason reasonOfAutoCommit(TransactionRequest request) {
        boolean isForUpdate = request.command().statements().stream()
                .anyMatch(statement -> SqlTexts.one(statement.sql()).lock() != LockingClause.Lock.NONE);
        return isForUpdate ? LockReason.FOR_UPDATE : LockReason.HEAVY_WRITE;
    }

    /** Decides about a write whose rows could not be captured. */
    static Decision forFallback(FallbackCause cause) {
        return new Escalate(cause);
    }

    static Decision forStatement(
            TransactionState state,
            Mode mode,
            Statement statement,
            SqlText text,
            Finding finding,
            TransactionRecord record) {
        if (text.kind() == Kind.NOTHING) {
            return Run.NOWHERE;
        } else if (text.control().isBegin()) { // no other BEGIN is sent to the leader
            return state instanceof Exclusive ? Run.NOWHERE : escalate(state, LockReason.BEGIN_IMMEDIATE);
        }
        if (finding == Finding.REHEARSED && state instanceof Exclusive) {
            return Run.ONLY_FROM_LOG;
        } else if (record.isOneStatement()
                && record.recordsReads()
                && !(state instanceof Exclusive)
                && Rehearsal.isPossibleFor(text)) {
            return finding == Finding.NONE ? Run.AS_QUERY : new Escalate(LockReason.HEAVY_WRITE);
        }
        boolean readsSnapshot = record.recordsReads() && !writes(text) && !(state instanceof Optimistic);
        if (state instanceof Exclusive || readsSnapshot) {
            return Run.ON_OWN_CONNECTION;
        }
        if (record.state().replaysNeedWriteLock()) { // it has waited for a lock, or lent this one
            return forReplay(record);
        } else if (mode == Mode.DEFAULT || state instanceof Stale) {
            return escalate(state, LockReason.FIRST_WRITE);
        } else if (writes(text) && !changesOnlyRows(text)) {
            return new Escalate(LockReason.SCHEMA_CHANGE);
        } else if (record.recordsReads() && !record.budget().affords(statement)) {
            return new Escalate(LockReason.REPLAY_BUDGET); // with row locks, most statements need no replay
        }
        boolean isQuery = text.kind() == Kind.READ || (text.kind() == Kind.LOCAL_READ && record.locksRows());
        return switch (finding) {
            case NONE -> isQuery ? Run.ON_COMMITTED_STATE : Run.ON_SHARED_WRITER;
            case NEEDS_WRITER -> Run.ON_SHARED_WRITER;
            case UNRESERVABLE_ROWIDS -> new Escalate(LockReason.GENERATED_ROWIDS);
            case TOO_SLOW ->
                record.locksRows() && isPlainSelect(text) ? Run.ON_COPIES : new Escalate(LockReason.SLOW_STATEMENT);
            case NOT_COPYABLE -> new Escalate(LockReason.SLOW_STATEMENT);
            case REPLAY_TOO_LONG -> new Escalate(LockReason.REPLAY_BUDGET);

            case REHEARSED, NOT_REHEARSED -> new Escalate(LockReason.HEAVY_WRITE);
            case NO_TABLE_TO_LOCK -> new Escalate(LockReason.FOR_UPDATE);
        };
    }

    /** Decides whether a transaction with row locks has needed the write lock only for the request that ends. */
    static boolean givesLockBack(TransactionState state, TransactionRecord record, Purpose purpose) {
        if (!(state instanceof Exclusive exclusive)
                || !record.locksRows()
                || !record.state().canWait()
                || record.state().replaysNeedWriteLock()) {
            return false;
        } else if (purpose == Purpose.AUTO_COMMIT) {
            return record.loggedBytes() == 0; // otherwise its COMMIT comes next
        }
        return onlySavesReplays(exclusive)
                && (record.loggedBytes() == 0 || !record.budget().isSpent());
    }

    /**
     * Decides whether such a transaction lends the write lock to others who wait. It keeps the lock for a few replays' time,
     * so that it spends most of its time on new work.
     *
     * @param maxIdle how long it may keep the lock while idle, however long a replay takes
     */
    static boolean lendsLock(
            TransactionState state, TransactionRecord record, long nowNanos, Duration idle, Duration maxIdle) {
        if (!(state instanceof Exclusive exclusive)
                || !record.locksRows()
                || !record.state().canWait()
                || !onlySavesReplays(exclusive)) {
            return false;
        } else if (record.state().logsStatements()) { // its replay may take as long as all its work so far
            return idle.compareTo(maxIdle) >= 0;
        }
        return nowNanos - exclusive.held().sinceNanos()
                        >= REPLAYS_PER_HOLD * record.budget().replayTime().toNanos()
                || isWorthAReplay(record, idle, maxIdle);
    }

    /** Decides whether a transaction has been idle for so long that others should rather wait for a replay of it. */
    private static boolean isWorthAReplay(TransactionRecord record, Duration idle, Duration maxIdle) {
        return idle.compareTo(record.budget().replayTime()) >= 0 || idle.compareTo(maxIdle) >= 0;
    }

    private static boolean onlySavesReplays(Exclusive exclusive) {
        return switch (exclusive.held().cause().reason()) {
            case BEGIN_IMMEDIATE, FOR_UPDATE, HEAVY_WRITE -> false;
            default -> true;
        };
    }

    private static Escalate forReplay(TransactionRecord record) {
        return record.state().isMigration()
                ? new Escalate(LockReason.SCHEMA_CHANGE)
                : new Escalate(record.fallbackCause());
    }

    /** Decides whether a COMMIT takes the write lock for itself, because it would hold up or affect a group. */
    static Optional<Escalate> beforeCommit(TransactionState state, TransactionRecord record) {
        if (!(state instanceof Optimistic)) {
            return Optional.empty();
        } else if (record.state().replaysNeedWriteLock()) {
            return Optional.of(forReplay(record));
        }
        boolean isLarge = record.isTooLongForGroup() || (record.budget().isSpent() && !record.fitsAnyBase());
        return isLarge ? Optional.of(new Escalate(LockReason.REPLAY_BUDGET)) : Optional.empty();
    }

    private static Decision escalate(TransactionState state, LockReason reason) {
        return state instanceof Stale stale ? new Refuse(stale.conflict().ofSnapshot()) : new Escalate(reason);
    }

    static boolean writes(SqlText text) {
        return text.kind() == Kind.WRITE || text.kind() == Kind.TEMPORARY;
    }

    private static boolean isPlainSelect(SqlText text) {
        return text.kind() == Kind.READ
                && text.head().verb().equals("SELECT")
                && text.lock() == LockingClause.Lock.NONE;
    }

    private static boolean changesOnlyRows(SqlText text) {
        SqlHead head = text.head();
        return text.kind() == Kind.WRITE
                && ((head.countsRows() && !head.changesSchema()) || FeedPragma.of(head) == FeedPragma.CONSUMED);
    }
}
