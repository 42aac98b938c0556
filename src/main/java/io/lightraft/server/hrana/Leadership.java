package io.lightraft.server.hrana;

import io.lightraft.node.api.ReplicaStatus;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Whether another node leads. The answer is cached, since it is needed after every transaction and the status comes from
 * the Raft thread. Thread-safe.
 */
final class Leadership {

    private static final long MAX_AGE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Supplier<ReplicaStatus> status;
    private final AtomicLong expiresNanos = new AtomicLong(System.nanoTime());
    private volatile boolean elsewhere;

    Leadership(Supplier<ReplicaStatus> status) {
        this.status = status;
    }

    boolean isElsewhere() {
        long now = System.nanoTime();
        long expires = expiresNanos.get();
        if (now - expires >= 0 && expiresNanos.compareAndSet(expires, now + MAX_AGE_NANOS)) {
            ReplicaStatus current = status.get();
            elsewhere = current.leaderId() != null && !current.nodeId().equals(current.leaderId());
        }
        return elsewhere;
    }
}
