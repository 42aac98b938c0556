package io.lightraft.sql.transaction.leader;

import io.lightraft.sql.transaction.protocol.RequestDeadline;
import io.lightraft.sql.transaction.protocol.TransactionRequest.TimeoutScope;
import java.time.Duration;

/** Until when a request may wait for others. Its own work doesn't count, so a large statement can wait like a small one. */
final class WaitDeadline {

    private RequestDeadline deadline;

    /** Its session waits no longer than the timeout and the limit on work together. */
    private long creditNanos;

    WaitDeadline(RequestDeadline first, TimeoutScope scope, Duration work) {
        deadline = first;
        creditNanos = scope == TimeoutScope.WAITS ? work.toNanos() : 0;
    }

    RequestDeadline get() {
        return deadline;
    }

    void worked(long nanos) {
        long credited = Math.min(nanos, creditNanos);
        creditNanos -= credited;
        deadline = new RequestDeadline(deadline.time(), deadline.nanoTime() + credited);
    }
}
