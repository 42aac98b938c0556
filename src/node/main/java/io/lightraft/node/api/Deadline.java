package io.lightraft.node.api;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** The time by which a request has to be done, on this JVM's monotonic clock. */
public record Deadline(long nanoTime) {

    /** How long {@link #await} keeps waiting after the deadline. */
    public static final long GRACE_MILLIS = 1_000;

    public static Deadline in(Duration timeout) {
        // At most a day, so that differences of nanoTime never overflow.
        long nanos = timeout.compareTo(Duration.ofDays(1)) > 0 ? TimeUnit.DAYS.toNanos(1) : timeout.toNanos();
        return new Deadline(System.nanoTime() + Math.max(0, nanos));
    }

    public Duration remaining() {
        return Duration.ofNanos(Math.max(0, nanoTime - System.nanoTime()));
    }

    public boolean hasPassed() {
        return nanoTime - System.nanoTime() <= 0;
    }

    /**
     * Waits for an answer of the replica until a little after the deadline: the replica itself fails the future at the
     * deadline, and its message says more.
     *
     * @param late what to throw when there was no answer at all
     * @param interrupted what to throw when this thread was interrupted; its interrupt flag is set again
     */
    public <T> T await(
            CompletableFuture<T> future, Supplier<ReplicaException> late, Supplier<ReplicaException> interrupted) {
        try {
            return future.get(remaining().toMillis() + GRACE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ReplicaException known) {
                throw known;
            }
            throw new IllegalStateException("a request to this node's Raft replica failed unexpectedly", e.getCause());
        } catch (TimeoutException e) {
            throw late.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw interrupted.get();
        }
    }
}
