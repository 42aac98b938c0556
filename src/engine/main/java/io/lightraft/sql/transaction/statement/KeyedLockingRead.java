package io.lightraft.sql.transaction.statement;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.SessionTime;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.lock.LockTable;
import io.lightraft.sql.transaction.lock.RowLocks;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.rewrite.QueryPlan;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** An attempt to lock one row by its key on a reader, which leaves the shared writer to others. It never waits. */
public record KeyedLockingRead(TransactionRecord record, Attempt.Request request) {

    /**
     * Reads the row, and then locks it.
     *
     * @param isCurrent whether nobody can have written since before the reader's snapshot
     */
    public Outcome run(TransactionConnection reader, BooleanSupplier isCurrent)
            throws SQLException, TransactionLost, TransactionEndedException {
        record.inheritRowid(reader);
        Optional<QueryPlan> planned = record.planner(reader)
                .query(request.text())
                .filter(plan -> plan.isKeyed()
                        && !plan.skipsLocked()
                        && !plan.sources().get(0).table().isVirtual());
        Optional<List<@Nullable Object>> values =
                planned.flatMap(plan -> plan.parameters().valuesOf(request.statement()));
        if (values.isEmpty() || !record.locker().hasRoomFor(1) || !isCurrent.getAsBoolean()) {
            return CommittedRead.NEEDS_WRITER;
        }
        QueryPlan plan = planned.orElseThrow();
        Statement withKeys = SessionTime.inherit(plan.query().bind(values.get()), request.statement());
        StatementResult result = CommittedRead.read(record, reader, withKeys);
        BitSet needed = record.steps().neededFor(record.analysis(request.text()).reads());
        if (!CommittedRead.isUnaffected(plan, result, record.steps(), needed)) {
            return CommittedRead.NEEDS_WRITER;
        }
        StatementResult.Rows row = (StatementResult.Rows) result;
        LockSet locks = plan.locks(row);
        boolean hasWaited = record.locker().count() > request.lockMark();
        LockTable.Answer<RowLocks.Locker> answer =
                record.locker().acquire(locks, request.ifTaken(), request.text().withLocks());
        if (!(answer instanceof LockTable.Granted)) {
            return new Outcome.Blocked(answer, new LockSet());
        } else if (!isCurrent.getAsBoolean()) { // the row's last holder may have committed since the read
            if (!hasWaited) { // the holder of the write lock may want the row
                record.locker().releaseAfter(request.lockMark());
            }
            return CommittedRead.NEEDS_WRITER;
        } else if (hasWaited) {
            record.locker().releaseAfter(request.lockMark(), locks);
        }
        LockedRows.record(record, reader, plan, row);
        return new Outcome.Done(plan.withoutKeys(row));
    }
}
