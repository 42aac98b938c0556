package io.lightraft.node.api;

import io.lightraft.common.NodeId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a replica knows of itself and the cluster at one moment.
 *
 * @param leaderId the leader's node index, null when unknown
 * @param ready whether it knows a leader, and has applied all that was committed when it learned of that leader
 * @param failure why the node stopped; null while it runs
 * @param impediment what keeps a running node from doing all of its work; null when nothing does
 * @param clocks which nodes' clocks differ from this one's by more than a second; null when none does
 * @param counts numbers for monitoring
 * @param waitsFor one line on what a node without data waits for; null once it is part of a cluster
 */
public record ReplicaStatus(
        NodeId nodeId,
        NodeRole role,
        long term,
        @Nullable NodeId leaderId,
        long commitIndex,
        long lastApplied,
        long lastLogIndex,
        long firstLogIndex,
        long snapshotIndex,
        boolean ready,
        @Nullable String failure,
        @Nullable String impediment,
        @Nullable String clocks,
        Counts counts,
        List<MemberStatus> members,
        Condition condition,
        @Nullable String waitsFor) {

    /** Creates a status without known faults. */
    public ReplicaStatus(
            NodeId nodeId,
            NodeRole role,
            long term,
            @Nullable NodeId leaderId,
            long commitIndex,
            long lastApplied,
            long lastLogIndex,
            long firstLogIndex,
            long snapshotIndex,
            boolean ready,
            @Nullable String failure,
            @Nullable String impediment,
            @Nullable String clocks,
            Counts counts,
            List<MemberStatus> members) {
        this(
                nodeId,
                role,
                term,
                leaderId,
                commitIndex,
                lastApplied,
                lastLogIndex,
                firstLogIndex,
                snapshotIndex,
                ready,
                failure,
                impediment,
                clocks,
                counts,
                members,
                Condition.GOOD,
                null);
    }

    /**
     * How this node compares with the others.
     *
     * @param peerFaults the faults that other members report of themselves
     * @param clockOffsetMillis how far this node's clock is ahead of the median of the voters' clocks
     * @param lags see {@link Replicator#isLeaderAhead}
     */
    public record Condition(Fault fault, Map<NodeId, Fault> peerFaults, long clockOffsetMillis, boolean lags) {

        public static final Condition GOOD = new Condition(Fault.NONE, Map.of(), 0, false);

        /** Whether the log's disk hangs on this node, or on another one that still reports. */
        public boolean hasHungDisk() {
            return fault == Fault.LOG_STALLED || peerFaults.containsValue(Fault.LOG_STALLED);
        }
    }

    /**
     * Numbers for monitoring.
     *
     * @param leaderChanges how often this node learned of a new leader, or of the same leader in a new term
     * @param snapshotsInstalled how often this node's state was replaced by another node's
     * @param waitingWriters on the leader, how many writers wait for a transaction's write lock
     */
    public record Counts(long leaderChanges, long snapshotsInstalled, int waitingWriters) {

        public static final Counts NONE = new Counts(0, 0, 0);
    }

    /** Returns what is wrong with a member, as far as this node knows. */
    public Fault faultOf(NodeId member) {
        return member.equals(nodeId)
                ? condition.fault()
                : condition.peerFaults().getOrDefault(member, Fault.NONE);
    }

    /** Returns a copy that is marked as not ready, for a replica that no longer answers. */
    public ReplicaStatus outdated() {
        return notReady(role, leaderId, failure, impediment, clocks);
    }

    /** Returns a copy for a replica that has since stopped for this reason. */
    public ReplicaStatus failed(String reason) {
        return notReady(NodeRole.STOPPED, null, reason, null, null);
    }

    private ReplicaStatus notReady(
            NodeRole newRole,
            @Nullable NodeId newLeaderId,
            @Nullable String newFailure,
            @Nullable String newImpediment,
            @Nullable String newClocks) {
        return new ReplicaStatus(
                nodeId,
                newRole,
                term,
                newLeaderId,
                commitIndex,
                lastApplied,
                lastLogIndex,
                firstLogIndex,
                snapshotIndex,
                false,
                newFailure,
                newImpediment,
                newClocks,
                counts,
                members,
                condition,
                waitsFor);
    }

    /**
     * One member, as this node sees it.
     *
     * @param voter false for a learner
     * @param leader whether it is the leader, as far as this node knows
     * @param matchIndex the index up to which its log is known to match the leader's; null unless this node is the
     *     leader
     * @param lag how many entries it is behind the leader's log; null unless this node is the leader
     * @param reachable whether this node is connected to it
     */
    public record MemberStatus(
            Member member,
            boolean voter,
            boolean leader,
            @Nullable Long matchIndex,
            @Nullable Long lag,
            @Nullable Boolean reachable) {

        public MemberRole role() {
            return voter ? MemberRole.VOTER : MemberRole.LEARNER;
        }
    }
}
