package io.lightraft.sql.apply;

import io.lightraft.sql.command.StatementResult;

/** Thrown when a shortcut may have affected a result. Roll back, and run the command again without shortcuts. */
final class Inconclusive extends CommandExecutor.TransactionLost {

    Inconclusive(int statement, StatementResult.Failed failure) {
        super(statement, failure);
    }
}
