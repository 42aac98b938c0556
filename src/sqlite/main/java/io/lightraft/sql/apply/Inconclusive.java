package io.lightraft.sql.apply;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;

/** Thrown when a shortcut may have affected a result. Roll back, and run the command again without shortcuts. */
public final class Inconclusive extends CommandExecutor.TransactionLost {

    /** For a shortcut of the caller's own. */
    public Inconclusive(String cause) {
        this(0, new StatementResult.Failed(SqlErrors.ERROR, cause));
    }

    Inconclusive(int statement, StatementResult.Failed failure) {
        super(statement, failure);
    }
}
