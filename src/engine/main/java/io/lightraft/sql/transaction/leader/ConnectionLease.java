package io.lightraft.sql.transaction.leader;

import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.connection.TransactionConnections;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A connection that a transaction has borrowed. One thread uses it, and any thread may close it: a running statement is
 * then interrupted, and its thread gives the connection back.
 */
public final class ConnectionLease implements AutoCloseable {

    private enum Use {
        IDLE,
        RUNNING,
        INTERRUPTED,
        CLOSED
    }

    private final TransactionConnections pool;
    private final TransactionConnection connection;
    private final CompletableFuture<Void> returned = new CompletableFuture<>();
    private Use use = Use.IDLE;

    ConnectionLease(TransactionConnections pool, TransactionConnection connection) {
        this.pool = pool;
        this.connection = connection;
    }

    /** Returns the connection for use until {@link #leave}, unless the lease is closed. */
    synchronized Optional<TransactionConnection> enter() {
        if (use != Use.IDLE) {
            return Optional.empty();
        }
        use = Use.RUNNING;
        return Optional.of(connection);
    }

    void leave() {
        synchronized (this) {
            if (use == Use.RUNNING) {
                use = Use.IDLE;
                return;
            }
            use = Use.CLOSED;
        }
        giveBack();
    }

    /** Runs an action once the connection is rolled back and returned, or now if it already is. */
    void afterReturn(Runnable action) {
        returned.thenRun(action);
    }

    @Override
    public void close() {
        synchronized (this) {
            if (use == Use.CLOSED) {
                return;
            } else if (use != Use.IDLE) {
                use = Use.INTERRUPTED;
                connection.interrupt(); // under the monitor, as it may serve another transaction once it is returned
                return;
            }
            use = Use.CLOSED;
        }
        giveBack();
    }

    private void giveBack() {
        try {
            pool.release(connection);
        } finally {
            returned.complete(null);
        }
    }
}
