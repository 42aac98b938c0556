package io.lightraft.sql.transaction.statement;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.apply.Counts;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.transaction.outcome.Conflict;
import io.lightraft.sql.transaction.outcome.ConflictException;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.replay.TemporaryCopies.Copy;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.rewrite.RedefinedTables;
import io.lightraft.sql.transaction.rewrite.TableCopy;
import io.lightraft.sql.transaction.rewrite.WritePlan;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;

/** The statements of a transaction with row locks that concern its TEMP tables, to which a replay gives the same rows. */
record TemporaryTables(Attempt attempt, TransactionRecord record) {

    /** Creates any TEMP object. */
    Outcome create(Statement statement) throws SQLException, TransactionLost, TransactionEndedException {
        if (!TableCopy.readsData(statement.sql(), attempt.planner())) {
            return define(statement);
        }
        Optional<TableCopy> copy = record.isReplayable() && attempt.mayLogOwnStatements()
                ? TableCopy.of(statement, attempt.planner())
                : Optional.empty();
        if (copy.isPresent()) {
            return create(copy.get());
        }
        Outcome outcome = define(statement);
        if (hasSucceeded(outcome)) {
            record.checkAllReads();
        }
        return outcome;
    }

    private Outcome create(TableCopy copy) throws SQLException, TransactionLost, TransactionEndedException {
        Outcome created = define(copy.create());
        if (!hasSucceeded(created)) {
            return created;
        }
        Counts counts = record.sessionCounts();
        Outcome filled = write(copy.fill());
        record.setSessionCounts(counts);
        if (hasSucceeded(filled)) {
            return created;
        }
        define(copy.drop());
        return filled;
    }

    private Outcome define(Statement statement) throws SQLException, TransactionLost, TransactionEndedException {
        record.willChangeSchema(attempt.workspace.any());
        return attempt.runAsWritten(statement);
    }

    /** Runs any INSERT, UPDATE or DELETE, and notes what it does to the copies. */
    Outcome write(Statement statement) throws SQLException, TransactionLost, TransactionEndedException {
        Outcome outcome = new RowWrite(attempt).run(statement);
        WritePlan plan = attempt.planner().write(statement.sql()).orElse(null);
        if (plan == null || !(outcome instanceof Outcome.Done)) {
            return outcome;
        } else if (plan.isTemporary()) {
            record.setCopies(record.copies()
                    .with(new Copy(
                            plan.table(),
                            attempt.planner().sharedTablesNamedIn(statement.sql()),
                            attempt.workspace.any().lastSqlIndex(),
                            Optional.of(statement).filter(fill -> plan.inserts() && hasSucceeded(outcome)))));
        } else {
            record.setCopies(record.copies().afterUseOf(Set.of(), plan.effects().written()));
        }
        return outcome;
    }

    /** Whether a statement is the ANALYZE of one of them, which has the same result in a replay. */
    boolean isAnalyzedBy(SqlText text) throws SQLException, TransactionEndedException {
        return text.head().verb().equals("ANALYZE") && attempt.planner().isTemporary(text.head());
    }

    /** Comes before any statement. */
    void noteUse(SqlText text) throws SQLException, TransactionEndedException {
        if (!text.head().word().equals("INDEX") && !isAnalyzedBy(text)) {
            record.setCopies(record.copies().afterUseOf(attempt.planner().tablesNamedIn(text.sql()), Set.of()));
        }
    }

    /** Comes before DDL, which has locked its tables. If it replaces one, the copies of that must be complete. */
    void updateCopiesBefore(SqlText definition) throws SQLException, TransactionLost, TransactionEndedException {
        if (!definition.head().word().equals("TABLE")) {
            return;
        }
        Set<String> tables = RedefinedTables.of(definition, attempt.planner().catalog());
        for (Copy copy : record.copies().outdatedIn(tables, record.services().tables())) {
            boolean isUpdated = copy.fill().isPresent()
                    && attempt.mayLogOwnStatements()
                    && hasSucceeded(attempt.runBarrier(Statement.of("DELETE FROM temp." + Token.quoted(copy.table()))))
                    && hasSucceeded(attempt.runBarrier(copy.fill().get()));
            if (!isUpdated) {
                throw new ConflictException(Conflict.ofCopy(copy.table(), definition.sql()));
            }
            record.checkAllReads();
        }
        record.setCopies(record.copies().without(tables));
    }

    private static boolean hasSucceeded(Outcome outcome) {
        return outcome instanceof Outcome.Done done && !(done.result() instanceof StatementResult.Failed);
    }
}
