package io.lightraft.raft.role;

import java.util.SplittableRandom;

/**
 * Counts the ticks since this node last heard from a leader, granted a vote or campaigned (Raft §5.2). Each term and
 * role gets a new random timeout from {@code [timeoutTicks, 2 * timeoutTicks - 1]}. The same seed gives the same
 * timeouts.
 */
public final class ElectionTimer {

    private final int timeoutTicks;
    private final SplittableRandom random;
    private int elapsedTicks;
    private int randomizedTimeoutTicks;
    private int graceTicks;
    private boolean isGraceWaived;

    public ElectionTimer(int timeoutTicks, long seed) {
        this.timeoutTicks = timeoutTicks;
        this.random = new SplittableRandom(seed);
        randomize();
    }

    public void tick() {
        elapsedTicks++;
    }

    public void restart() {
        elapsedTicks = 0;
        isGraceWaived = false;
    }

    public void setGraceTicks(int ticks) {
        graceTicks = ticks;
    }

    int elapsedTicks() {
        return elapsedTicks;
    }

    int graceTicks() {
        return graceTicks;
    }

    /** Ends the grace until the next {@link #restart}. */
    void waiveGrace() {
        isGraceWaived = true;
    }

    /** Whether a leader that has been silent since the restart gets more time, even if the timer has expired. */
    boolean isInGrace() {
        return !isGraceWaived && elapsedTicks < randomizedTimeoutTicks + graceTicks;
    }

    public void randomize() {
        randomizedTimeoutTicks = timeoutTicks + (int) Long.remainderUnsigned(random.nextLong(), timeoutTicks);
    }

    /** Overrides the random timeout until the next {@link #randomize}. Only tests call it. */
    public void randomizedTimeoutTicks(int ticks) {
        randomizedTimeoutTicks = ticks;
    }

    /** Whether it is time to campaign. */
    public boolean isExpired() {
        return elapsedTicks >= randomizedTimeoutTicks;
    }

    /** Whether the shortest possible election timeout has passed. */
    public boolean isMinimumPassed() {
        return elapsedTicks >= timeoutTicks;
    }
}
