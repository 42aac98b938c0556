package io.lightraft.node.health;

import io.lightraft.common.NodeId;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.FrameSender;
import io.lightraft.raft.Raft;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the wall clocks of the nodes, warns when they differ, and gives the time for log entries, by which the change
 * feed and idempotency keys expire. A peer's last reading is carried forward on this node's monotonic clock, so a jump of
 * this node's wall clock shows at once. Owned by the raft loop.
 */
public final class ClockSkewDetector {

    private static final Logger log = LoggerFactory.getLogger(ClockSkewDetector.class);
    private static final long MAX_SKEW_MILLIS = 1000;

    private static final long REPORT_INTERVAL_MILLIS = 5000;

    /** A clock that is further from the majority's is not used. Far more than a reading is delayed on its way. */
    private static final long WRONG_MILLIS = 10_000;

    /** A peer's wall clock less this node's monotonic one, according to its last two messages. */
    private record Reading(long lastMillis, long beforeMillis, long sinceMillis) {

        /** Messages in quick succession count as one, as the same pause may have delayed them all. */
        Reading followedBy(long millis, long nowMillis) {
            return nowMillis - sinceMillis < REPORT_INTERVAL_MILLIS / 2
                    ? new Reading(millis, beforeMillis, sinceMillis)
                    : new Reading(millis, lastMillis, nowMillis);
        }

        /** Returns the greater of the two, as a delayed message makes the peer's clock look late, never early. */
        long millis() {
            return Math.max(lastMillis, beforeMillis);
        }
    }

    private final Raft raft;
    private final FrameSender sender;
    private final Map<Long, Reading> peers = new TreeMap<>();

    /** The peers that were sent this node's time in the current interval. */
    private final Set<Long> told = new HashSet<>();

    private long nowMillis;

    /** This node's wall clock less its monotonic one. */
    private long ownMillis;

    private long intervalStartMillis;
    private long lastEntryMillis;
    private String logged = "";
    private volatile long correctionMillis;

    public ClockSkewDetector(Raft raft, FrameSender sender) {
        this.raft = raft;
        this.sender = sender;
    }

    public void now(long monotonicMillis, long wallMillis) {
        boolean jumped = Math.abs(wallMillis - monotonicMillis - ownMillis) > MAX_SKEW_MILLIS;
        nowMillis = monotonicMillis;
        ownMillis = wallMillis - monotonicMillis;
        if (jumped || nowMillis - intervalStartMillis >= REPORT_INTERVAL_MILLIS) {
            intervalStartMillis = nowMillis;
            told.clear();
        }
    }

    public void connected(long peer) {
        told.remove(peer);
    }

    /** Sends this node's time to the other members: every few seconds, after a jump, and on a new connection. */
    public void tick() {
        updateCorrection();
        List<Long> others = raft.otherMembers();
        if (raft.appliedIndex() > 0) { // a node without data doesn't know the members yet
            peers.keySet().retainAll(others);
        }
        for (long peer : others) {
            if (told.add(peer)) {
                sender.send(peer, new Frame.Clock(nowMillis + ownMillis));
            }
        }
    }

    /**
     * Records a peer's time.
     *
     * @param clockMillis the peer's clock when it sent the frame
     */
    public void received(long peer, long clockMillis) {
        Reading before = peers.get(peer);
        long millis = clockMillis - nowMillis;
        peers.put(
                peer,
                before == null ? new Reading(millis, ownMillis, nowMillis) : before.followedBy(millis, nowMillis));
        logChange();
    }

    /**
     * Returns what to add to this node's clock to get the time that the leader gives its entries. Small differences count
     * as none, because a reading is less exact than synchronized clocks are. May be called by any thread.
     */
    public long correctionMillis() {
        return correctionMillis;
    }

    private void updateCorrection() {
        Reading leader = peers.get(raft.leaderId());
        long ahead = leader != null && isNearMedian(leader)
                ? aheadMillis(leader)
                : clusterMillis() - (nowMillis + ownMillis);
        correctionMillis = Math.abs(ahead) > MAX_SKEW_MILLIS ? ahead : 0;
    }

