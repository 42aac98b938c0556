package io.lightraft.sql.transaction;

import io.lightraft.sql.command.Command;
import java.time.Duration;
import java.util.UUID;

/**
 * A request from a session's node to the leader, where the transaction runs.
 *
 * @param transaction the transaction's id; an unknown id with sequence 1 begins a new transaction
 * @param sequence numbers the transaction's requests; a repeated one gets the same reply and does nothing
 * @param command the statements and the session's values; for COMMIT, the key by which its fate is looked up
 * @param timeout how long to wait for others
 * @param work how long the statements may run
 */
record TransactionRequest(
        UUID transaction, long sequence, Kind kind, Command.Write command, Duration timeout, Duration work) {

    enum Kind {
        RUN,
        COMMIT,
        /** The session has ended the transaction. Nobody waits for the reply. */
        CLOSE
    }

    /** The same request with another timeout. */
    TransactionRequest within(Duration newTimeout) {
        return new TransactionRequest(transaction, sequence, kind, command, newTimeout, work);
    }
}
