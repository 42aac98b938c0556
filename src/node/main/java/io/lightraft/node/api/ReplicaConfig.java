package io.lightraft.node.api;

import io.lightraft.common.HowTo;
import io.lightraft.common.NodeId;
import java.util.List;

/**
 * The settings of one replica.
 *
 * @param nodeId this node's index
 * @param members the cluster as {@code lightraft.toml} describes it, this node included
 * @param tickMillis how long a tick of the core takes
 * @param heartbeatTicks ticks between a leader's heartbeats
 * @param electionTimeoutTicks the minimum number of ticks without a leader before a follower campaigns
 * @param logEntries how many applied entries stay in the log for lagging followers
 * @param verifyIntervalMillis the longest time between two comparisons of all content; 0 for no limit
 * @param howTo the advice that messages give
 */
public record ReplicaConfig(
        NodeId nodeId,
        List<Member> members,
        int tickMillis,
        int heartbeatTicks,
        int electionTimeoutTicks,
        long logEntries,
        UpgradePolicy upgrades,
        long verifyIntervalMillis,
        HowTo howTo) {

    private static final int TICKS_PER_HEARTBEAT = 5;

    public ReplicaConfig {
        members = List.copyOf(members);
    }

    /** Creates settings that put a newer version of the rules in force as soon as all members know it. */
    public ReplicaConfig(
            NodeId nodeId,
            List<Member> members,
            int tickMillis,
            int heartbeatTicks,
            int electionTimeoutTicks,
            long logEntries) {
        this(
                nodeId,
                members,
                tickMillis,
                heartbeatTicks,
                electionTimeoutTicks,
                logEntries,
                UpgradePolicy.AT_ONCE,
                0,
                HowTo.SERVER);
    }

    public ReplicaConfig with(UpgradePolicy upgrades, long verifyIntervalMillis, HowTo howTo) {
        return new ReplicaConfig(
                nodeId,
                members,
                tickMillis,
                heartbeatTicks,
                electionTimeoutTicks,
                logEntries,
                upgrades,
                verifyIntervalMillis,
                howTo);
    }

    /**
     * Creates settings from milliseconds instead of ticks. There are {@value #TICKS_PER_HEARTBEAT} ticks between
     * heartbeats, so that random election timeouts, which are whole ticks, seldom collide.
     */
    public static ReplicaConfig of(
            NodeId nodeId,
            List<Member> members,
            int heartbeatIntervalMillis,
            int electionTimeoutMillis,
            long logEntries) {
        int tickMillis = Math.max(1, heartbeatIntervalMillis / TICKS_PER_HEARTBEAT);
        return new ReplicaConfig(
                nodeId,
                members,
                tickMillis,
                Math.max(1, heartbeatIntervalMillis / tickMillis),
                Math.max(2, electionTimeoutMillis / tickMillis),
                logEntries);
    }

    /** Whether this is a single node without a port for others, so that its elections are of no interest. */
    public boolean isStandalone() {
        return members.size() == 1 && members.get(0).rpcAddress().isEmpty();
    }

    public long raftId() {
        return nodeId.raftId();
    }
}
