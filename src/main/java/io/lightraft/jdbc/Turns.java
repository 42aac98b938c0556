package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Deadline;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets the transactions of one kind run one at a time within this JVM. It stands in for the write lock, which a
 * transaction has to release for a nested one: all that queue for the lock would then read the same rows, and conflict.
 */
final class Turns {

    /** After this long a transaction goes ahead anyway. At worst it conflicts, which is better than a new deadlock. */
    private static final long MAX_WAIT_MILLIS = 5_000;

    private volatile Semaphore turn = new Semaphore(1, true);
    private volatile @Nullable Thread owner;

    /** Waits for this thread's turn. Returns what ends it, to be run once, or null if it goes ahead without one. */
    @Nullable
    Runnable await(Deadline deadline) {
        Thread self = Thread.currentThread();
        if (owner == self) {
            return null; // nested in a transaction of its own kind
        }
        Semaphore awaited = turn;
        try {
            if (awaited.tryAcquire(Math.min(MAX_WAIT_MILLIS, deadline.remainingMillis()), TimeUnit.MILLISECONDS)) {
                owner = self;
                return () -> {
                    owner = null;
                    awaited.release();
                };
            } else if (turn == awaited) {
                turn = new Semaphore(1, true); // the owner's connection may have been leaked
            }
        } catch (InterruptedException e) {
            self.interrupt(); // the code that sends the request will see it
        }
        return null;
    }
}
