package io.lightraft.node.api;

import org.jspecify.annotations.Nullable;

/**
 * Whether a node can serve, as the actuator and the console tell it.
 *
 * @param reason why it can't, for people; null if it is up
 */
public record HealthVerdict(State state, @Nullable String reason) {

    /** The names are those of Spring Boot's actuator. Users see them. */
    public enum State {
        /** The node knows a leader, and has caught up. */
        UP,

        /** The node can't serve now, but waiting is enough. */
        OUT_OF_SERVICE,

        /** A failure has stopped the node. Only a restart, or a repair, helps. */
        DOWN
    }

    public static HealthVerdict of(ReplicaStatus status) {
        if (status.failure() != null) {
            return new HealthVerdict(State.DOWN, "stopped: " + status.failure());
        } else if (status.impediment() != null && !status.ready()) {
            return new HealthVerdict(State.OUT_OF_SERVICE, status.impediment());
        } else if (status.leaderId() == null) {
            return new HealthVerdict(State.OUT_OF_SERVICE, "no leader is known");
        } else if (!status.ready()) {
            return new HealthVerdict(State.OUT_OF_SERVICE, "has not caught up yet");
        }
        return new HealthVerdict(State.UP, null);
    }

    public boolean isDown() {
        return state == State.DOWN;
    }
}
