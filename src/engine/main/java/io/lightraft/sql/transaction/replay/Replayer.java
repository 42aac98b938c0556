package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.Counts;
import io.lightraft.sql.table.RunningHash;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.connection.WorkLimit;
import io.lightraft.sql.transaction.outcome.Conflict;
import io.lightraft.sql.transaction.outcome.ConflictException;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.replay.TransactionRecord.Read;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Replays a record on a connection that has SQLite's write lock, and leaves its writes there. If every recorded answer
 * comes out the same, the transaction is equivalent to one that ran entirely there. After a {@link ConflictException} the
 * caller must roll back, and SQLite may have done so already.
 */
public final class Replayer {

    /** A statement of a replay. */
    private interface Run {
        StatementResult run() throws SQLException, TransactionLost, TransactionEndedException;
    }

    private final TransactionRecord record;
    private final TransactionConnection connection;

    /** Whether old rows are compared. */
    private boolean checksRows = true;

    /** The first read that was neither checked nor skipped yet. */
    private int nextRead;

    public Replayer(TransactionRecord record, TransactionConnection connection) {
        this.record = record;
        this.connection = connection;
    }

    /** Runs and checks everything. The connection may have other transactions' writes. */
    public void replayAll() throws SQLException, TransactionEndedException {
        record.addLockedRows(); // so that they are compared too
        if (record.canMoveToNewSchema(connection)) {
            replayOrConflict(read -> true);
            record.moveToNewSchema(connection);
        } else {
            checkObstacles();
            replayOrConflict(read -> true);
        }
        record.markValidAt(OptionalLong.empty());
    }

    /** Like {@link #replayAll}, on a connection that has only the committed state. It skips the reads that can't have changed. */
    public void replayOnCommitted() throws SQLException, TransactionEndedException {
        if (record.fitsGeneration(connection)) {
            checkObstacles();
            boolean wasValid = record.isValidAt(connection.lastSqlIndex());
            replayOrConflict(read -> !wasValid && !record.areUnchanged(read.inputs()));
        } else {
            replayAll();
        }
        record.markValidAt(OptionalLong.of(connection.lastSqlIndex()));
    }

    /**
     * Runs some writes, without the reads and the inert steps. The caller has checked {@link #checkObstacles}, and limits the work.
     *
     * @throws SQLException with SQLITE_INTERRUPT if that limit is exceeded
     */
    public void replay(BitSet positions) throws SQLException, TransactionEndedException {
        checksRows = false;
        WorkLimit work = connection.measureWork();
        try {
            for (int i = positions.nextSetBit(0); i >= 0; i = positions.nextSetBit(i + 1)) {
                Step step = record.steps().get(i);
                if (step.footprint().kind != Footprint.Kind.INERT) {
                    replay(step, read -> false);
                }
            }
        } finally {
            record.budget().chargeReplay(work.usedSteps());
        }
    }

    /** Whether nothing was committed since all answers were last seen together. */
    public boolean isCurrent() throws SQLException {
        return record.isValidAt(connection.lastSqlIndex()) && obstacle().isEmpty();
    }

    /** Throws the conflict that is certain without a replay, if there is one. */
    public void checkObstacles() throws SQLException, ConflictException {
        Optional<Conflict> obstacle = obstacle();
        if (obstacle.isPresent()) {
            throw new ConflictException(obstacle.get());
        }
    }

    private Optional<Conflict> obstacle() {
        if (!record.state().canWait()) {
            return Optional.of(Conflict.TOO_MUCH_READ);
        } else if (!record.fitsGeneration(connection)) {
            return Optional.of(Conflict.SCHEMA);
        }
        return Optional.ofNullable(record.rowids().lostIn())
                .map(Conflict::ofRowid)
                .or(() -> record.overtakenIn().map(Conflict::ofTable));
    }

