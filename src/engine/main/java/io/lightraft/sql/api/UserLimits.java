package io.lightraft.sql.api;

import io.lightraft.node.api.ReplicaException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One user's limits on this node. Zero means that the user has no special limit. Thread-safe.
 *
 * @param workMs how long a statement may run
 * @param statements how many statements may run at once, in all sessions together
 * @param running how many of the user's statements are running now
 */
public record UserLimits(String user, int workMs, int statements, AtomicInteger running) {

    public static final UserLimits NONE = new UserLimits("", 0, 0, new AtomicInteger());

    /** Returns how long a statement may run: the usual time, or the user's limit if that is shorter. */
    public Duration work(Duration usual) {
        return workMs == 0 || usual.toMillis() < workMs ? usual : Duration.ofMillis(workMs);
    }

    /** Adds the user's time limit, if there is one, to a timeout message. */
    public String explain(String timedOut) {
        return workMs == 0
                ? timedOut
                : timedOut + "; the time limit of user " + user + " is " + workMs + " ms per statement (workMs)";
    }

    /**
     * Counts a statement as running. {@link #end} must follow, unless this throws.
     *
     * @throws ReplicaException.Busy if the user already runs as many statements as allowed
     */
    public void begin() {
        if (statements > 0 && running.incrementAndGet() > statements) {
            end();
            throw new ReplicaException.Busy(user + " has reached the limit of " + statements
                    + " concurrent statements on this node (statements). Nothing was done; retry when one"
                    + " has finished.");
        }
    }

    /** Counts a statement again that has paused with {@link #end}. */
    public void resume() {
        if (statements > 0) {
            running.incrementAndGet();
        }
    }

    public void end() {
        if (statements > 0) {
            running.decrementAndGet();
        }
    }
}
