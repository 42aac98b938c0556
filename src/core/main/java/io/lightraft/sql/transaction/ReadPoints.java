package io.lightraft.sql.transaction;

import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.Replicator;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Gets the read points of transactions that begin, one for all that have arrived together. Thread-safe. */
final class ReadPoints {

    private final Replicator<?> replicator;
    private final Pacing pacing;
    /** The next round's future, which all who wait share. */
    private CompletableFuture<Long> next = new CompletableFuture<>();

    private int waiting;
    private long sinceNanos;
    /** The latest deadline of those who wait. */
    private Deadline latest = Deadline.in(Duration.ZERO);

    private boolean active;

    ReadPoints(Replicator<?> replicator, Pacing pacing) {
        this.replicator = replicator;
        this.pacing = pacing;
    }

    /** Like {@link Replicator#readIndex}, but the future may outlast the deadline. */
    CompletableFuture<Long> await(Deadline deadline) {
        CompletableFuture<Long> point;
        synchronized (this) {
            if (waiting++ == 0) {
                sinceNanos = System.nanoTime();
                latest = deadline;
            } else if (deadline.nanoTime() - latest.nanoTime() > 0) {
                latest = deadline;
            }
            point = next;
        }
        startIfDue();
        return point;
    }

    private void startIfDue() {
        CompletableFuture<Long> round;
        int size;
        Deadline deadline;
        synchronized (this) {
            if (active || waiting == 0 || !pacing.isDue(waiting, sinceNanos, 0, this::startIfDue)) {
                return;
            }
            active = true;
            round = next;
            size = waiting;
            deadline = latest;
            next = new CompletableFuture<>();
            waiting = 0;
        }
        long startNanos = System.nanoTime();
        replicator.readIndex(deadline.remaining()).whenComplete((index, failure) -> {
            synchronized (this) {
                active = false;
                pacing.completed(size, System.nanoTime() - startNanos);
            }
            if (failure == null) {
                round.complete(index);
            } else {
                round.completeExceptionally(failure);
            }
            startIfDue();
        });
    }
}