    private void replayOrConflict(Predicate<Read> isNeeded) throws SQLException, TransactionEndedException {
        record.updateClock();
        WorkLimit work = connection.limitWork(record.budget().limitOfReplay(record.locksRows()));
        int position = 0;
        try {
            for (; position < record.steps().size(); position++) {
                replay(record.steps().get(position), isNeeded);
            }
            checkReadsUpTo(record.log().end().statements(), isNeeded);
        } catch (SQLException e) {
            if (SqlErrors.isPrimary(e, SqlErrors.INTERRUPT)) {
                throw new ConflictException(Conflict.ofWork(runningAt(position)));
            }
            throw e;
        } finally {
            connection.stopWhen(WorkLimit.NONE);
            record.budget().chargeReplay(work.usedSteps());
        }
    }

    /** Returns the statement that a replay was running at a step. */
    private String runningAt(int position) {
        Optional<Step> step =
                position < record.steps().size() ? Optional.of(record.steps().get(position)) : Optional.empty();
        int logged = step.map(Step::start).orElse(record.log().end()).statements();
        if (nextRead < record.reads().size() && record.reads().get(nextRead).position() <= logged) {
            return record.reads().get(nextRead).text().sql();
        }
        return step.orElse(null) instanceof Step.Single write ? write.text().sql() : "";
    }

    private void replay(Step step, Predicate<Read> isNeeded) throws SQLException, TransactionEndedException {
        switch (step) {
            case Step.Single write -> {
                checkReadsUpTo(write.start().statements(), isNeeded);
                if (write.text().head().changesSchema()) {
                    record.willChangeSchema(connection);
                }
                connection.continueFrom(write.start().counts());
                expect(write.expected(), write.text(), () -> runWrite(write.recorded(), /* mayFail= */ write.fails()));
            }
            case Step.Merged writes -> run(writes, isNeeded);
        }
    }

    private void checkReadsUpTo(int position, Predicate<Read> isNeeded) throws SQLException, TransactionEndedException {
        List<Read> reads = record.reads();
        for (; nextRead < reads.size() && reads.get(nextRead).position() <= position; nextRead++) {
            Read read = reads.get(nextRead);
            if (isNeeded.test(read)) {
                connection.continueFrom(read.counts());
                expect(read.expected(), read.text(), () -> connection.read(read.recorded()));
            }
        }
    }

    private void expect(ExpectedResult expected, SqlText text, Run statement)
            throws SQLException, TransactionEndedException {
        long startNanos = System.nanoTime();
        try {
            if (!expected.matches(statement.run())) {
                throw new ConflictException(Conflict.ofAnswer(text.sql()));
            }
        } catch (TransactionLost lost) {
            throw new ConflictException(Conflict.ofAnswer(text.sql()));
        } finally {
            record.replayed(text, System.nanoTime() - startNanos);
        }
    }

    private StatementResult runWrite(RecordedStatement write, boolean mayFail)
            throws SQLException, TransactionLost, ConflictException {
        if (write.rows().isPresent()) {
            return connection.apply(write.rows().get(), checksRows);
        }
        return mayFail ? connection.write(write) : connection.redo(write);
    }

    private void run(Step.Merged writes, Predicate<Read> isNeeded) throws SQLException, TransactionEndedException {
        long digest = writes.start().digest();
        Counts counts = writes.start().counts();
        try {
            for (int position = writes.start().statements();
                    position < writes.end().statements();
                    position++) {
                checkReadsUpTo(position, isNeeded);
                connection.continueFrom(counts);
                StatementResult result = runWrite(record.log().get(position), /* mayFail= */ true);
                digest = RunningHash.fold(digest, position, List.of(result));
                counts = connection.counts();
            }
        } catch (TransactionLost lost) {
            throw new ConflictException(Conflict.EARLIER_WRITE);
        }
        if (digest != writes.end().digest()) {
            throw new ConflictException(Conflict.EARLIER_WRITE);
        }
    }
}
