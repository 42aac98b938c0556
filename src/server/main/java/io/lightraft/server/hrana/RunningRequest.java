package io.lightraft.server.hrana;

import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.sql.transaction.TransactionLimits;
import org.jspecify.annotations.Nullable;

/** A request that is being answered, as the heartbeats of both sides see it. Thread-safe. */
final class RunningRequest {

    /** Null until the request has been read. */
    private volatile @Nullable ClientStream stream;

    private final long beganNanos = System.nanoTime();
    private volatile long heardNanos = beganNanos;

    long beganNanos() {
        return beganNanos;
    }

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

    boolean isClientSilent(HranaApi.Node node) {
        return System.nanoTime() - heardNanos > node.maxClientSilence().toNanos();
    }

    /** Whether others wait for locks that the request leaves to a silent client. Otherwise that may merely be paused. */
    boolean blocksOthersForSilentClient(HranaApi.Node node) {
        ClientStream now = stream;
        return now != null
                && isClientSilent(node)
                && now.mayBlockOthers()
                && node.isAwaited().test(now.session.user());
    }

    /** While a statement waits or runs, only the client's heartbeats renew the lease on its row locks. */
    boolean hasLeaseExpired() {
        ClientStream now = stream;
        return now != null
                && now.session.runsOnLease()
                && System.nanoTime() - heardNanos > TransactionLimits.LEASE.toNanos();
    }
}
