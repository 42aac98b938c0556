package io.lightraft.jdbc.transaction;

import io.lightraft.jdbc.hrana.ClusterAddress.Host;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Resolves deadlocks on the write lock within this JVM, by making the lock's holder continue as a concurrent
 * transaction. The server can't see these deadlocks:
 *
 * <ul>
 * <li>The holder's thread waits for the write lock on another connection, as with {@code REQUIRES_NEW}.
 * <li>The holder's thread waits for a Java lock whose owner waits for the write lock. Hibernate's pooled id generator
 *     owns one while it fetches ids.
 * </ul>
 *
 * <p>The threads involved are blocked, so a daemon thread does the work. It exists only while transactions hold the
 * lock, and shortly after. Shared by all connections to a cluster, and thread-safe.
 */
public final class DeadlockResolver {

    /** How long a deadlock must last. The holder's connection may just have been handed to another thread. */
    private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long CHECK_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int IDLE_CHECKS = 25;

    /** When to stop watching a holder, whose connection has probably been leaked. */
    private static final long ABANDONED_NANOS = TimeUnit.MINUTES.toNanos(10);

    private static final Map<Set<Host>, DeadlockResolver> CLUSTERS = new ConcurrentHashMap<>();

    /**
     * A transaction that holds the write lock, between two of its statements.
     *
     * @param thread the thread that used it last
     * @param nests whether its kind has deadlocked before, so that there is no reason for patience
     * @param session the lock of its session
     * @param release releases the write lock
     */
    private record Hold(Thread thread, long sinceNanos, boolean nests, Lock session, Runnable release) {}

    private final Map<Transaction, Hold> holders = new ConcurrentHashMap<>();

    /** The threads in a request that needs the write lock, and when it began. */
    private final Map<Thread, Long> waiters = new ConcurrentHashMap<>();

    private final AtomicReference<@Nullable Thread> watcher = new AtomicReference<>();

    public static DeadlockResolver of(List<Host> cluster) {
        return CLUSTERS.computeIfAbsent(Set.copyOf(cluster), hosts -> new DeadlockResolver());
    }

    /** Records that this thread is about to send a request that may wait for the write lock. */
    public void mayWait() {
        Thread self = Thread.currentThread();
        waiters.put(self, System.nanoTime());
        for (Hold hold : holders.values()) {
            if (hold.nests && hold.thread == self) {
                LockSupport.unpark(watcher.get());
            }
        }
    }

    /** Records that the transaction's session is in use, so it is not blocked. The caller holds the session's lock. */
    public void enter(Transaction transaction) {
        holders.remove(transaction);
    }

    /**
     * Records that this thread is done with the transaction's session for now.
     *
     * @param session the session's lock, which the caller holds
     * @param release releases the write lock. It is run with the session's lock held.
     */
    public void leave(Transaction transaction, Lock session, Runnable release) {
        waiters.remove(Thread.currentThread());
        if (transaction.mayReleaseLock()) {
            holders.put(
                    transaction,
                    new Hold(Thread.currentThread(), System.nanoTime(), transaction.nests(), session, release));
            startWatcher();
        }
    }

    private void startWatcher() {
        if (watcher.get() == null) {
            Thread thread = new Thread(null, this::watch, "lightraft-jdbc-deadlocks", 0, false);
            thread.setDaemon(true);
            if (watcher.compareAndSet(null, thread)) {
                thread.start();
            }
        }
    }

    private void watch() {
        try {
            for (int idle = 0; idle < IDLE_CHECKS; idle = holders.isEmpty() ? idle + 1 : 0) {
                LockSupport.parkNanos(this, CHECK_INTERVAL_NANOS);
                boolean unused = Thread.interrupted(); // or parking would return at once
                holders.forEach(this::check);
            }
        } finally {
            watcher.set(null);
        }
        if (!holders.isEmpty()) { // one arrived while this thread was ending
            startWatcher();
        }
    }

    private void check(Transaction transaction, Hold hold) {
        long now = System.nanoTime();
        long latest = hold.nests ? now : now - PATIENCE_NANOS;
        if (now - hold.sinceNanos > ABANDONED_NANOS) {
            holders.remove(transaction, hold);
        } else if (hold.sinceNanos - latest <= 0 && isDeadlocked(hold.thread, latest) && hold.session.tryLock()) {
            try {
                if (holders.remove(transaction, hold)) { // otherwise it was used meanwhile
                    hold.release.run();
                }
            } finally {
                hold.session.unlock();
            }
        }
    }

    /** Whether the thread depends on one that has been waiting for the write lock since the given time. */
    private boolean isDeadlocked(Thread holder, long latestNanos) {
        List<Thread> waiting = waiters.entrySet().stream()
                .filter(waiter -> waiter.getValue() - latestNanos <= 0)
                .map(Map.Entry::getKey)
                .toList();
        return waiting.contains(holder) || !waiting.isEmpty() && JavaLocks.isBlockedByAny(holder, waiting);
    }
}
