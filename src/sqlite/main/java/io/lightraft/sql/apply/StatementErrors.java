package io.lightraft.sql.apply;

import io.lightraft.common.Disks;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.function.OverridingFunction;
import io.lightraft.sql.function.StepBudget;
import io.lightraft.sql.text.SqlHead;
import java.nio.file.Path;
import java.sql.SQLException;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/** Tells the errors that are a statement's result on every node from those that are a failure of this node. */
final class StatementErrors {

    /** With less free space than this, SQLite's "full" error is taken to mean a full disk. */
    private static final long MIN_FREE_DISK_BYTES = 64L << 20;

    /** The message for a value above the length limit. Other errors have the same code. */
    private static final String VALUE_TOO_BIG = "string or blob too big";

    private final Path file;
    private final Rules rules;
    private final StepBudget budget;

    StatementErrors(Path file, Rules rules, StepBudget budget) {
        this.file = file;
        this.rules = rules;
        this.budget = budget;
    }

    /** Returns the failure that makes the node wait for disk space, and then apply the entry again. */
    static SQLException diskFull() {
        return new SQLiteException("the database or the disk is full", SQLiteErrorCode.SQLITE_FULL);
    }

    /**
     * Converts an exception into the result of a transaction's query, which no other node runs.
     *
     * @throws SQLException if the query was interrupted, or has met a damaged page
     */
    static StatementResult.Failed asResultOfRead(SQLException e) throws SQLException {
        if (SqlErrors.isPrimary(e, SqlErrors.INTERRUPT) || SqlErrors.isDamagedFile(e)) {
            throw e;
        }
        return SqlErrors.failed(e);
    }

    /**
     * Converts an exception into a statement's result.
     *
     * @throws SQLException if it is a failure of this node instead
     */
    StatementResult.Failed asResult(SQLException e, SqlHead head) throws SQLException {
        if (OverridingFunction.isFault(e)) {
            throw e;
        }
        if (SqlErrors.isPrimary(e, SqlErrors.INTERRUPT) && budget.exceeded()) {
            return StatementRunner.TOO_HEAVY;
        }
        if (SqlErrors.isDeterministic(e)) {
            StatementResult.Failed failed = SqlErrors.failed(e);
            return failed.message().equals(VALUE_TOO_BIG) && rules.namesValueLimitInErrors()
                    ? new StatementResult.Failed(failed.code(), failed.message() + " (valueBytes)")
                    : failed;
        }
        if (head.changesSchema() && SqlErrors.isUnreadableSchema(e)) {
            return new StatementResult.Failed(
                    SqlErrors.CORRUPT,
                    SqlErrors.message(e) + ". Nothing was changed; put names that are keywords in quotes");
        }
        if (SqlErrors.isPrimary(e, SqlErrors.FULL) && Disks.freeBytesBeside(file) >= MIN_FREE_DISK_BYTES) {
            return new StatementResult.Failed(SqlErrors.FULL, SqlErrors.message(e));
        }
        throw e;
    }
}
