package io.lightraft.sql.transaction.statement;

import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.SessionTime;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.lock.LockKey;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.replay.Execution;
import io.lightraft.sql.transaction.replay.ReplayBudget;
import io.lightraft.sql.transaction.replay.Steps;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.rewrite.QueryPlan;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A plain read on a connection without the transaction's writes, where it holds nobody up. */
public record CommittedRead(TransactionRecord record, Statement query, SqlText text) {
    static final Outcome NEEDS_WRITER = new Outcome.Unfit(Finding.NEEDS_WRITER);

    /**
     * Whether it is worth a reader. A recorded read must see the state of the last replay, so neither the transaction nor
     * an applied entry may have written its tables since.
     */
    public boolean mayRun() {
        if (!record.recordsReads()) {
            return true;
        }
        TableSet inputs = record.analysis(text).reads();
        return !record.steps().mayHaveWritten(inputs) && record.areUnchanged(inputs);
    }

    /** Runs the read, unless its result could differ from the one on top of the transaction's writes. */
    public Outcome run(TransactionConnection reader) throws SQLException, TransactionLost {
        record.inheritRowid(reader);
        return record.recordsReads() ? runAndRecord(reader) : runUnlessAffected(reader);
    }

    private Outcome runAndRecord(TransactionConnection reader) throws SQLException, TransactionLost {
        TableSet inputs = record.analysis(text).reads();
        reader.limitWork(ReplayBudget.STEPS);
        Execution run = record.read(reader, reader.now(query));
        boolean isSameSchema = record.fitsGeneration(reader) && !reader.isOutdated();
        // Checked again, as an entry may have been applied before the read took its snapshot.
        if (run.hasFailed() || !isSameSchema || !record.areUnchanged(inputs)) {
            return NEEDS_WRITER;
        }
        record.addRead(run, text, inputs);
        return new Outcome.Done(run.result());
    }

    private Outcome runUnlessAffected(TransactionConnection reader) throws SQLException, TransactionLost {
        BitSet needed = record.steps().size() == 0
                ? new BitSet()
                : record.steps().neededFor(record.analysis(text).reads());
        if (needed.isEmpty()) {
            return new Outcome.Done(read(record, reader, query));
        } else if (!text.head().verb().equals("SELECT")) {
            return NEEDS_WRITER;
        }
        Optional<QueryPlan> plan = record.planner(reader).query(text).filter(QueryPlan::isKeyed);
        Optional<List<@Nullable Object>> values =
                plan.flatMap(keyed -> keyed.parameters().valuesOf(query));
        if (values.isEmpty()) {
            return NEEDS_WRITER;
        }
        Statement withKeys = SessionTime.inherit(plan.orElseThrow().query().bind(values.get()), query);
        StatementResult result = read(record, reader, withKeys);
        return isUnaffected(plan.orElseThrow(), result, record.steps(), needed)
                ? new Outcome.Done(plan.orElseThrow().withoutKeys((StatementResult.Rows) result))
                : NEEDS_WRITER;
    }

    /** Whether a query by a unique key has found a row that none of the steps has written. It is the only one, then. */
    static boolean isUnaffected(QueryPlan keyed, StatementResult result, Steps steps, BitSet leftOut) {
        if (!(result instanceof StatementResult.Rows rows) || rows.rows().size() != 1) {
            return false;
        }
        LockKey row = keyed.sources().get(0).table().lockOf(keyed.rows(rows, 0).get(0));
        return steps.commute(leftOut, new LockSet().add(row, LockMode.SHARE));
    }

    static StatementResult read(TransactionRecord record, TransactionConnection reader, Statement query)
            throws SQLException, TransactionLost {
        return record.read(reader, reader.now(query)).result();
    }
}
