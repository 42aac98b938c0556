package io.lightraft.sql.transaction.readcommitted;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.lock.LockKey;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.replay.Recorder;
import io.lightraft.sql.transaction.replay.TransactionConnection;
import io.lightraft.sql.transaction.rewrite.QueryPlan;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A plain read on a connection without the transaction's writes, where it holds nobody up. */
public final class CommittedRead {

    private CommittedRead() {}

    /** Runs the read. Empty if the transaction's writes could change its result. */
    public static Optional<StatementResult> run(
            WriteRecord record, TransactionConnection reader, Statement query, SqlText text)
            throws SQLException, TransactionLost {
        BitSet needed = record.steps().size() == 0
                ? new BitSet()
                : record.steps()
                        .neededFor(
                                record.analysis(text).reads(),
                                record.planner(reader).columnsOf(text.sql()));
        if (needed.isEmpty()) {
            return Optional.of(read(record, reader, query));
        } else if (!text.head().verb().equals("SELECT")) {
            return Optional.empty();
        }
        Optional<QueryPlan> plan = record.planner(reader).query(text).filter(QueryPlan::isKeyed);
        Optional<List<@Nullable Object>> values =
                plan.flatMap(keyed -> keyed.parameters().valuesOf(query));
        if (values.isEmpty()) {
            return Optional.empty();
        }
        StatementResult result = read(record, reader, plan.orElseThrow().query().bind(values.get()));
        return isUnaffected(plan.orElseThrow(), result, record.steps(), needed)
                ? Optional.of(plan.orElseThrow().withoutRowids((StatementResult.Rows) result))
                : Optional.empty();
    }

    /** Whether a query by a unique key has found a row that none of the steps has written. It is the only one, then. */
    static boolean isUnaffected(QueryPlan keyed, StatementResult result, Steps steps, BitSet leftOut) {
        if (!(result instanceof StatementResult.Rows rows) || rows.rows().size() != 1) {
            return false;
        }
        LockKey row = LockKey.ofRow(
                keyed.sources().get(0).table().name(), keyed.rowids(rows, 0).get(0));
        return steps.commute(leftOut, new LockSet().add(row, LockMode.SHARE));
    }

    static StatementResult read(WriteRecord record, TransactionConnection reader, Statement query)
            throws SQLException, TransactionLost {
        return Execution.read(reader, Recorder.now(query), record.sessionCounts())
                .result();
    }
}
