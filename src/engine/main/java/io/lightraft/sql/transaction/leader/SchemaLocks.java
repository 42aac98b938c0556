package io.lightraft.sql.transaction.leader;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlTexts;
import io.lightraft.sql.transaction.leader.TransactionState.Exclusive;
import io.lightraft.sql.transaction.lock.LockKey;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.lock.LockTable;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.protocol.RequestDeadline;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.rewrite.RedefinedTables;
import io.lightraft.sql.transaction.rewrite.StatementPlanner;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Makes a change of the schema wait for the transactions that have locks in its tables. They need the write lock in order
 * to commit, so the waiter gives that up, and is replayed afterwards. To keep that replay the same, it also locks the
 * tables of all its later writes.
 *
 * <p>Other modes than READ COMMITTED never fail because of row locks. They wait only while that is safe, and then go ahead.
 */
record SchemaLocks(LeaderTransaction transaction, LeaderServices leader, LockWaits waits) {

    /** Held by a serializable transaction that has given up the write lock, to keep its place before any BEGIN IMMEDIATE. */
    private static final LockKey WRITE_LOCK = LockKey.ofTable(SqlText.RESERVED_PREFIX + "_migration");

    /** Whether a statement has to {@link #take} locks before it runs. */
    boolean areDueFor(SqlText text) throws TransactionEndedException {
        TransactionRecord record = transaction.record();
        if (!record.state().canWait()) {
            return false;
        } else if (text.control().isBegin()) {
            return record.recordsReads()
                    && transaction.state() instanceof Exclusive
                    && transaction.locker().isTaken(WRITE_LOCK, LockMode.USE);
        }
        return RedefinedTables.mayHaveAny(text)
                || (record.state().isMigration() && text.head().countsRows());
    }

    /** Returns the failure of the statement if it can't have its locks. */
    Optional<Failed> take(SqlText text, RequestDeadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        if (text.control().isBegin()) {
            int mark = transaction.locker().count();
            awaitBriefly(new LockSet().add(WRITE_LOCK, LockMode.USE), text.sql(), deadline);
            transaction.locker().releaseAfter(mark);
            return Optional.empty();
        }
        Set<String> tables = text.head().countsRows()
                ? StatementPlanner.tablesNamedIn(text.sql(), catalog())
                : RedefinedTables.of(text, catalog());
        return take(tables, text.sql(), deadline);
    }

    /** Takes the locks of statements that run outside of this transaction. */
    Optional<Failed> takeFor(List<Statement> statements, RequestDeadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        Set<String> tables = new TreeSet<>();
        statements.forEach(statement -> tables.addAll(RedefinedTables.of(SqlTexts.one(statement.sql()), catalog())));
        return tables.isEmpty()
                ? Optional.empty()
                : take(tables, statements.get(0).sql(), deadline);
    }

    private Optional<Failed> take(Set<String> tables, String sql, RequestDeadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        LockSet locks = LockSet.ofTables(tables, LockMode.DEFINE);
        if (transaction.record().locksRows()) {
            return waits.acquire(locks, LockTable.IfTaken.WAIT, sql, deadline);
        }
        if (!tryAcquire(locks, sql) && tryAcquire(locksOfReplay(), sql)) {
            awaitBriefly(locks, sql, deadline);
        }
        return Optional.empty();
    }

    /** Returns the locks that keep the answers of a serializable transaction the same while it waits. */
    private LockSet locksOfReplay() throws TransactionEndedException {
        Set<String> tables = new TreeSet<>();
        transaction.record().texts().forEach(sql -> tables.addAll(StatementPlanner.tablesNamedIn(sql, catalog())));
        LockSet locks = LockSet.ofTables(tables, LockMode.SHARE);
        return transaction.state() instanceof Exclusive ? locks.add(WRITE_LOCK, LockMode.DEFINE) : locks;
    }

    private boolean tryAcquire(LockSet locks, String sql) {
        return transaction.locker().acquire(locks, LockTable.IfTaken.REFUSE, sql) instanceof LockTable.Granted;
    }

    /** Leaves half of the time to the statement, and to those who queue up behind it. */
    private void awaitBriefly(LockSet locks, String sql, RequestDeadline deadline)
            throws SQLException, TransactionLost, TransactionEndedException {
        RequestDeadline half = RequestDeadline.in(deadline.remaining().dividedBy(2), leader.time());
        waits.acquireIfPossible(locks, sql, half);
    }

    /** The committed schema is enough, as the transaction has locked whatever it has changed. */
    private SchemaCatalog catalog() {
        return leader.machine().analyzer().schema().catalog();
    }
}
