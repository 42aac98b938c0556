package io.lightraft.sql.transaction.protocol;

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
public record TransactionRequest(
        UUID transaction,
        long sequence,
        Kind kind,
        Command.Write command,
        Duration timeout,
        Duration work,
        Options options) {

    public enum Kind {
        RUN,
        COMMIT,
        /** The session has ended the transaction. The reply is NOT_LEADER if none of its statements is stuck. */
        CLOSE
    }

    /** What a request asks of the write lock, before its statements run. */
    public enum Locking {
        AS_NEEDED,
        /** Takes the lock, as for FOR UPDATE. */
        WAIT,
        /** Takes the lock unless another transaction has it. */
        NOWAIT,
        /** Releases the lock, and continues as a concurrent transaction. */
        RELEASE,
        /** Asks nothing of it, but renews the lease on the row locks. */
        RENEW,
        /**
         * Asks nothing of it, and runs nothing. It waits until the leader has applied all that is committed, and locks the
         * tables that its statements would redefine.
         */
        TABLES
    }

    /** Why a transaction exists. */
    public enum Purpose {
        /** A client has sent BEGIN. */
        INTERACTIVE,

        /** It runs one write that can't be a log entry. Its first request has all statements. */
        HEAVY_WRITE,
        /** It runs one write that waits for locked rows. Its first request has all statements. */
        AUTO_COMMIT
    }

    /** Whether a transaction is READ COMMITTED. Its statements then keep their locking clauses. */
    public enum RowLocking {
        OFF,
        ON,
        /** Its client renews a lease while it is idle. */
        LEASED
    }

    /** Whether a client has begun a transaction while it has another one open. */
    public enum Nesting {
        NONE,
        NESTED
    }

    /** Whether a majority has confirmed a leader since a transaction began. */
    public enum Confirmation {
        NONE,
        /** It has run a linearizable query on its session's node. */
        BY_LOCAL_READ
    }

    /** What a request's timeout limits. */
    public enum TimeoutScope {
        WAITS,
        /** It is the client's own deadline, after which nobody listens. */
        WAITS_AND_WORK
    }

    /** How a query's rows are sent. */
    public enum Delivery {
        WHOLE,
        /** Each request for the query gets its next rows. Until the last, nothing else may be sent but CLOSE. */
        PAGES
    }

    /**
     * How the leader is to run a request.
     *
     * @param client who uses the session, for operators; empty after the first request
     * @param nesting whether another transaction of its client may be waiting for it
     * @param admittedBy unless it is empty, the query is answered only if the leader has the same logins and views
     */
    public record Options(
            boolean concurrent,
            Locking locking,
            String client,
            Purpose purpose,
            TimeoutScope timeoutScope,
            Delivery delivery,
            RowLocking rowLocking,
            Nesting nesting,
            Confirmation confirmation,
            String admittedBy) {
        static final Options NONE = new Options(
                false,
                Locking.AS_NEEDED,
                "",
                Purpose.INTERACTIVE,
                TimeoutScope.WAITS,
                Delivery.WHOLE,
                RowLocking.OFF,
                Nesting.NONE,
                Confirmation.NONE,
                "");

        public Options inPages() {
            return new Options(
                    concurrent,
                    locking,
                    client,
                    purpose,
                    timeoutScope,
                    Delivery.PAGES,
                    rowLocking,
                    nesting,
                    confirmation,
                    admittedBy);
        }
    }

    public TransactionRequest(
            UUID transaction, long sequence, Kind kind, Command.Write command, Duration timeout, Duration work) {
        this(transaction, sequence, kind, command, timeout, work, Options.NONE);
    }

    /** The same request with another timeout. */
    public TransactionRequest within(Duration newTimeout) {
        return new TransactionRequest(transaction, sequence, kind, command, newTimeout, work, options);
    }
}
