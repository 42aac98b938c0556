package io.lightraft.sql.transaction.readcommitted;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.transaction.lock.LockKey;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.lock.LockTable;
import io.lightraft.sql.transaction.outcome.Conflict;
import io.lightraft.sql.transaction.outcome.ConflictException;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.replay.RecordCheck;
import io.lightraft.sql.transaction.replay.TransactionConnection;
import io.lightraft.sql.transaction.replay.WorkLimit;
import io.lightraft.sql.transaction.rewrite.WritePlan;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import java.util.Map;

/** Replays a {@link WriteRecord} on a connection that has SQLite's write lock. */
record StepReplay(WriteRecord record, TransactionConnection connection) implements RecordCheck {

    /** Also checks that no client of another mode has changed a locked row. */
    @Override
    public void replayAll() throws SQLException, TransactionEndedException {
        record.checkSchema(connection);
        for (Map.Entry<String, Long> lost : record.rowids().lost()) {
            if (record.hashes().isNew(LockKey.ofRow(AsciiCase.lower(lost.getKey()), lost.getValue()))) {
                throw new ConflictException(Conflict.ofRowid(lost.getKey()));
            }
        }
        record.hashes().verify(connection);
        BitSet all = new BitSet();
        all.set(0, record.steps().size());
        replay(all);
    }

    void replay(BitSet positions) throws SQLException, TransactionEndedException {
        WorkLimit work = connection.limitWork(record.budget().stepsForReplay());
        try {
            for (int i = positions.nextSetBit(0); i >= 0; i = positions.nextSetBit(i + 1)) {
                check(record.steps().get(i));
            }
        } finally {
            connection.stopWhen(WorkLimit.NONE);
            record.budget().chargeReplay(work.usedSteps());
        }
    }

    private void check(Step step) throws SQLException, TransactionEndedException {
        try {
            if (step.role() instanceof Step.Write write
                    && write.plan().effects().passesOn()) {
                runAndLock(step, write.plan());
            } else {
                run(step);
            }
        } catch (TransactionLost lost) {
            throw new ConflictException(Conflict.ofAnswer(step.sql()));
        } catch (SQLException e) {
            if (SqlErrors.isPrimary(e, SqlErrors.INTERRUPT)) {
                throw new ConflictException(Conflict.ofWork(step.sql()));
            }
            throw e;
        }
    }

    /** Triggers and cascades search again, and may find rows that the first run did not. */
    private void runAndLock(Step step, WritePlan plan) throws SQLException, TransactionLost, TransactionEndedException {
        TouchedRows touched = new TouchedRows();
        connection.onRowChanged(touched);
        try {
            run(step);
        } finally {
            connection.onRowChanged(null);
        }
        LockSet locks =
                WriteLocks.find(record, plan, connection, touched, List.of()).locks();
        if (!(record.locker().acquire(locks, LockTable.IfTaken.REFUSE, step.sql()) instanceof LockTable.Granted)) {
            throw new ConflictException(Conflict.ofTriggers(step.sql()));
        }
    }

    private void run(Step step) throws SQLException, TransactionLost, ConflictException {
        connection.continueFrom(step.before());
        StatementResult result;
        if (step.role() instanceof Step.Check) {
            result = connection.read(step.recorded());
        } else {
            result = step.fails() ? connection.write(step.recorded()) : connection.redo(step.recorded());
        }
        if (!step.expected().matches(result)) {
            throw new ConflictException(Conflict.ofAnswer(step.sql()));
        }
    }
}
