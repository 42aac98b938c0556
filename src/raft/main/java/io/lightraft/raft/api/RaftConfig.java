package io.lightraft.raft.api;

import java.util.EnumSet;
import java.util.Set;

/**
 * The settings of one core. A node runs with {@link #production}.
 *
 * @param id this node's raft id, at least 1
 * @param electionTimeoutTicks the minimum number of ticks without a leader before a follower campaigns; the maximum is
 *     {@code 2 * electionTimeoutTicks - 1}
 * @param heartbeatTicks the ticks between a leader's heartbeats; fewer than {@code electionTimeoutTicks}
 * @param appliedIndex the last entry applied when the core was started; entries up to it are not handed out again
 * @param confState the membership as of {@code appliedIndex}
 * @param seed the seed for randomizing election timeouts; the same seed and inputs give the same outputs
 */
public record RaftConfig(
        long id,
        int electionTimeoutTicks,
        int heartbeatTicks,
        long appliedIndex,
        ConfState confState,
        long seed,
        Limits limits,
        Set<Feature> features) {

    /** An optional behaviour of the core. Unless noted otherwise, etcd has it too. */
    public enum Feature {

        // In production:

        /**
         * A leader that has not heard from a majority for an election timeout steps down, and a node that hears from a
         * leader ignores campaigns (thesis §6.2, §4.2.3).
         */
        CHECK_QUORUM,
        /** A campaign begins with a poll that changes no term (thesis §9.6). */
        PRE_VOTE,

        // In production, and not in etcd:

        /**
         * Keeps the cluster available after any membership change, wherever the change was interrupted. A leader
         * appends nothing after its own removal. A joint configuration is left even after a failed transfer. A
         * non-voter tells candidates what is committed. A node accepts a snapshot that was made before it was added.
         */
        LIVE_AFTER_CHANGES,
        /**
         * Makes a new commit index cheap. Sent by itself, it gets no response, and it goes to disk only with the next
         * entries. Either would otherwise cost as much as another write. Heartbeats repeat the commit index, and a
         * restarted node learns it again.
         */
        QUIET_COMMITS,

        // Only for etcd's test files:

        /** Committed entries are handed out to be applied before this node has them on disk. */
        APPLY_BEFORE_STORED,
        /** A candidate asks for votes before its term is on disk. Unsafe: after a crash it may lead that term again. */
        CAMPAIGN_BEFORE_STORED,
        /** A leader steps down when its own removal or demotion is applied. Production transfers the leadership. */
        STEP_DOWN_ON_REMOVAL,
        /** A follower sends proposals on to the leader. In production the node does that, with retries. */
        PROPOSAL_FORWARDING,
        /** A leader answers reads without a round of heartbeats (thesis §6.4.1). Unsafe if clocks jump or drift. */
        LEASE_BASED_READS,
        /** A leader appends membership changes without checking them. */
        UNCHECKED_CONF_CHANGES
    }

    /**
     * The size limits of the core.
     *
     * @param maxSizePerMessageBytes the size of the entries in one append; at least one entry is sent, however large
     * @param maxCommittedSizePerReadyBytes the size of the committed entries that are handed out and not yet applied;
     *     at least one entry is handed out
     * @param maxUncommittedBytes the uncommitted payload in the leader's log; proposals beyond it are dropped
     * @param maxInflightMessages the number of appends in flight to one peer
     * @param maxInflightBytes the payload of the appends in flight to one peer, 0 for no limit
     */
    public record Limits(
            long maxSizePerMessageBytes,
            long maxCommittedSizePerReadyBytes,
            long maxUncommittedBytes,
            int maxInflightMessages,
            long maxInflightBytes) {

        /**
         * The production limits. More than 8 MiB in flight to one peer would overflow the transport's queue and be
         * dropped.
         */
        public static final Limits PRODUCTION = new Limits(1 << 20, 4 << 20, 64 << 20, 256, 8 << 20);

        public Limits {
            require(maxInflightMessages > 0, "maxInflightMessages must be at least 1");
            require(
                    maxInflightBytes == 0 || maxInflightBytes >= maxSizePerMessageBytes,
                    "maxInflightBytes must be 0 or at least maxSizePerMessageBytes");
        }
    }

    public RaftConfig {
        require(id > 0 && id < Message.APPLY_THREAD, "id must be at least 1");
        require(heartbeatTicks > 0, "heartbeatTicks must be at least 1");
        require(electionTimeoutTicks > heartbeatTicks, "electionTimeoutTicks must be more than heartbeatTicks");
        require(
                !features.contains(Feature.LEASE_BASED_READS) || features.contains(Feature.CHECK_QUORUM),
                "LEASE_BASED_READS requires CHECK_QUORUM");
        features = Set.copyOf(features);
    }

    private static void require(boolean holds, String message) {
        if (!holds) {
            throw new IllegalArgumentException(message);
        }
    }

    /** Returns settings with the production limits and features. The parameters are those of the record. */
    public static RaftConfig production(
            long id, int electionTimeoutTicks, int heartbeatTicks, long appliedIndex, ConfState confState, long seed) {
        return new RaftConfig(
                id,
                electionTimeoutTicks,
                heartbeatTicks,
                appliedIndex,
                confState,
                seed,
                Limits.PRODUCTION,
                EnumSet.of(Feature.CHECK_QUORUM, Feature.PRE_VOTE, Feature.LIVE_AFTER_CHANGES, Feature.QUIET_COMMITS));
    }

    public boolean has(Feature feature) {
        return features.contains(feature);
    }
}
