package io.lightraft.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.ReplicaException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests the schema lock among instances that share a registry. */
class ClusterLockTests {
    private static final ReplicaException BUSY = new ReplicaException.Busy("locked");
    private static final ReplicaException NO_LEADER = new ReplicaException.NoLeader("no leader");

    private final Map<String, String> registry = new ConcurrentHashMap<>();
    private final AtomicLong skippedNanos = new AtomicLong();

    private ClusterLock lock(int node) {
        return lock(node, () -> {});
    }

    private ClusterLock lock(int node, Runnable beforeEachWrite) {
        return new ClusterLock(
                NodeId.of(node),
                () -> registry,
                (name, value, timeout) -> {
                    beforeEachWrite.run();
                    if (value == null) {
                        registry.remove(name);
                    } else {
                        registry.put(name, value);
                    }
                },
                10,
                () -> System.nanoTime() + skippedNanos.get());
    }

    /** Node 2 holds the lock, and its migration keeps both from writing for more heartbeats than may be missed. */
    @Test
    void aLongMigrationNeitherFailsAStartNorLosesTheLock() {
        registry.put("turn/2", "1 3");
        int firstBlocked = 3;
        int lastBlocked = firstBlocked + 2 * ClusterLock.MAX_MISSED_HEARTBEATS;
        int released = lastBlocked + 3;
        AtomicInteger writes = new AtomicInteger();
        ClusterLock lock = lock(0, () -> {
            int write = writes.incrementAndGet();
            if (write >= firstBlocked && write <= lastBlocked) {
                throw write % 2 == 0
                        ? new ReplicaException.Busy("locked")
                        : new ReplicaException.OutcomeUnknown("late");
            } else if (write == released) {
                registry.remove("turn/2");
            }
        });

        lock.lock();

        assertThat(writes).hasValueGreaterThanOrEqualTo(released);
        lock.unlock();
    }

    @Test
    void anElectionLateInAMigrationFailsNoStartUnlessItLasts() {
        lockFailing(List.of(BUSY, BUSY, BUSY, BUSY, NO_LEADER, BUSY, NO_LEADER));

        assertThatThrownBy(() -> lockFailing(List.of(BUSY, NO_LEADER, NO_LEADER, NO_LEADER)))
                .isSameAs(NO_LEADER);
    }

    /** Takes and releases the lock, whose first writes fail after ten seconds each. */
    private void lockFailing(List<ReplicaException> failures) {
        Iterator<ReplicaException> next = failures.iterator();
        ClusterLock lock = lock(0, () -> {
            if (next.hasNext()) {
                skippedNanos.addAndGet(TimeUnit.SECONDS.toNanos(10));
                throw next.next();
            }
        });
        lock.lock();
        lock.unlock();
    }

    @Test
    void aStartOnANodeThatStopsFailsAtOnce() {
        ClusterLock lock = lock(0, () -> {
            throw new ReplicaException.Stopped("stopping");
        });

        assertThatThrownBy(lock::lock).isInstanceOf(ReplicaException.Stopped.class);
    }

    /** Node 2 was killed while it held the lock, and never comes back. */
    @Test
    void oneThatHasDiedIsWaitedForOnce() {
        registry.put("turn/2", "1 3");
        ClusterLock lock = lock(0);
        lock.lock();
        assertThat(registry).containsOnlyKeys("turn/0");
        lock.unlock();
        assertThat(registry).isEmpty();
    }
}
