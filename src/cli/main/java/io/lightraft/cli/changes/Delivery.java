package io.lightraft.cli.changes;

import io.lightraft.cli.changes.Batch.Line;
import io.lightraft.common.Backoff;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Offers batches to a sink until it accepts them, and stores a consumer's position after each. {@link #stop} may be
 * called from another thread.
 */
final class Delivery {

    private static final Backoff BACKOFF = Backoff.ofMillis(100, 30_000);
    private static final long NAME_CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Sink sink;
    private final @Nullable Consumer consumer;
    private final PrintStream errors;
    private final CountDownLatch stopped = new CountDownLatch(1);

    /** Halved whenever the sink finds a batch too large. */
    private long maxChars = Long.MAX_VALUE;

    private long nextAttemptNanos = System.nanoTime();
    private int failures;

    Delivery(Sink sink, @Nullable Consumer consumer, PrintStream errors) {
        this.sink = sink;
        this.consumer = consumer;
        this.errors = errors;
    }

    /**
     * Empties the batch, unless the command is stopped first.
     *
     * @throws IOException if the consumer has lost its node or its name, and must read again from its stored position
     */
    void deliver(Batch batch) throws IOException {
        while (!batch.isEmpty() && !isStopped()) {
            awaitNextAttempt();
            offer(batch);
        }
    }

    /** Keeps the consumer's name meanwhile, or a process that stands by would cut the pause short. */
    private void awaitNextAttempt() throws IOException {
        long left;
        do {
            if (consumer != null) {
                consumer.keepName();
            }
            left = nextAttemptNanos - System.nanoTime();
        } while (left > 0 && !awaitStop(Duration.ofNanos(Math.min(left, NAME_CHECK_NANOS))));
    }

    /** Holds the lock that {@link #release} needs, so that a stop never comes between delivering and storing. */
    private synchronized void offer(Batch batch) throws IOException {
        if (isStopped()) {
            return;
        }
        List<Line> lines = batch.first(maxChars);
        String position = lines.get(lines.size() - 1).position();
        Sink.Outcome outcome =
                sink.offer(batch.series, lines.stream().map(Line::json).toList());
        switch (outcome) {
            case Sink.Failed failed -> postpone(failed);
            case Sink.TooLarge tooLarge -> shrink(lines, tooLarge.message());
            case Sink.Closed _ -> stop();
            case Sink.Accepted _ -> {
                failures = 0;
                batch.removeFirst(lines.size());
                if (consumer != null && position != null) {
                    consumer.delivered(position);
                }
            }
        }
    }

    private void postpone(Sink.Failed failed) {
        long millis = Math.max(
                failed.pause().toMillis(), BACKOFF.pauseAfter(++failures).toMillis());
        nextAttemptNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        errors.println(failed.message() + "; retrying in " + millis + " ms");
    }

    private void shrink(List<Line> refused, String message) throws Refusal {
        if (refused.size() == 1) {
            String position = refused.get(0).position();
            String skip =
                    consumer == null || position == null ? "" : ", or skip the change: " + consumer.moveTo(position);
            throw new Refusal(message + " for a single change of " + Batch.chars(refused)
                    + " characters. Raise its limit and start again" + skip);
        }
        maxChars = Batch.chars(refused) / 2;
        errors.println(message + " for " + refused.size() + " changes; sending fewer at a time");
    }

    /** An interrupt counts as a stop too. Reading from a socket doesn't notice it. */
    boolean isStopped() {
        if (Thread.interrupted()) {
            stop();
        }
        return stopped.getCount() == 0;
    }

    /** Waits, and returns whether the command is stopped. */
    boolean awaitStop(Duration time) {
        try {
            return stopped.await(time.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            stop();
            return true;
        }
    }

    void stop() {
        stopped.countDown();
    }

    /** Gives up the consumer's name, after the delivery that is under way. */
    synchronized void release() {
        try {
            if (consumer != null) {
                consumer.release();
            }
        } catch (IOException e) {
            // The name expires by itself.
        }
    }
}
