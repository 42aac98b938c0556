package io.lightraft.server.access;

import io.lightraft.common.Backoff;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Slows down attempts to guess passwords: after some failures for a name, the next try from the same address has to wait,
 * longer each time. Other names at that address, which may be a proxy's, don't wait, nor does the same name from elsewhere.
 * Thread-safe.
 */
final class LoginThrottle {

    private static final int MAX_FREE_FAILURES = 5;
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));
    private static final int MAX_KNOWN = 10_000;

    /** How long after the end of a wait the count of failures starts again. */
    private static final Duration FORGET_AFTER = BACKOFF.longest().multipliedBy(2);

    private record Client(String address, String name) {}

    private record Failures(int count, long lastNanos) {

        /** How long the next try still has to wait; 0 if it may be made now. */
        int remainingSeconds() {
            return (int) Math.max(0, pauseSeconds() - elapsedSeconds());
        }

        boolean areForgotten() {
            return elapsedSeconds() >= pauseSeconds() + FORGET_AFTER.toSeconds();
        }

        private long pauseSeconds() {
            if (count < MAX_FREE_FAILURES) {
                return 0;
            }
            return BACKOFF.pauseAfter(count - MAX_FREE_FAILURES + 1).toSeconds();
        }

        private long elapsedSeconds() {
            return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - lastNanos);
        }
    }

    private final Map<Client, Failures> failures = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Client, Failures> oldest) {
            return size() > MAX_KNOWN;
        }
    };

    /**
     * Checks that a login may be tried now.
     *
     * @param name the user's name; empty for a token
     * @throws TooManyLoginsException if it is too soon after the last failure
     */
    synchronized void check(String address, String name) {
        Failures before = failures.get(new Client(address, name));
        int seconds = before == null ? 0 : before.remainingSeconds();
        if (seconds > 0) {
            throw new TooManyLoginsException(seconds);
        }
    }

    /** Counts a failed login. The count starts again after a long pause. */
    synchronized void failed(String address, String name) {
        Client client = new Client(address, name);
        Failures before = failures.remove(client); // so that it becomes the newest entry
        int recent = before == null || before.areForgotten() ? 0 : before.count();
        failures.put(client, new Failures(recent + 1, System.nanoTime()));
    }
}
