package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.outcome.Conflict;
import io.lightraft.sql.transaction.outcome.ConflictException;
import io.lightraft.sql.transaction.replay.Transcript.Read;
import io.lightraft.sql.transaction.replay.Transcript.Step;
import io.lightraft.sql.transaction.replay.Transcript.Write;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Replays a {@link Transcript} on a connection that has SQLite's write lock. If every answer comes out the same, the
 * transaction is equivalent to one that ran entirely there. After a {@link ConflictException} the caller must roll back,
 * and SQLite may have done so already.
 */
public final class Validator implements RecordCheck {

    /** Which of the transaction's writes are on the connection after a replay. */
    public enum Replayed {
        ALL_WRITES,
        SOME_WRITES
    }

    private final Transcript transcript;
    private final TransactionConnection connection;

    public Validator(Transcript transcript, TransactionConnection connection) {
        this.transcript = transcript;
        this.connection = connection;
    }

    /** Runs every statement again. The connection may have other transactions' writes. */
    @Override
    public void replayAll() throws SQLException, ConflictException {
        replay(step -> true);
        transcript.markValidAt(OptionalLong.empty());
    }

    /** Replays on a connection that has only the committed state, and so skips the reads that can't have changed. */
    @Override
    public void replayOnCommitted() throws SQLException, ConflictException {
        replayOnCommitted(new BitSet());
    }

    /**
     * Like {@link #replayOnCommitted()}, but also skips the writes that the only statement to follow doesn't depend on. It
     * skips none on a state that the answers were not checked on: the transaction would see two states.
     */
    public Replayed replayFor(SqlText next) throws SQLException, ConflictException {
        Settings settings = connection.settings(transcript.session());
        BitSet leftOut = isCurrent() ? transcript.writes().unneededFor(next, settings) : new BitSet();
        replayOnCommitted(leftOut);
        return leftOut.isEmpty() ? Replayed.ALL_WRITES : Replayed.SOME_WRITES;
    }

    /** Whether nothing was committed since all answers were last seen together. */
    @Override
    public boolean isCurrent() {
        return transcript.isValidAt(connection.lastSqlIndex()) && obstacle().isEmpty();
    }

    private void replayOnCommitted(BitSet leftOut) throws SQLException, ConflictException {
        replay(step -> step instanceof Write write
                ? write.counts() == null || !leftOut.get(write.position())
                : mayHaveChanged((Read) step));
        transcript.markValidAt(OptionalLong.of(connection.lastSqlIndex()));
    }

    private boolean mayHaveChanged(Read read) {
        return !transcript.isValidAt(connection.lastSqlIndex()) && !transcript.areUnchanged(read.inputs());
    }

    private void replay(Predicate<Step> isNeeded) throws SQLException, ConflictException {
        Optional<Conflict> obstacle = obstacle();
        if (obstacle.isPresent()) {
            throw new ConflictException(obstacle.get());
        }
        transcript.updateClock();
        WorkLimit work = connection.limitWork(transcript.budget().stepsForReplay());
        try {
            for (Step step : transcript.steps()) {
                if (isNeeded.test(step)) {
                    check(step);
                } else if (step instanceof Write write) {
                    connection.continueFrom(Objects.requireNonNull(write.counts()));
                }
            }
        } finally {
            connection.stopWhen(WorkLimit.NONE);
            transcript.budget().chargeReplay(work.usedSteps());
        }
    }

    private void check(Step step) throws SQLException, ConflictException {
        try {
            if (!step.expected().matches(run(step))) {
                throw new ConflictException(Conflict.ofAnswer(step.text().sql()));
            }
        } catch (TransactionLost lost) {
            throw new ConflictException(Conflict.ofAnswer(step.text().sql()));
        } catch (SQLException e) {
            if (SqlErrors.isPrimary(e, SqlErrors.INTERRUPT)) {
                throw new ConflictException(Conflict.ofWork(step.text().sql()));
            }
            throw e;
        }
    }

    private StatementResult run(Step step) throws SQLException, TransactionLost {
        if (step instanceof Write write) {
            return write.counts() != null ? connection.redo(write.recorded()) : connection.write(write.recorded());
        }
        return connection.read(step.recorded());
    }

    /** Returns the conflict that is certain without a replay, if there is one. */
    private Optional<Conflict> obstacle() {
        if (!transcript.isReplayable()) {
            return Optional.of(Conflict.TOO_MUCH_READ);
        } else if (!transcript.fitsSchema(connection.generation)) {
            return Optional.of(Conflict.SCHEMA);
        }
        return Optional.ofNullable(transcript.rowids().lostIn()).map(Conflict::ofRowid);
    }
}
