package io.lightraft.node.health;

import io.lightraft.node.transport.frame.Frame;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Which peers this node is connected to, and when it last heard from the leader. Owned by the raft loop. */
public final class PeerContacts {

    private final Set<Long> connected = new HashSet<>();
    private final Set<Long> dead = new HashSet<>();
    private final Set<Long> blank = new HashSet<>();
    private final Map<Long, Integer> newestRules = new HashMap<>();
    private volatile @Nullable Long leaderHeardMillis;

    public void connected(long peer) {
        connected.add(peer);
        dead.remove(peer);
    }

    public void lost(long peer) {
        connected.remove(peer);
    }

    /** Records that a peer's process has ended. */
    public void died(long peer) {
        connected.remove(peer);
        dead.add(peer);
    }

    /** Records whether a peer has data. It has, unless the frame is a Join or a Presence that says it is blank. */
    public void heard(long peer, Frame frame) {
        boolean isBlank = frame instanceof Frame.Join
                || frame instanceof Frame.Presence presence && presence.standing() == Frame.Standing.BLANK;
        if (isBlank) {
            blank.add(peer);
        } else {
            blank.remove(peer);
        }
    }

    /** Whether the peer is connected and has no data, because it is new or has lost it. */
    public boolean isBlank(long peer) {
        return isConnected(peer) && blank.contains(peer);
    }

    public boolean isDead(long peer) {
        return dead.contains(peer);
    }

    public boolean isConnected(long peer) {
        return connected.contains(peer);
    }

    /**
     * Records what a peer said when it opened a stream.
     *
     * @param version the newest version of the rules that its release knows
     */
    public void opened(long peer, int version) {
        newestRules.put(peer, version);
    }

    /** Returns the newest version of the rules that a peer knows, or 0 if it has not reported one. */
    public int newestRules(long peer) {
        return newestRules.getOrDefault(peer, 0);
    }

    /** Returns the running peers whose release doesn't know this version of the rules. */
    public List<Long> connectedBelow(int version) {
        return newestRules.keySet().stream()
                .filter(peer -> newestRules(peer) < version && isConnected(peer))
                .sorted()
                .toList();
    }

    public void heardOfLeader(long nowMillis) {
        leaderHeardMillis = nowMillis;
    }

    /** Returns how long ago this node last heard from a leader, or null if it never has. Thread-safe. */
    @Nullable
    public Duration leaderContactAge(long nowMillis) {
        Long heard = leaderHeardMillis;
        return heard == null ? null : Duration.ofMillis(Math.max(0, nowMillis - heard));
    }
}
