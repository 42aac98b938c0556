package io.lightraft.sql.transaction.statement;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.apply.Counts;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.outcome.Conflict;
import io.lightraft.sql.transaction.outcome.ConflictException;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.replay.TemporaryCopies.Source;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.rewrite.StatementPlanner;
import io.lightraft.sql.transaction.rewrite.TableCopy;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Runs the statements of a transaction with row locks and TEMP objects, so that a replay gives its tables the same rows. */
record TemporaryTables(Attempt attempt, TransactionRecord record) {

    private static final String SCRATCH = "temp.\"lightraft last rowid\"";

    /** Comes before any statement. If it removes all rows of a table, the copies must have what others have committed. */
    void updateCopiesBefore(SqlText text) throws SQLException, TransactionLost, TransactionEndedException {
        Set<String> cleared = attempt.planner().tablesClearedBy(text);
        for (Source outdated :
                record.copies().outdatedAmong(cleared, record.services().tables())) {
            TableCopy copy = outdated.repeatable().orElse(null);
            if (copy == null
                    || !attempt.mayLogOwnStatements()
                    || !defineOwn(copy.drop())
                    || !defineOwn(copy.original())) {
                throw new ConflictException(Conflict.ofCopy(outdated.table(), text.sql()));
            }
            record.checkAllReads();
            record.setCopies(record.copies().without(copy));
        }
    }

    /** Comes after any statement that has a result. */
    void noteUseBy(SqlText text, Outcome outcome) throws SQLException, TransactionEndedException {
        StatementPlanner planner = attempt.planner();
        boolean writesRows = text.head().countsRows();
        if (writesRows && planner.isTemporary(text.head())) {
            noteCopy(text.sql(), Optional.empty());
        }
        boolean mayHaveWritten = writesRows || (text.kind() == SqlText.Kind.WRITE && hasSucceeded(outcome));
        if (mayHaveWritten || (text.kind() != SqlText.Kind.TEMPORARY && planner.namesTemporaryTable(text.sql()))) {
            record.setCopies(record.copies().settled());
        }
    }

    /** Creates any TEMP object. */
    Outcome create(Statement statement) throws SQLException, TransactionLost, TransactionEndedException {
        record.addTemporaryObject();
        boolean hasQuery = TableCopy.hasQuery(statement.sql(), attempt.planner());
        Optional<TableCopy> copy = hasQuery && record.isReplayable() && attempt.mayLogOwnStatements()
                ? TableCopy.of(statement, attempt.planner())
                : Optional.empty();
        if (copy.isPresent()) {
            return create(copy.get());
        }
        record.setCopies(record.copies().settled());
        Outcome outcome = define(statement);
        if (hasQuery && hasSucceeded(outcome)) {
            record.checkAllReads();
        }
        return outcome;
    }

    private Outcome create(TableCopy copy) throws SQLException, TransactionLost, TransactionEndedException {
        String sql = copy.original().sql();
        boolean usesOtherCopies = attempt.planner().namesTemporaryTable(sql);
        Outcome created = define(copy.create());
        if (!hasSucceeded(created)) {
            return created;
        }
        Counts counts = record.sessionCounts();
        Outcome filled = new RowWrite(attempt).run(copy.fill());
        restore(counts);
        if (!hasSucceeded(filled)) {
            defineOwn(copy.drop());
            return filled;
        }
        noteCopy(sql, Optional.of(copy));
        if (usesOtherCopies) {
            record.setCopies(record.copies().settled());
        }
        return created;
    }

    /** Triggers see the log's last rowid, which the original statement would have left alone. */
    private void restore(Counts counts) throws SQLException, TransactionLost, TransactionEndedException {
        record.setSessionCounts(counts);
        if (record.logCounts().rowid() != counts.rowid()
                && defineOwn(Statement.of("CREATE TABLE " + SCRATCH + "(a)"))) {
            attempt.runBarrier(
                    new Statement("INSERT INTO " + SCRATCH + "(rowid) VALUES(?)", List.of(counts.rowid()), Map.of()));
            defineOwn(Statement.of("DROP TABLE " + SCRATCH));
        }
    }

    private Outcome define(Statement statement) throws SQLException, TransactionLost, TransactionEndedException {
        record.willChangeSchema(attempt.workspace.any());
        return attempt.runAsWritten(statement);
    }

    /** Runs DDL that the client has not sent. Returns whether it has succeeded. */
    private boolean defineOwn(Statement statement) throws SQLException, TransactionLost, TransactionEndedException {
        record.willChangeSchema(attempt.workspace.any());
        return hasSucceeded(attempt.runBarrier(statement));
    }

    private void noteCopy(String sql, Optional<TableCopy> repeatable) throws SQLException, TransactionEndedException {
        Set<String> sources = attempt.planner().sharedTablesNamedIn(sql);
        record.setCopies(record.copies().with(sources, attempt.workspace.any().lastSqlIndex(), repeatable));
    }

    private static boolean hasSucceeded(Outcome outcome) {
        return outcome instanceof Outcome.Done done && !(done.result() instanceof StatementResult.Failed);
    }
}
