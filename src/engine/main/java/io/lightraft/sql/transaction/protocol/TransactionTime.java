package io.lightraft.sql.transaction.protocol;

import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.Seed;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/** The clock and the random numbers of transactions. A test can move the clock by hours, or repeat a run exactly. */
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

    /** Returns a seed for the random numbers of a statement. */
    default Seed.Strong nextSeed() {
        return Seed.Strong.generate();
    }

    /** Returns a seed that all nodes can read under these rules. */
    default Seed nextSeed(Rules rules) {
        Seed.Strong seed = nextSeed();
        return rules.hasStrongSeeds() ? seed : new Seed.Weak(seed.first());
    }

    /** Waits for a future, like {@link CompletableFuture#get(long, TimeUnit)}. */
    <T> T await(CompletableFuture<T> future, long nanos)
            throws InterruptedException, ExecutionException, TimeoutException;
}
