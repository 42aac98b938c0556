package io.lightraft.sql;

import io.lightraft.node.api.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The transactions and writes that this node's sessions have begun, and that a stop of the node would fail. Thread-safe. */
public final class UnfinishedWork {

    private static final class Work {
        final long startNanos = System.nanoTime();
        final CompletableFuture<Boolean> end = new CompletableFuture<>();
    }

    private final Set<Work> unfinished = ConcurrentHashMap.newKeySet();

    /** Returns what to run once the transaction or write has ended. */
    Runnable begin() {
        Work work = new Work();
        unfinished.add(work);
        return () -> {
            unfinished.remove(work);
            work.end.complete(true);
        };
    }

    /**
     * Waits for what is unfinished now: until the deadline, or until it has had the grace time if that is later.
     *
     * @param limit ends the wait in any case
     */
    public void await(Deadline deadline, Duration grace, Duration limit) {
        Deadline end = Deadline.in(limit);
        for (Work work : List.copyOf(unfinished)) {
            long now = System.nanoTime();
            long nanos = Math.max(deadline.nanoTime() - now, work.startNanos + grace.toNanos() - now);
            work.end
                    .completeOnTimeout(false, Math.min(nanos, end.remaining().toNanos()), TimeUnit.NANOSECONDS)
                    .join();
        }
    }
}
