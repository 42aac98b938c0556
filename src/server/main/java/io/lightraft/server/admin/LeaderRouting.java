package io.lightraft.server.admin;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.ReplicaStatus;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Decides where an admin call that needs the leader goes next, for the server and the starter alike. */
public final class LeaderRouting {

    public static final String CHANGING = "the leader is changing. Nothing was done; retry.";

    /** Nodes that disagree about the leader must not pass a call back and forth forever. */
    private static final int MAX_HOPS = 2;

    private static final Duration TIMEOUT_MARGIN = Duration.ofSeconds(2);

    private LeaderRouting() {}

    /**
     * Returns the node to forward a call to, or null if this node leads and runs it.
     *
     * @param hops how often the call was forwarded already
     * @throws ReplicaException.NoLeader if it can go nowhere
     */
    public static @Nullable NodeId next(ReplicaStatus now, int hops) {
        NodeId leader = now.leaderId();
        if (leader == null) {
            throw noLeader(now);
        } else if (leader.equals(now.nodeId())) {
            return null;
        } else if (hops >= MAX_HOPS) {
            throw new ReplicaException.NoLeader(CHANGING);
        }
        return leader;
    }

    /** Returns how long to wait for a forwarded call: long enough for the leader to report its own timeout. */
    public static Duration waitFor(Duration timeout) {
        return timeout.plus(TIMEOUT_MARGIN);
    }

    static ReplicaException noLeader(ReplicaStatus now) {
        return new ReplicaException.NoLeader(
                now.impediment() == null
                        ? "no leader is known. Nothing was done; retry when a majority of the voters is running."
                        : now.impediment() + ".");
    }
}
