package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.apply.Counts;
import io.lightraft.sql.command.ReachedRows;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.table.RunningHash;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.connection.WorkLimit;
import io.lightraft.sql.transaction.lock.LockKey;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.lock.LockTable;
import io.lightraft.sql.transaction.outcome.Conflict;
import io.lightraft.sql.transaction.outcome.ConflictException;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.replay.TransactionRecord.Read;
import io.lightraft.sql.transaction.rewrite.StatementPlanner;
import io.lightraft.sql.transaction.rewrite.TableShape;
import io.lightraft.sql.transaction.rewrite.WritePlan;
import io.lightraft.sql.transaction.rows.CommittedRows;
import io.lightraft.sql.transaction.rows.RowSource;
import io.lightraft.sql.transaction.rows.TouchedRows;
import io.lightraft.sql.transaction.rows.WrittenRows;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Replays a record on a connection that has SQLite's write lock, and leaves its writes there. If every recorded answer
 * comes out the same, the transaction is equivalent to one that ran entirely there. After a {@link ConflictException} the
 * caller must roll back, and SQLite may have done so already.
 */
public final class Replayer {

    /** A statement of a replay. It may run several times, on the same state. */
    interface Run {
        StatementResult run() throws SQLException, TransactionLost, TransactionEndedException;
    }

    /** One of the connection's ways to run a write. */
    private interface Writer {
        StatementResult run(RecordedStatement write) throws SQLException, TransactionLost;
    }

    /** @param passesOn its plan, if it may find rows that are not locked yet */
    private record Write(
            int position, RecordedStatement recorded, Optional<WritePlan> passesOn, String sql, Writer writer) {}

    private record Observed(StatementResult result, TouchedRows touched) {}

    private static final String SAVEPOINT = "_lightraft_reach";

    private final TransactionRecord record;
    private final TransactionConnection connection;
    private final RowidCollisions collisions;
    private Optional<RowListing> listing = Optional.empty();

    /** The first read that was neither checked nor skipped yet. */
    private int nextRead;

    public Replayer(TransactionRecord record, TransactionConnection connection) {
        this.record = record;
        this.connection = connection;
        collisions = new RowidCollisions(record, connection);
    }

    /** Runs and checks everything. The connection may have other transactions' writes. */
    public void replayAll() throws SQLException, TransactionEndedException {
        if (record.canMoveToNewSchema(connection)) {
            replayOrConflict(read -> true);
            record.moveToNewSchema(connection);
        } else {
            checkLockedRows();
            replayOrConflict(read -> true);
        }
        record.markValidAt(OptionalLong.empty());
    }

    /** Like {@link #replayAll}, and lets a listing try the guarded writes. */
    public void replayAllWith(RowListing rows) throws SQLException, TransactionEndedException {
        listing = Optional.of(rows);
        replayAll();
    }

