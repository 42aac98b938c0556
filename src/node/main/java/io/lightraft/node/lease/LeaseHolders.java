package io.lightraft.node.lease;

import io.lightraft.raft.Raft;
import java.util.HashMap;
import java.util.Map;

/**
 * The followers that have asked the leader of one term for a lease, and how far their leases let it commit. A holder
 * counts until its lease has run out, even if it is removed from the cluster, restarts or loses its disk.
 */
final class LeaseHolders {

    private static final long LONG_AGO_MILLIS = ClockReading.LONG_AGO.monotonicMillis();

    private static final class Applicant {
        final Promptness promptness = new Promptness();
        long receivedIndex;
        long askedMillis = LONG_AGO_MILLIS;
        long heldUntilMillis = LONG_AGO_MILLIS;
    }

    private final Raft raft;
    private final int waitMillis;
    private final Map<Long, Applicant> applicants = new HashMap<>();

    LeaseHolders(Raft raft, int waitMillis) {
        this.raft = raft;
        this.waitMillis = waitMillis;
    }

    /**
     * Decides on a member's request, and records the lease if it is granted.
     *
     * @param stamp when the stamp behind the leader's own lease was sent
     */
    boolean grant(long node, ClockReading stamp, long nowMillis) {
        Applicant applicant = applicants.computeIfAbsent(node, id -> new Applicant());
        applicant.askedMillis = nowMillis;
        observe(node, applicant, nowMillis);
        boolean isGranted = applicant.promptness.deservesLease(nowMillis);
        if (isGranted) {
            applicant.heldUntilMillis = stamp.monotonicMillis() + waitMillis;
        }
        return isGranted;
    }

    void received(long node, long index) {
        Applicant applicant = applicants.get(node);
        if (applicant != null) {
            applicant.receivedIndex = Math.max(applicant.receivedIndex, index);
        }
    }

    /** Returns the last entry that all holders have received; {@link Long#MAX_VALUE} if there is no holder. */
    long commitLimit(long nowMillis) {
        long limit = Long.MAX_VALUE;
        for (Map.Entry<Long, Applicant> entry : applicants.entrySet()) {
            Applicant applicant = entry.getValue();
            observe(entry.getKey(), applicant, nowMillis);
            if (nowMillis < applicant.heldUntilMillis) {
                limit = Math.min(limit, applicant.receivedIndex);
            }
        }
        return limit;
    }

    private void observe(long node, Applicant applicant, long nowMillis) {
        // An acknowledgement is a receipt too, only a slower one.
        applicant.receivedIndex = Math.max(applicant.receivedIndex, raft.matchIndex(node));
        boolean sendsReceipts = nowMillis - applicant.askedMillis < waitMillis;
        if (sendsReceipts || applicant.promptness.isTiming()) {
            applicant.promptness.observe(
                    nowMillis, raft.replicatedIndex(), applicant.receivedIndex, applicant.heldUntilMillis);
        }
    }

    boolean mayHoldLease(long node, long nowMillis) {
        Applicant applicant = applicants.get(node);
        return applicant != null && nowMillis < applicant.heldUntilMillis;
    }
}
