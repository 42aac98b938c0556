package io.lightraft.sql.transaction.leader;

import io.lightraft.node.api.Replicator;
import io.lightraft.sql.transaction.commit.Pacing;
import io.lightraft.sql.transaction.protocol.RequestDeadline;
import io.lightraft.sql.transaction.protocol.TransactionTime;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Gets the read points of transactions that begin, one for all that have arrived together. Thread-safe. */
public final class ReadPoints {

    private final Replicator<?> replicator;
    private final Pacing pacing;
    private final TransactionTime time;
    /** The next round's future, which all who wait share. */
    private CompletableFuture<Long> next = new CompletableFuture<>();

    private int waiting;
    private long sinceNanos;
    /** The latest deadline of those who wait. */
    private RequestDeadline latest;

    private boolean active;

    public ReadPoints(Replicator<?> replicator, Pacing pacing, TransactionTime time) {
        this.replicator = replicator;
        this.pacing = pacing;
        this.time = time;
        latest = RequestDeadline.in(Duration.ZERO, time);
    }

    /** Like {@link Replicator#readIndex}, but the future may outlast the deadline. */
    CompletableFuture<Long> await(RequestDeadline deadline) {
        CompletableFuture<Long> point;
        synchronized (this) {
            if (waiting++ == 0) {
                sinceNanos = time.nanoTime();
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
        RequestDeadline deadline;
        synchronized (this) {
            if (active || waiting == 0 || !pacing.isDue(waiting, sinceNanos, time.nanoTime(), 0, this::startIfDue)) {
                return;
            }
            active = true;
            round = next;
            size = waiting;
            deadline = latest;
            next = new CompletableFuture<>();
            waiting = 0;
        }
        long startNanos = time.nanoTime();
        replicator.readIndex(deadline.remaining()).whenComplete((index, failure) -> {
            synchronized (this) {
                active = false;
                pacing.completed(size, time.nanoTime() - startNanos);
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