    private boolean isNearMedian(Reading reading) {
        return Math.abs(reading.lastMillis() - medianMillis()) <= WRONG_MILLIS;
    }

    /** Notes the time in an entry that was applied. */
    public void applied(long entryMillis) {
        lastEntryMillis = entryMillis;
    }

    /**
     * Returns this node's time, unless it is far from the median. In a tie the earlier clock wins, so that nothing expires
     * early, unless the log shows that its time is long past.
     */
    public long clusterMillis() {
        long median = nowMillis + medianMillis();
        long own = nowMillis + ownMillis;
        boolean losesTie = own - median > WRONG_MILLIS && median > lastEntryMillis - WRONG_MILLIS;
        return losesTie || isOutvoted() ? median : own;
    }

    /** Whether a majority of the voters have clocks that are far ahead of this node's, or far behind it. */
    boolean isOutvoted() {
        int ahead = 0;
        int behind = 0;
        for (long voter : raft.confState().voters()) {
            Reading reading = peers.get(voter);
            long difference = reading == null ? 0 : reading.lastMillis() - ownMillis;
            ahead += difference > WRONG_MILLIS ? 1 : 0;
            behind += difference < -WRONG_MILLIS ? 1 : 0;
        }
        return Math.max(ahead, behind) > raft.confState().voters().size() / 2;
    }

    /** Returns how far this node's clock is ahead of the median. */
    long offsetMillis() {
        return ownMillis - medianMillis();
    }

    private long medianMillis() {
        List<Long> clocks = new ArrayList<>();
        for (long voter : raft.confState().voters()) {
            Reading reading = peers.get(voter);
            if (reading != null) {
                clocks.add(reading.lastMillis());
            } else if (voter == raft.id()) {
                clocks.add(ownMillis);
            }
        }
        clocks.sort(null);
        return clocks.isEmpty() ? ownMillis : clocks.get((clocks.size() - 1) / 2);
    }

    private long aheadMillis(Reading peer) {
        return peer.millis() - ownMillis;
    }

    /** Describes which peers' clocks differ from this node's, or returns null if none does. */
    @Nullable
    public String differences() {
        String text = peers.entrySet().stream()
                .filter(peer -> Math.abs(aheadMillis(peer.getValue())) > MAX_SKEW_MILLIS)
                .map(peer -> "node " + NodeId.ofRaftId(peer.getKey()) + "'s clock is "
                        + inWords(aheadMillis(peer.getValue())) + " this node's")
                .collect(Collectors.joining(", "));
        return text.isEmpty() ? null : "the clocks differ: " + text;
    }

    /** Logs only when a peer's clock starts or stops differing, not each time it drifts further. */
    private void logChange() {
        String skewed = peers.entrySet().stream()
                .filter(peer -> Math.abs(aheadMillis(peer.getValue())) > MAX_SKEW_MILLIS)
                .map(peer -> peer.getKey() + (aheadMillis(peer.getValue()) > 0 ? "+" : "-"))
                .collect(Collectors.joining());
        if (!skewed.equals(logged)) {
            logged = skewed;
            if (skewed.isEmpty()) {
                log.info("the clocks of the nodes agree again");
            } else {
                log.warn(
                        "{}. Synchronize them, for example with NTP: CURRENT_TIMESTAMP uses the leader's clock",
                        differences());
            }
        }
    }

    private static String inWords(long aheadMillis) {
        double seconds = Math.abs(aheadMillis) / 1000.0;
        String by = seconds < 120
                ? Math.round(seconds * 10) / 10.0 + " seconds"
                : seconds < 2 * 3600
                        ? Math.round(seconds / 60) + " minutes"
                        : seconds < 48 * 3600
                                ? Math.round(seconds / 3600) + " hours"
                                : Math.round(seconds / 86400) + " days";
        return by + (aheadMillis > 0 ? " ahead of" : " behind");
    }
}
