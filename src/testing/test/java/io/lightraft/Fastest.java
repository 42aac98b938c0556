package io.lightraft;

import java.time.Duration;
import java.util.concurrent.Callable;

/**
 * Measures how long something takes when nothing is in its way. A busy machine slows down some attempts, but a bug
 * slows down all of them. So a test that checks that nothing waits uses the fastest of a few attempts.
 */
public final class Fastest {

    private static final int TRIES = 5;

    private Fastest() {}

    /**
     * Returns the shortest of a few measurements. Stops as soon as one is below the limit.
     *
     * @param attempt takes one measurement
     */
    public static Duration of(Duration limit, Callable<Duration> attempt) throws Exception {
        Duration fastest = attempt.call();
        for (int i = 1; i < TRIES && fastest.compareTo(limit) >= 0; i++) {
            Duration next = attempt.call();
            fastest = next.compareTo(fastest) < 0 ? next : fastest;
        }
        return fastest;
    }
}
