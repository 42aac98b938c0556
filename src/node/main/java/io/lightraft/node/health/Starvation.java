package io.lightraft.node.health;

import io.lightraft.node.api.ReplicaConfig;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Decides how much longer than an election timeout a node waits for silent peers. When all machines are short of CPU, a
 * garbage collection takes seconds. A successor would pause just like the leader, and more: the clients move to it, and
 * retry all their transactions there. So a node measures its own speed before it gives up on a peer, and only a healthy one
 * does so as soon as usual. Owned by the raft loop.
 */
public final class Starvation {

    public interface Effects {

        /** Finds out how many times as long work takes now as it would with a processor of its own. */
        default CompletableFuture<Double> measureSlowdown() {
            return CompletableFuture.completedFuture(1.0);
        }
    }

    /** The election timeout leaves room for this much. */
    private static final double TOLERATED_SLOWDOWN = 2;

    private static final double MAX_SLOWDOWN = 10 * TOLERATED_SLOWDOWN;

    private final Effects effects;
    private final int timeoutTicks;

    /** A heartbeat is clearly late by then, and most of the timeout is left for the measurement. */
    private final int lateTicks;

    /** Null while no heartbeat is late. */
    private @Nullable CompletableFuture<Double> slowdown;

    public Starvation(ReplicaConfig config, Effects effects) {
        this.effects = effects;
        timeoutTicks = config.electionTimeoutTicks();
        lateTicks = config.heartbeatTicks() + (timeoutTicks - config.heartbeatTicks()) / 4;
    }

    /**
     * Returns the ticks to add to the election timeout. Must be called at each tick.
     *
     * @param silentTicks see {@link io.lightraft.raft.Raft#silentTicks}
     */
    public int graceTicks(int silentTicks) {
        if (silentTicks <= lateTicks) {
            slowdown = null;
            return 0;
        }
        if (slowdown == null) {
            slowdown = effects.measureSlowdown();
        }
        double timeouts = Math.min(slowdown.getNow(MAX_SLOWDOWN), MAX_SLOWDOWN) / TOLERATED_SLOWDOWN;
        return (int) (Math.max(0, timeouts - 1) * timeoutTicks);
    }
}
