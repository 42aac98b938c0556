package io.lightraft.node.transport.peer;

import io.lightraft.common.HowTo;
import io.lightraft.common.NodeId;

/** This node refuses a request from another node, with an HTTP status and a reason. */
public final class PeerRefusedException extends Exception {

    /** The status for a sender that is not a member, as far as this node knows. */
    public static final int NOT_A_MEMBER = 410;

    /** The status for a snapshot file that is damaged. */
    public static final int UNUSABLE = 422;

    private final int status;
    private final boolean ordinary;
    private final long appliedIndex;

    /**
     * Creates a refusal.
     *
     * @param status the HTTP status of the answer
     * @param reason what is wrong and what to check, for the log of the refused node
     */
    public PeerRefusedException(int status, String reason) {
        this(status, reason, status == 503, 0);
    }

    private PeerRefusedException(int status, String reason, boolean ordinary, long appliedIndex) {
        super(reason, null, false, false);
        this.status = status;
        this.ordinary = ordinary;
        this.appliedIndex = appliedIndex;
    }

    /**
     * Refuses a node that is not a member.
     *
     * @param appliedIndex the log index up to which this node knows the membership
     */
    public static PeerRefusedException notAMember(long id, long appliedIndex, HowTo howTo) {
        return new PeerRefusedException(
                NOT_A_MEMBER,
                "node " + NodeId.ofRaftId(id)
                        + " is not a member of the cluster, and is not listed in " + howTo.nodesSetting()
                        + " on this node. Add it with "
                        + howTo.addMember() + howTo.automaticJoin(),
                false,
                appliedIndex);
    }

    /** Refuses a node whose release doesn't know the oldest rules under which this one serves. */
    public static PeerRefusedException tooOld(long id, int floor) {
        return new PeerRefusedException(
                409,
                "node " + NodeId.ofRaftId(id) + " runs a release from before rules " + floor
                        + ", which can't run beside this one. Stop all nodes, upgrade them all, and start them again:"
                        + " docs/formats.md#upgrading-a-cluster");
    }

    /** Refuses a stream that was delayed on its way, while its sender has opened another. */
    public static PeerRefusedException staleStream() {
        return new PeerRefusedException(409, "this stream was replaced by a newer one from the same node", true, 0);
    }

    /** This node's applied index if the refusal is {@link #notAMember}; otherwise 0. */
    public long appliedIndex() {
        return appliedIndex;
    }

    public int status() {
        return status;
    }

    /** Whether this is normal when a network breaks or a node stops, and needs no attention. */
    public boolean isOrdinary() {
        return ordinary;
    }

    public String reason() {
        return String.valueOf(getMessage());
    }
}
