package io.lightraft.jdbc.transaction;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What is known about the transactions that begin with one statement: whether they write soon, conflict often, or have
 * others nested in them. Thread-safe. The monitor is only taken while the kind has recent conflicts.
 */
final class TransactionKind {

    /** How quickly the first write must come to count as soon. A longer wait would block other writers for nothing. */
    private static final long SOON_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The same for the first transaction of a kind, which is slow because the program has just started. */
    private static final long FIRST_SOON_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The weight of the newest transaction in the share of early writers. */
    private static final double NEWEST_WEIGHT = 0.2;

    /** A commit subtracts 1 from the score, so it rises if more than one transaction in five conflicts. */
    private static final int CONFLICT_SCORE = 4;

    private static final int CONTENDED_SCORE = 32;
    private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long MAX_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final LongSupplier clock;

    /** The thread of the first transaction, until that has written or ended. */
    private final AtomicReference<@Nullable Thread> first = new AtomicReference<>();

    private final CountDownLatch known = new CountDownLatch(1);

    /** A moving average. A race may lose an update, which does no harm. */
    private volatile double earlyWriters;

    final Turns turns = new Turns();

    private volatile boolean nests;
    private volatile boolean releasesForUpdate;
    private volatile int score;

    /** Set when the score reaches its limit, and cleared when it is back at 0. */
    private volatile boolean contended;

    private long pauseNanos = MIN_PAUSE_NANOS;
    private long nextProbeNanos;

    /** Whether a transaction has begun since {@link AutoBeginPolicy} last looked for kinds to forget. */
    volatile boolean used;

    TransactionKind(LongSupplier clock) {
        this.clock = clock;
    }

    /**
     * Whether these transactions usually write soon. While the first one is running, waits to see what it does:
     * otherwise all but one would fail if they update the same row.
     */
    boolean writesSoon() {
        Thread self = Thread.currentThread();
        if (known.getCount() > 0 && !first.compareAndSet(null, self) && first.get() != self) {
            try {
                boolean unused = known.await(FIRST_SOON_NANOS, TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                self.interrupt(); // the code that sends the request will see it
            }
        }
        return earlyWriters > 0.5;
    }

    /** Records the time from the answer to the first statement until the first write, or -1 if there was no write. */
    void wroteAfter(long nanos) {
        boolean isFirst = known.getCount() > 0;
        double soon = nanos >= 0 && nanos < (isFirst ? FIRST_SOON_NANOS : SOON_NANOS) ? 1 : 0;
        double before = earlyWriters;
        earlyWriters = isFirst ? soon : before + NEWEST_WEIGHT * (soon - before);
        known.countDown();
        first.set(null);
    }

    /** If this thread's transaction was the first of the kind and has not reported, lets the next take its place. */
    void forgetFirst() {
        first.compareAndSet(Thread.currentThread(), null);
    }

    /** Whether these transactions conflict so often that they should queue for the write lock. */
    boolean isContended() {
        return contended;
    }

    /** Whether the caller's transaction should run without the lock, to find out if the contention is over. */
    synchronized boolean claimProbe() {
        long now = clock.getAsLong();
        if (now - nextProbeNanos < 0) {
            return false;
        }
        nextProbeNanos = now + pauseNanos;
        return true;
    }

    synchronized void conflicted(boolean probe) {

        score = Math.min(CONTENDED_SCORE, score + CONFLICT_SCORE);
        if (contended ? probe : score == CONTENDED_SCORE) {
            pauseNanos = contended ? Math.min(MAX_PAUSE_NANOS, 2 * pauseNanos) : MIN_PAUSE_NANOS;
            nextProbeNanos = clock.getAsLong() + pauseNanos;
            contended = true;
        }
    }

    /** Records the commit of a transaction that could have conflicted. */
    void committed(boolean probe) {
        if (score > 0) {
            synchronized (this) {
                score = Math.max(0, score - 1);
                contended &= score > 0;
                if (probe) {
                    nextProbeNanos = clock.getAsLong();
                    pauseNanos = Math.max(MIN_PAUSE_NANOS, pauseNanos - pauseNanos / 4);
                }
            }
        }
    }

    /** Whether one of these transactions had to release the write lock to resolve a deadlock. */
    boolean nests() {
        return nests;
    }

    /** Whether one of these transactions had to release a lock that it had taken with FOR UPDATE. */
    boolean releasesForUpdate() {
        return releasesForUpdate;
    }

    void markNesting(boolean afterForUpdate) {
        nests = true;
        if (afterForUpdate) {
            releasesForUpdate = true;
        }
    }
}
