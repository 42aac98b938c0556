package io.lightraft.sql;

import io.lightraft.node.api.Deadline;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.transaction.protocol.TransactionRequest.TimeoutScope;
import java.time.Duration;

/**
 * A session's current request, with its time limits.
 *
 * @param options apply to its reads
 * @param deadline ends the wait for a leader, for the write lock or for a reader
 * @param work how long its statements may run
 */
record RequestContext(Session session, ReadOptions options, Deadline deadline, Duration work) {

    /** Creates a call that the node makes for itself, not for a client. */
    static RequestContext ofNode(Duration timeout, Duration work) {
        return new RequestContext(new Session(), ReadOptions.DEFAULT, Deadline.in(timeout), work);
    }

    TimeoutScope timeoutScope() {
        return options.endsWork() ? TimeoutScope.WAITS_AND_WORK : TimeoutScope.WAITS;
    }

    /** How long a COMMIT may take. Applying can be slower than the first run, but a client's own limit holds. */
    Duration commitTime() {
        return options.endsWork() ? work : work.multipliedBy(2);
    }
}
