package io.lightraft.node.health;

import io.lightraft.common.HowTo;
import io.lightraft.common.NodeId;
import java.util.Map;
import java.util.TreeMap;

/**
 * Warns when members get different last digits from sin(), exp() and similar functions, as another kind of processor
 * does. Owned by the raft loop.
 */
public final class MathFingerprints {

    private final String own;
    private final HowTo howTo;
    private final Quarantine alarms;

    /** The fingerprints that differ from this node's, by raft id. */
    private final Map<Long, String> others = new TreeMap<>();

    /**
     * Creates the check of one node.
     *
     * @param own this machine's fingerprint; empty when it is not known, and then nothing is compared
     */
    public MathFingerprints(String own, Quarantine alarms, HowTo howTo) {
        this.howTo = howTo;
        this.own = own;
        this.alarms = alarms;
    }

    /**
     * Compares a peer's fingerprint with this node's.
     *
     * @param fingerprint empty if the peer's release does not report one
     */
    public void compare(long peer, String fingerprint) {
        if (own.isEmpty() || fingerprint.isEmpty() || fingerprint.equals(own)) {
            others.remove(peer);
        } else {
            others.put(peer, fingerprint);
        }
        alarms.setMathWarning(
                others.isEmpty()
                        ? null
                        : NodeId.namesOfRaftIds(others.keySet()) + (others.size() == 1 ? " computes" : " compute")
                                + " sin(), exp() and similar functions with different rounding from this node:"
                                + " the processor or the C library differs. Rows that store such results may"
                                + " differ between nodes until you run " + howTo.verify() + ".");
    }
}
