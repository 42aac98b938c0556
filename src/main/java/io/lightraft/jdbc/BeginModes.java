package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.ClusterAddress.Host;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Decides which transactions begin as IMMEDIATE, and so wait for the write lock right away. It learns this from earlier
 * transactions.
 *
 * <p>A DEFERRED transaction fails and must be retried if it reads, others write, and then it writes. An IMMEDIATE
 * transaction that only reads blocks all other writers. Programs repeat themselves, so the first statement predicts the
 * rest: if transactions that began with it usually wrote soon, the next one begins IMMEDIATE.
 *
 * <p>When several transactions begin with the same unknown statement at once, the others wait to see what the first
 * does. Otherwise all but one would fail. A transaction that failed begins IMMEDIATE when its thread retries it.
 *
 * <p>A wrong guess only costs time. Shared by all connections to a cluster, and thread-safe.
 */
final class BeginModes {

    /** How quickly the first write must come to count as soon. A longer wait would block other writers for nothing. */
    private static final long MAX_EARLY_WRITE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** How many times longer the first transaction of a kind may take, since the program has just started. */
    private static final int FIRST_RUN_FACTOR = 10;

    private static final int MAX_STATEMENTS = 1_000;

    /** The weight of the newest transaction in the moving average. */
    private static final double NEWEST_WEIGHT = 0.2;

    private static final Map<List<Host>, BeginModes> CLUSTERS = new ConcurrentHashMap<>();

    private final long soonNanos;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition learned = lock.newCondition();

    /** Statements seen for the first time, whose transaction has neither written nor ended yet. */
    private final Set<String> open = new HashSet<>();

    /** For each thread, the first statement of a transaction that came too late to write. The thread will retry it. */
    private final Map<Thread, String> tooLate = new WeakHashMap<>();

    /** The share of transactions that wrote soon, by their first statement. Least recently used first. */
    private final Map<String, Double> writers = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Double> eldest) {
            return size() > MAX_STATEMENTS;
        }
    };

    static BeginModes of(List<Host> cluster) {
        return CLUSTERS.computeIfAbsent(cluster, hosts -> new BeginModes(MAX_EARLY_WRITE_NANOS));
    }

    BeginModes(long soonNanos) {
        this.soonNanos = soonNanos;
    }

    /**
     * Returns whether a transaction that begins with this statement should be IMMEDIATE. May wait to see what another
     * transaction with the same first statement does.
     */
    boolean writesSoon(String firstSql) {
        lock.lock();
        try {
            if (firstSql.equals(tooLate.remove(Thread.currentThread()))) {
                return true;
            }
            long left = FIRST_RUN_FACTOR * soonNanos;
            while (left > 0 && !writers.containsKey(firstSql) && !open.add(firstSql)) {
                left = learned.awaitNanos(left);
            }
            return writers.getOrDefault(firstSql, 0.0) > 0.5;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the code that sends the request will see it
            return false;
        } finally {
            lock.unlock();
        }
    }

    /** Records that a transaction did not begin after {@link #writesSoon} was asked about it. */
    void forget(String firstSql) {
        lock.lock();
        try {
            open.remove(firstSql);
            learned.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Records that this thread's transaction can't write, because others have written since it began to read. */
    void cameTooLate(String firstSql) {
        lock.lock();
        try {
            tooLate.put(Thread.currentThread(), firstSql);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Records how soon a transaction that began with this statement wrote.
     *
     * @param nanos the time from the answer to the first statement until the first write, or -1 if it never wrote
     */
    void learn(String firstSql, long nanos) {
        lock.lock();
        try {
            long soon = writers.containsKey(firstSql) ? soonNanos : FIRST_RUN_FACTOR * soonNanos;
            double wroteSoon = nanos >= 0 && nanos < soon ? 1 : 0;
            writers.merge(firstSql, wroteSoon, (before, newest) -> before + NEWEST_WEIGHT * (newest - before));
            open.remove(firstSql);
            learned.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
