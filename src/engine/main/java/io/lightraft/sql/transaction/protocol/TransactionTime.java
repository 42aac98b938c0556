package io.lightraft.sql.transaction.protocol;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/** The clock of transactions, which a test can move forward by hours. */
public interface TransactionTime {

    TransactionTime SYSTEM = new TransactionTime() {
        @Override
        public long nanoTime() {
            return System.nanoTime();
        }

        @Override
        public void pause(long nanos) {
            LockSupport.parkNanos(nanos);
        }

        @Override
        public <T> T await(CompletableFuture<T> future, long nanos)
                throws InterruptedException, ExecutionException, TimeoutException {
            return future.get(nanos, TimeUnit.NANOSECONDS);
        }
    };

    /** Returns the time, like {@link System#nanoTime}. */
    long nanoTime();

    void pause(long nanos);

    /** Waits for a future, like {@link CompletableFuture#get(long, TimeUnit)}. */
    <T> T await(CompletableFuture<T> future, long nanos)
            throws InterruptedException, ExecutionException, TimeoutException;
}
