package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.guard.ShadowTables;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.rowid.RowidInserts;
import io.lightraft.sql.transaction.rowid.TransactionRowids;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/** Runs a transaction's statements for the first time, and adds them to its {@link Transcript}. */
public final class Recorder {

    private final Transcript transcript;
    private final TransactionConnection connection;

    public Recorder(Transcript transcript, TransactionConnection connection) {
        this.transcript = transcript;
        this.connection = connection;
    }

    /** Runs a read, which sees the connection's snapshot and the transaction's own writes. */
    public StatementResult read(Statement statement, SqlText text) throws SQLException, TransactionLost {
        boolean neededReopen = connection.needsReopen();
        RecordedStatement recorded = now(statement);
        StatementResult result = runRead(recorded);
        transcript.addRead(recorded, text, result, TableSet.ALL);
        if (!neededReopen && connection.needsReopen()) { // the read has replaced LIKE, as all nodes then must
            log(new RecordedStatement(LongPatterns.usedBy(statement), recorded.moment()), text);
        }
        return result;
    }

    /** Returns the next page of a result that is too large for {@link #read}, and so for a replay. */
    public StatementResult readPage(Statement statement) throws SQLException, TransactionLost {
        StatementResult page = connection.readPage(now(statement));
        if (page instanceof StatementResult.Rows) {
            transcript.makeUnreplayable();
        }
        return page;
    }

    /**
     * Runs a read on the committed state. Returns and records nothing if the result may not be the one that a replay would
     * give.
     *
     * @param inputs from {@link Transcript#unchangedInputs}
     */
    public Optional<StatementResult> readCommitted(Statement statement, SqlText text, TableSet inputs)
            throws SQLException, TransactionLost {
        RecordedStatement recorded = now(statement);
        StatementResult result = runRead(recorded);
        boolean isSameSchema = transcript.fitsSchema(connection.generation) && !connection.isOutdated();
        // Checked again, as an entry may have been applied before the read took its snapshot.
        if (result instanceof StatementResult.Failed || !isSameSchema || !transcript.areUnchanged(inputs)) {
            return Optional.empty();
        }
        transcript.addRead(recorded, text, result, inputs);
        return Optional.of(result);
    }

    /** Runs a write, a setting or a savepoint statement without the write lock, so its rowid is reserved. */
    public StatementResult write(Statement statement, SqlText text) throws SQLException, TransactionLost {
        return write(statement, text, /* hasLock= */ false);
    }

    /** Runs a write, a setting or a savepoint statement for the holder of the write lock. */
    public StatementResult writeWithLock(Statement statement, SqlText text) throws SQLException, TransactionLost {
        return write(statement, text, /* hasLock= */ true);
    }

    private StatementResult write(Statement statement, SqlText text, boolean hasLock)
            throws SQLException, TransactionLost {
        SqlHead head = text.head();
        String violation = ShadowTables.isSuspect(head) ? connection.violation(statement.sql()) : null;
        if (violation != null) {
            return new StatementResult.Failed(SqlErrors.REFUSED, violation);
        }
        if (head.changesSchema()) {
            connection.willChangeSchema();
            transcript.makeUnreplayable();
        }
        TransactionRowids rowids = transcript.rowids();
        RowidInserts inserts = connection.inserts();
        TransactionRowids.Choice choice = inserts == null ? null : rowids.choose(inserts, statement, head, hasLock);
        StatementResult result = log(now(choice == null ? statement : choice.statement()), text);
        if (choice != null) {
            rowids.ran(choice, result);
        }
        return result;
    }

    private StatementResult runRead(RecordedStatement recorded) throws SQLException, TransactionLost {
        WorkLimit work = connection.measureWork();
        StatementResult result = connection.read(recorded);
        charge(work, recorded, result);
        return result;
    }

    private StatementResult log(RecordedStatement recorded, SqlText text) throws SQLException, TransactionLost {
        RollbackRecovery recovery = transcript.recovery();
        WorkLimit work = connection.measureWork();
        StatementResult result = recovery == null ? connection.write(recorded) : recovery.write(connection, recorded);
        charge(work, recorded, result);
        transcript.addWrite(recorded, text, result);
        return result;
    }

    private void charge(WorkLimit work, RecordedStatement recorded, StatementResult result) {
        transcript.runsOn(connection.generation);
        transcript.budget().chargeRun(work.usedSteps(), recorded.statement(), result);
    }

    public static RecordedStatement now(Statement statement) {
        long seed = ThreadLocalRandom.current().nextLong();
        return new RecordedStatement(statement, new RecordedStatement.Moment(System.currentTimeMillis(), seed));
    }
}
