package io.lightraft.server.hrana;

import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.sql.transaction.TransactionLimits;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A request that is being answered, as the heartbeats of both sides see it. Thread-safe. */
final class RunningRequest {

    /** Null until the request has been read. */
    private volatile @Nullable ClientStream stream;

    private volatile long heardNanos = System.nanoTime();

    /** Notes that the request has arrived completely. */
    void runsOn(ClientStream itsStream) {
        stream = itsStream;
        heardFromClient();
    }

    void heardFromClient() {
        heardNanos = System.nanoTime();
    }

    /** Whether the client should keep waiting. A query that has its snapshot needs nothing more from the cluster. */
    boolean canProgress(ReplicaStatus node) {
        ClientStream now = stream;
        return (node.ready() && node.failure() == null) || (now != null && now.isReading());
    }

    /** Whether the request leaves locks to a client that has been silent for longer than given. */
    boolean leavesLocksToSilentClient(Duration limit) {
        ClientStream now = stream;
        return now != null && System.nanoTime() - heardNanos > limit.toNanos() && now.mayBlockOthers();
    }

    /** While a statement waits or runs, only the client's heartbeats renew the lease on its row locks. */
    boolean hasLeaseExpired() {
        ClientStream now = stream;
        return now != null
                && now.session.runsOnLease()
                && System.nanoTime() - heardNanos > TransactionLimits.LEASE.toNanos();
    }
}
