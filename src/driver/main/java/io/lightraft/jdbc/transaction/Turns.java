package io.lightraft.jdbc.transaction;

import io.lightraft.jdbc.hrana.Deadline;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets a group of transactions run one at a time within this JVM. It stands in for the write lock, which a
 * transaction has to release for a nested one: all that queue for the lock would then read the same rows, and conflict.
 */
public final class Turns {

    /** After this long the next turn begins anyway. At worst it conflicts, which is better than a new deadlock. */
    private static final long MAX_TURN_MILLIS = 5_000;

    private volatile Semaphore turn = new Semaphore(1, true);
    private volatile @Nullable Thread owner;
    private volatile long beganNanos;

    /** Waits for this thread's turn. Returns what ends it, to be run once, or null if it goes ahead without one. */
    @Nullable
    Runnable await(Deadline deadline) {
        Thread self = Thread.currentThread();
        if (owner == self) {
            return null; // nested in a transaction of the same group
        }
        Semaphore awaited = turn;
        try {
            while (!awaited.tryAcquire(Math.min(MAX_TURN_MILLIS, deadline.remainingMillis()), TimeUnit.MILLISECONDS)) {
                if (deadline.hasPassed()) {
                    return null;
                } else if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos) >= MAX_TURN_MILLIS) {
                    beganNanos = System.nanoTime();
                    turn = new Semaphore(1, true); // the owner may be deadlocked, or its connection leaked
                }
                awaited = turn;
            }
            owner = self;
            beganNanos = System.nanoTime();
            Semaphore acquired = awaited;
            return () -> {
                owner = null;
                acquired.release();
            };
        } catch (InterruptedException e) {
            self.interrupt(); // the code that sends the request will see it
        }
        return null;
    }
}
