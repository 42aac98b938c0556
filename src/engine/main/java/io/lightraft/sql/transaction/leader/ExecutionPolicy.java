package io.lightraft.sql.transaction.leader;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.FeedPragma;
import io.lightraft.sql.text.LockingClause;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlText.Kind;
import io.lightraft.sql.transaction.leader.TransactionState.Exclusive;
import io.lightraft.sql.transaction.leader.TransactionState.Optimistic;
import io.lightraft.sql.transaction.leader.TransactionState.Stale;
import io.lightraft.sql.transaction.protocol.TransactionRequest;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Locking;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Purpose;
import io.lightraft.sql.transaction.replay.Finding;
import io.lightraft.sql.transaction.replay.ReplayBudget;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.report.LockReason;
import io.lightraft.sql.transaction.report.TransactionReport.Mode;
import java.util.Optional;

/**
 * Decides how a statement runs, and is the only place that decides to take the write lock. It is pure: what only an
 * attempt can show comes back to it as a {@link Finding}.
 */
final class ExecutionPolicy {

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
        ON_SHARED_WRITER
    }

    /** The transaction takes the write lock first. */
    record Escalate(LockReason reason) implements Decision {}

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
            return locking == Locking.AS_NEEDED ? Optional.empty() : Optional.of(new Escalate(LockReason.HEAVY_WRITE));
        } else if (!needsLock || state instanceof Exclusive) {
            return Optional.empty();
        }
        boolean isHeavyWrite = request.options().purpose() == Purpose.HEAVY_WRITE;
        return Optional.of(escalate(state, isHeavyWrite ? LockReason.HEAVY_WRITE : LockReason.FOR_UPDATE));
    }

    static Decision forStatement(
            TransactionState state,
            Mode mode,
            Statement statement,
            SqlText text,
            Finding finding,
            ReplayBudget budget) {
        if (text.kind() == Kind.NOTHING) {
            return Run.NOWHERE;
        } else if (text.control().isBegin()) { // no other BEGIN is sent to the leader
            return state instanceof Exclusive ? Run.NOWHERE : escalate(state, LockReason.BEGIN_IMMEDIATE);
        } else if (mode == Mode.READ_COMMITTED) {
            return withRowLocks(state, statement, text, finding, budget);
        }
        return serializable(state, mode, statement, text, finding, budget);
    }

    private static Decision serializable(
            TransactionState state,
            Mode mode,
            Statement statement,
            SqlText text,
            Finding finding,
            ReplayBudget budget) {
        boolean needsWriter = writes(text) || state instanceof Optimistic;
        if (state instanceof Exclusive || !needsWriter) {
            return Run.ON_OWN_CONNECTION;
        } else if (mode == Mode.DEFAULT || isStale(state)) {
            return escalate(state, LockReason.FIRST_WRITE);
        }
        return withoutLock(statement, text, finding, budget);
    }

    private static Decision withoutLock(Statement statement, SqlText text, Finding finding, ReplayBudget budget) {
        if (writes(text) && !changesOnlyRows(text)) {
            return new Escalate(LockReason.SCHEMA_CHANGE);
        } else if (!budget.affords(statement)) {
            return new Escalate(LockReason.REPLAY_BUDGET);
        }
        return finding == Finding.NONE && text.kind() == Kind.READ ? Run.ON_COMMITTED_STATE : after(finding);
    }

    private static Decision after(Finding finding) {
        return switch (finding) {
            case NONE, INPUTS_CHANGED, NEEDS_WRITER -> Run.ON_SHARED_WRITER;
            case UNRESERVABLE_ROWIDS -> new Escalate(LockReason.GENERATED_ROWIDS);
            case TOO_SLOW -> new Escalate(LockReason.SLOW_STATEMENT);
            case UNREPEATABLE_WRITE -> new Escalate(LockReason.UNREPEATABLE_WRITE);
            case WRITTEN_BY_TRIGGERS -> new Escalate(LockReason.WRITTEN_BY_TRIGGERS);
            case TOO_MANY_ROWS -> new Escalate(LockReason.TOO_MANY_ROWS);
            case NO_TABLE_TO_LOCK -> new Escalate(LockReason.FOR_UPDATE);
        };
    }

    private static Decision withRowLocks(
            TransactionState state, Statement statement, SqlText text, Finding finding, ReplayBudget budget) {
        boolean isPlainRead =
                (text.kind() == Kind.READ || text.kind() == Kind.LOCAL_READ) && text.lock() == LockingClause.Lock.NONE;
        if (state instanceof Exclusive) {
            return Run.ON_OWN_CONNECTION;
        } else if (isPlainRead && finding == Finding.NONE) {
            return Run.ON_COMMITTED_STATE;
        }
        return withoutLock(statement, text, finding, budget);
    }

    /** Decides whether a READ COMMITTED transaction has needed the write lock only for the request that ends. */
    static boolean givesLockBack(TransactionState state, TransactionRecord record) {
        if (!(state instanceof Exclusive exclusive) || !record.isReplayable()) {
            return false;
        }
        return switch (exclusive.held().cause().reason()) {
            case BEGIN_IMMEDIATE, FOR_UPDATE -> false;
            case HEAVY_WRITE, REPLAY_BUDGET -> record.loggedBytes() == 0;
            default -> true;
        };
    }

    /** Decides the same when its client renews a lease: one more replay delays others less than an idle holder does. */
    static boolean givesLockBackWhenIdle(TransactionState state, TransactionRecord record) {
        return state instanceof Exclusive exclusive
                && exclusive.held().cause().reason() == LockReason.REPLAY_BUDGET
                && record.isReplayable();
    }

    /** Decides whether a COMMIT takes the write lock for itself, because its replay would hold up a group. */
    static Optional<LockReason> beforeCommit(TransactionState state, ReplayBudget budget) {
        return state instanceof Optimistic && budget.isSpent()
                ? Optional.of(LockReason.REPLAY_BUDGET)
                : Optional.empty();
    }

    private static Decision escalate(TransactionState state, LockReason reason) {
        return state instanceof Stale stale ? new Refuse(stale.conflict().ofSnapshot()) : new Escalate(reason);
    }

    private static boolean isStale(TransactionState state) {
        return state instanceof Stale;
    }

    static boolean writes(SqlText text) {
        return text.kind() == Kind.WRITE || text.kind() == Kind.TEMPORARY;
    }

    private static boolean changesOnlyRows(SqlText text) {
        SqlHead head = text.head();
        return text.kind() == Kind.WRITE
                && ((head.countsRows() && !head.changesSchema()) || FeedPragma.of(head) == FeedPragma.CONSUMED);
    }
}
