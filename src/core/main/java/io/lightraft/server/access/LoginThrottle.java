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

    private record Failures(int count, long lastNanos) {

        int waitSeconds() {
            int wait = count < MAX_FREE_FAILURES
                    ? 0
                    : (int) BACKOFF.pauseAfter(count - MAX_FREE_FAILURES + 1).toSeconds();
            return wait - (int) TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - lastNanos);
        }
    }

    private final Map<String, Failures> failures = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Failures> oldest) {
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
        Failures before = failures.get(address + " " + name);
        if (before != null && before.waitSeconds() > 0) {
            throw new TooManyLoginsException(before.waitSeconds());
        }
    }

    /** Counts a failed login. The count starts again after a long pause. */
    synchronized void failed(String address, String name) {
        Failures before = failures.remove(address + " " + name);
        int recent =
                before != null && before.waitSeconds() > -2 * BACKOFF.longest().toSeconds() ? before.count() : 0;
        failures.put(address + " " + name, new Failures(recent + 1, System.nanoTime()));
    }
}