    /** Like {@link #replayAll}, on a connection that has only the committed state. It skips the reads that can't have changed. */
    public void replayOnCommitted() throws SQLException, TransactionEndedException {
        if (record.fitsGeneration(connection)) {
            checkLockedRows();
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
        WorkLimit work = connection.measureWork();
        try {
            for (int i = positions.nextSetBit(0); i >= 0; i = positions.nextSetBit(i + 1)) {
                Step step = record.steps().get(i);
                if (step.footprint().kind != Footprint.Kind.INERT) {
                    replay(step, read -> false);
                }
            }
            collisions.resolve();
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

    /** Checks that nobody has changed a locked row. The connection must have none of the transaction's writes. */
    public void checkLockedRows() throws SQLException, TransactionEndedException {
        checkObstacles();
        record.hashes().verify(RowSource.of(connection), (table, rowid) -> false);
    }

    private Optional<Conflict> obstacle() throws SQLException {
        if (!record.canWait()) {
            return Optional.of(Conflict.TOO_MUCH_READ);
        } else if (!record.fitsSchema(connection)) {
            return Optional.of(Conflict.SCHEMA);
        }
        if (record.rowids().lostIn() == null) {
            return Optional.empty();
        }
        // With row locks, a reserved rowid may have gone unused.
        for (Map.Entry<String, Long> lost : record.rowids().lost()) {
            if (record.recordsReads()
                    || record.hashes().isNew(LockKey.ofRow(AsciiCase.lower(lost.getKey()), lost.getValue()))
                    || wouldRepeatKey(lost.getKey(), lost.getValue())) {
                return Optional.of(Conflict.ofRowid(lost.getKey()));
            }
        }
        return Optional.empty();
    }

    /** A pin passes a row that has taken its rowid. But if that row is gone, AUTOINCREMENT must not use its key again. */
    private boolean wouldRepeatKey(String name, long rowid) throws SQLException {
        Optional<TableShape> table = record.planner(connection).table(name);
        return record.rowids().pins(name)
                && table.filter(shape -> shape.definition().hasAutoincrement()).isPresent()
                && record.hasPinned(name, rowid)
                && connection.row(table.orElseThrow().rowQuery(), rowid).isEmpty();
    }

    private void replayOrConflict(Predicate<Read> isNeeded) throws SQLException, TransactionEndedException {
        record.updateClock();
        int runsPerWrite = listing.isPresent() ? RowListing.RUNS_PER_WRITE : 1;
        WorkLimit work = connection.limitWork(runsPerWrite * record.budget().limitOfReplay(record.locksRows()));
        int position = 0;
        try {
            for (; position < record.steps().size(); position++) {
                replay(record.steps().get(position), isNeeded);
            }
            checkReadsUpTo(record.log().end().statements(), isNeeded);
            collisions.resolve();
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
        if (step instanceof Step.Single write) {
            checkReadsUpTo(write.start().statements(), isNeeded);
            if (write.text().head().changesSchema()) {
                record.willChangeSchema(connection);
            }
            connection.continueFrom(write.start().counts());
            expect(
                    write.expected(),
                    write.text(),
                    () -> runWrite(new Write(
                            write.start().statements(),
                            write.recorded(),
                            write.passesOn(),
                            write.text().sql(),
                            write.fails() ? connection::write : connection::redo)));
        } else if (step instanceof Step.Merged writes) {
            run(writes, isNeeded);
        } else {
            throw new IllegalStateException("unknown step " + step);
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

    private StatementResult runWrite(Write write) throws SQLException, TransactionLost, TransactionEndedException {
        return listing.isPresent()
                ? listing.get().run(connection, write.position, () -> runAndCheck(write))
                : runAndCheck(write);
    }

    /** Runs a write, and checks the rows that it leaves if they could be others. */
    private StatementResult runAndCheck(Write write) throws SQLException, TransactionLost, TransactionEndedException {
        Optional<WrittenRows> unstable = record.unstable().at(write.position);
        List<ReachedRows> reach =
                write.recorded.reach().isEmpty() ? record.reach().at(write.position) : List.of();
        if (unstable.isEmpty() && write.passesOn.isEmpty() && reach.isEmpty()) {
            return write.writer.run(write.recorded);
        }
        StatementPlanner planner = record.planner(connection);
        RowSource rows = RowSource.of(connection);
        long before = unstable.isPresent() ? WrittenRows.before(unstable.get().plan(), planner, rows) : 0;
        Observed run = reach.isEmpty() ? observe(write, write.recorded) : runWithin(reach, write);
        if (unstable.isPresent()
                && !record.unstable().ran(write.position, unstable.get().hash(before, run.touched, planner, rows))) {
            throw new ConflictException(Conflict.ofRows(write.sql));
        } else if (listing.isPresent()) { // a listing leaves no writes, and precedes any wait
            return run.result;
        }
        if (unstable.isPresent()) {
            collisions.add(unstable.get(), run.touched, write.sql);
        }
        if (write.passesOn.isPresent()) {
            lockAgain(write.passesOn.get(), run.touched, write.sql);
        }
        return run.result;
    }

    /** A limit slows a write down on every node, so it is recorded only once the write has gone beyond it. */
    private Observed runWithin(List<ReachedRows> reach, Write write)
            throws SQLException, TransactionLost, ConflictException {
        Counts before = connection.counts();
        connection.executeAndContinue("SAVEPOINT " + SAVEPOINT, before);
        Observed run = tryWithoutLimit(reach, write).orElse(null);
        if (run == null) {
            try {
                connection.executeAndContinue("ROLLBACK TO " + SAVEPOINT, before);
            } catch (SQLException e) {
                if (SqlErrors.isDeterministic(e)) { // the write has rolled back the SQLite transaction
                    throw new ConflictException(Conflict.ofAnswer(write.sql));
                }
                throw e;
            }
            RecordedStatement limited = write.recorded.limitedTo(reach);
            record.replaceInLog(write.position, limited);
            run = observe(write, limited);
        }
        connection.executeAndContinue("RELEASE " + SAVEPOINT, connection.counts());
        return run;
    }

    /** Empty if the write has reached other rows, or has failed, as it may on such a row. */
    private Optional<Observed> tryWithoutLimit(List<ReachedRows> reach, Write write) throws SQLException {
        try {
            Observed run = observe(write, write.recorded);
            boolean isWithin = !(run.result instanceof StatementResult.Failed)
                    && reach.stream()
                            .allMatch(rows -> run.touched.rowidsIn(rows.table()).allMatch(rows::contains));
            return isWithin ? Optional.of(run) : Optional.empty();
        } catch (TransactionLost lost) {
            return Optional.empty();
        }
    }

    private Observed observe(Write write, RecordedStatement form) throws SQLException, TransactionLost {
        int limit = record.locker().limitPerWrite();
        TouchedRows touched = record.unstable()
                .at(write.position)
                .map(rows -> new TouchedRows(limit, rows.plan()))
                .orElseGet(() -> new TouchedRows(limit));
        connection.onRowChanged(touched);
        try {
            return new Observed(write.writer.run(form), touched);
        } finally {
            connection.onRowChanged(null);
        }
    }

    /** Triggers, cascades and REPLACE search again, and may find rows that the first run did not. */
    private void lockAgain(WritePlan plan, TouchedRows touched, String sql)
            throws SQLException, TransactionEndedException {
        int hashes = record.hashes().size();
        try (CommittedRows committed = record.committedRows()) {
            LockSet locks = record.locksOf(plan, connection, committed)
                    .addTouched(touched)
                    .locks();
            if (!plan.effects().passesOn() && record.hashes().hasCommittedRowFrom(hashes)) {
                throw new ConflictException(
                        Conflict.ofLockedRow(plan.table())); // a write without locks has taken its key
            }
            if (!(record.locker().acquire(locks, LockTable.IfTaken.REFUSE, sql) instanceof LockTable.Granted)) {
                throw new RowsTakenException(locks, sql);
            }
        } finally {
            record.hashes().truncate(hashes); // the connection may have writes that are not committed yet
        }
    }

    /** Their triggers lock no further rows. Whoever holds such a row finds its hash changed. */
    private void run(Step.Merged writes, Predicate<Read> isNeeded) throws SQLException, TransactionEndedException {
        long digest = writes.start().digest();
        Counts counts = writes.start().counts();
        try {
            for (int position = writes.start().statements();
                    position < writes.end().statements();
                    position++) {
                checkReadsUpTo(position, isNeeded);
                connection.continueFrom(counts);
                RecordedStatement write = record.log().get(position);
                StatementResult result = runWrite(new Write(
                        position, write, Optional.empty(), write.statement().sql(), connection::write));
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
