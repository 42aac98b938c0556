package io.lightraft.embedded;

import io.lightraft.jdbc.hrana.LocalNode;
import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.ReplicaStatus.MemberStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether the node is ready to serve, and waits until it is. Every new connection asks, so a positive answer is
 * cached for half a second.
 */
final class NodeReadiness {

    private static final long TRUST_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Supplier<@Nullable ReplicaStatus> status;
    private volatile long readyNanos = System.nanoTime() - TRUST_NANOS;

    /**
     * Creates the check.
     *
     * @param status supplies the node's status, or null while the node is not running
     */
    NodeReadiness(Supplier<@Nullable ReplicaStatus> status) {
        this.status = status;
    }

    /** Drops the cached answer. Call it when the node turns out not to be ready after all. */
    void invalidate() {
        readyNanos = System.nanoTime() - TRUST_NANOS;
    }

    /**
     * Waits until the node is ready. Returns at once if waiting won't help.
     *
     * @return null if the node is ready, otherwise the reason why not
     */
    @Nullable
    String await(Duration timeout) {
        if (System.nanoTime() - readyNanos < TRUST_NANOS) {
            return null;
        }
        Deadline deadline = Deadline.in(timeout);
        while (true) {
            ReplicaStatus now = status.get();
            if (now != null && now.ready()) {
                readyNanos = System.nanoTime();
                return null;
            } else if (now == null
                    || now.failure() != null
                    || deadline.hasPassed()
                    || Thread.currentThread().isInterrupted()) {
                return impediment(now);
            }
            LockSupport.parkNanos(this, PAUSE_NANOS);
        }
    }

    /** Whether the cluster has no leader, and a disk hangs. */
    boolean isStoppedByHungDisk() {
        ReplicaStatus now = status.get();
        return now != null && now.leaderId() == null && now.condition().hasHungDisk();
    }

    /** Explains why the node is not ready, and names the nodes that it can't reach. */
    static String impediment(@Nullable ReplicaStatus status) {
        if (status == null) {
            return LocalNode.NOT_RUNNING;
        } else if (status.failure() != null) {
            return "the node of this application has stopped: " + status.failure();
        }
        List<String> missing = status.members().stream()
                .filter(member -> Boolean.FALSE.equals(member.reachable()))
                .map(MemberStatus::member)
                .map(member -> "node " + member.nodeId() + " at " + member.rpcAddress())
                .toList();
        String why = status.impediment() != null
                ? status.impediment()
                : status.leaderId() == null
                        ? "node " + status.nodeId() + " has no leader"
                        : "node " + status.nodeId() + " has not caught up yet";
        return missing.isEmpty() ? why : why + " (not reachable: " + String.join(", ", missing) + ")";
    }
}
