package io.lightraft.common;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a task periodically, even after it has failed. An executor alone would silently stop at the first exception. */
public final class RepeatedTask {

    private static final Logger log = LoggerFactory.getLogger(RepeatedTask.class);

    private RepeatedTask() {}

    /**
     * Runs the task until the executor shuts down. Exceptions are logged.
     *
     * @param firstMillis the delay before the first run
     * @param pauseMillis the delay between the end of one run and the start of the next
     */
    public static void start(ScheduledExecutorService executor, Runnable task, long firstMillis, long pauseMillis) {
        executor.scheduleWithFixedDelay(
                () -> {
                    try {
                        task.run();
                    } catch (RuntimeException | Error e) {
                        log.error("A periodic task failed and will be retried", e);
                    }
                },
                firstMillis,
                pauseMillis,
                TimeUnit.MILLISECONDS);
    }
}
