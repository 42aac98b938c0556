package io.lightraft.sql.oldentries;

import io.lightraft.sql.command.StatementResult;
import java.sql.SQLException;

/**
 * Runs the statement of an old entry.
 *
 * @param <E> how the caller reports that SQLite has ended the transaction
 */
public interface LoggedWrite<E extends Exception> {
    StatementResult run() throws E, SQLException;
}
