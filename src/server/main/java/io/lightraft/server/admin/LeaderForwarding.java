package io.lightraft.server.admin;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.PeerCalls;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.server.admin.AdminCall.Action;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Brings a call that needs the leader to it, for the server and the starter alike. Only the {@link Wire} differs: an
 * application may have no http port, and a server takes admin calls nowhere else. Thread-safe.
 */
public final class LeaderForwarding {

    /** Carries any request to the leader, and its answer back. */
    interface Wire {

        /** Returns the leader's result, or throws its failure. */
        Object send(AdminNode node, AdminRequest request, Leader leader, Duration wait);

        /** Returns what the caller gets for a failure, on whichever node that has happened. */
        default ReplicaException reported(ReplicaException failure) {
            return failure;
        }
    }

    /** The node to forward to, according to this status. */
    record Leader(NodeId nodeId, ReplicaStatus status) {}

    static final String CHANGING = "the leader is changing. Nothing was done; retry.";

    /** Nodes that disagree about the leader must not pass a call back and forth forever. */
    private static final int MAX_HOPS = 2;

    /** Lets the leader report its own timeout before the wait for it ends. */
    private static final Duration TIMEOUT_MARGIN = Duration.ofSeconds(2);

    private final Supplier<ReplicaStatus> status;
    private final Wire wire;

    LeaderForwarding(Supplier<ReplicaStatus> status, Wire wire) {
        this.status = status;
        this.wire = wire;
    }

    /** Returns the forwarding of an application's node, whose peers pass what they receive to {@link PeerWire#answer}. */
    public static LeaderForwarding overPeerPort(Supplier<ReplicaStatus> status, PeerCalls peers) {
        return new LeaderForwarding(status, new PeerWire(peers));
    }

    /** Runs the action if this node leads, and otherwise forwards the request. */
    Object answer(AdminNode node, AdminRequest request, Action onLeader) {
        try {
            ReplicaStatus now = status.get();
            NodeId leader = next(now, request.origin().hops());
            return leader == null
                    ? onLeader.answer(node, request)
                    : wire.send(
                            node,
                            request,
                            new Leader(leader, now),
                            request.timeout().plus(TIMEOUT_MARGIN));
        } catch (ReplicaException e) {
            throw wire.reported(e);
        }
    }

    /**
     * Returns the node to forward a call to, or null if this node leads and runs it.
     *
     * @param hops how often the call was forwarded already
     * @throws ReplicaException.NoLeader if it can go nowhere
     */
    static @Nullable NodeId next(ReplicaStatus now, int hops) {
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

    static ReplicaException noLeader(ReplicaStatus now) {
        return new ReplicaException.NoLeader(
                now.impediment() == null
                        ? "no leader is known. Nothing was done; retry when a majority of the voters is running."
                        : now.impediment() + ".");
    }
}
