package io.lightraft.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** A thread that takes all queued tasks and handles them as one batch. */
abstract class Worker<T> implements Runnable {

    private final BlockingQueue<Optional<T>> queue = new LinkedBlockingQueue<>();
    private final int maxAtOnce;
    private volatile boolean stopping;

    Worker(int maxAtOnce) {
        this.maxAtOnce = maxAtOnce;
    }

    void add(T item) {
        queue.add(Optional.of(item));
    }

    /** Ends the thread after its current batch. It is never interrupted, as that would close the files it works on. */
    void stop() {
        stopping = true;
        queue.add(Optional.empty());
    }

    /** Whether the worker is stopping. {@link #work} should then return as soon as it safely can. */
    final boolean isStopping() {
        return stopping;
    }

    abstract void work(List<T> items) throws InterruptedException;

    @Override
    public void run() {
        List<Optional<T>> taken = new ArrayList<>();
        try {
            while (!stopping) {
                taken.add(queue.take());
                queue.drainTo(taken, maxAtOnce - 1);
                work(taken.stream().flatMap(Optional::stream).toList());
                taken.clear();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
