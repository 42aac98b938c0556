package io.lightraft.node.snapshot;

import io.lightraft.node.api.ReplicaConfig;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.PeerStatus;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps entries in the leader's log for followers that were sent a snapshot, until they have caught up.
 *
 * <pre>
 *   snapshot of index 100 sent       the log grows to 150
 *   follower has installed it        needs 101 to 150, while the log grows to 160
 *   follower has 150                 needs 151 to 160
 * </pre>
 *
 * If the log were compacted to 120 meanwhile, the follower would need another snapshot, and then another. So the log
 * keeps all entries after 100, and later all after the last one that the follower has acknowledged. It has caught up
 * when one of these rounds takes no longer than a heartbeat (Raft thesis, §4.2.1). Nothing is kept for a follower that
 * has been silent for long.
 *
 * <p>Owned by the raft loop.
 */
public final class FollowerCatchUp {

    public interface Effects {

        /** Sends the message and the snapshot's file, and then tells the core whether they arrived. */
        void sendSnapshot(Message.InstallSnapshot message);

        /** Keeps all entries after this index in the log. {@link Long#MAX_VALUE} lifts the limit. */
        default void keepLogAfter(long index) {}
    }

    /** The log keeps nothing for a follower that is silent for longer than this. A restart takes less. */
    static final int SILENT_ELECTION_TIMEOUTS = 30;

    /** One follower that catches up. */
    private final class CatchUp {

        private final long snapshotIndex;
        private long keptIndex;
        /** Whether the follower has received the whole snapshot, and the core has not asked for another one since. */
        private boolean delivered;

        private long roundGoal = raft.lastIndex();
        private int roundTicks;
        private int silentTicks;

        CatchUp(long snapshotIndex) {
            this.snapshotIndex = snapshotIndex;
            keptIndex = snapshotIndex;
        }

        /**
         * Counts a tick, and returns whether the log no longer needs to keep entries for this follower.
         *
         * @param peer null when it is no longer a member, or this node does not lead
         */
        boolean isOver(@Nullable PeerStatus peer) {
            if (peer == null) {
                return true;
            }
            roundTicks++;
            silentTicks = peer.recentActive() ? 0 : silentTicks + 1;
            keptIndex = Math.max(snapshotIndex, peer.matchIndex());
            return silentTicks > maxSilentTicks || peer.replicating() && endsShortRound(peer);
        }

        private boolean endsShortRound(PeerStatus peer) {
            if (peer.matchIndex() < roundGoal) {
                return false;
            }
            boolean isShort = roundTicks <= maxRoundTicks;
            roundGoal = raft.lastIndex();
            roundTicks = 0;
            return isShort;
        }
    }

    private final Raft raft;
    private final int maxSilentTicks;
    private final int maxRoundTicks;
    private final Effects effects;
    private final Map<Long, CatchUp> followers = new HashMap<>();

    public FollowerCatchUp(Raft raft, ReplicaConfig config, Effects effects) {
        this.raft = raft;
        this.maxSilentTicks = SILENT_ELECTION_TIMEOUTS * config.electionTimeoutTicks();
        this.maxRoundTicks = config.heartbeatTicks();
        this.effects = effects;
    }

    /**
     * Sends a snapshot to a follower, which begins to catch up. A slow disk may delay the follower's rejections from
     * before the last snapshot, and they make the core ask for another one. So the first request after a delivery only
     * probes the follower again.
     */
    public void send(Message.InstallSnapshot message) {
        CatchUp last = followers.get(message.to());
        if (last != null && last.delivered) {
            last.delivered = false;
            raft.reportSnapshot(message.to(), true);
            return;
        }
        followers.put(message.to(), new CatchUp(message.snapshot().metadata().index()));
        keepLog();
        effects.sendSnapshot(message);
    }

    /** Called when {@link Effects#sendSnapshot} has finished. */
    public void sent(long to, boolean delivered) {
        CatchUp follower = followers.get(to);
        if (follower != null) {
            follower.delivered = delivered;
        }
        raft.reportSnapshot(to, delivered);
    }

    public void tick() {
        if (!followers.isEmpty()) {
            Map<Long, PeerStatus> peers = raft.peers();
            followers.entrySet().removeIf(entry -> entry.getValue().isOver(peers.get(entry.getKey())));
            keepLog();
        }
    }

    private void keepLog() {
        effects.keepLogAfter(followers.values().stream()
                .mapToLong(follower -> follower.keptIndex)
                .min()
                .orElse(Long.MAX_VALUE));
    }
}
