package io.lightraft.node.health;

import io.lightraft.common.NodeId;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.FrameSender;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns when the wall clocks of the nodes differ. Users see the leader's clock in CURRENT_TIMESTAMP; nothing else depends on
 * it. Owned by the raft loop.
 */
public final class ClockSkewDetector {

    private static final Logger log = LoggerFactory.getLogger(ClockSkewDetector.class);
    private static final long MAX_SKEW_MILLIS = 1000;

    /** How far a peer's clock was ahead of this node's, according to its last two messages. */
    private record ClockOffset(long lastMillis, long beforeMillis) {

        /** Returns the greater of the two, as a delayed message makes the peer's clock look late, never early. */
        long millis() {
            return Math.max(lastMillis, beforeMillis);
        }
    }

    private final LongSupplier wallClockMillis;
    private final PeerContacts contacts;
    private final FrameSender sender;
    private final Map<Long, ClockOffset> peers = new TreeMap<>();
    private String logged = "";

    public ClockSkewDetector(LongSupplier wallClockMillis, PeerContacts contacts, FrameSender sender) {
        this.wallClockMillis = wallClockMillis;
        this.contacts = contacts;
        this.sender = sender;
    }

    /** Sends this node's time to the other members. Call it every few seconds. */
    public void sendClock(List<Long> others) {
        peers.keySet().retainAll(others);
        others.stream()
                .filter(peer -> contacts.newestRules(peer) > 0)
                .forEach(peer -> sender.send(peer, new Frame.Clock(wallClockMillis.getAsLong())));
    }

    /**
     * Records a peer's time.
     *
     * @param clockMillis the peer's clock when it sent the frame
     */
    public void received(long peer, long clockMillis) {
        long ahead = clockMillis - wallClockMillis.getAsLong();
        ClockOffset before = peers.get(peer);
        peers.put(peer, new ClockOffset(ahead, before == null ? 0 : before.lastMillis));
        logChange();
    }

    /** Describes which peers' clocks differ from this node's, or returns null if none does. */
    @Nullable
    public String differences() {
        String text = peers.entrySet().stream()
                .filter(peer -> Math.abs(peer.getValue().millis()) > MAX_SKEW_MILLIS)
                .map(peer -> "node " + NodeId.ofRaftId(peer.getKey()) + "'s clock is "
                        + inWords(peer.getValue().millis()) + " this node's")
                .collect(Collectors.joining(", "));
        return text.isEmpty() ? null : "the clocks differ: " + text;
    }

    /** Logs only when a peer's clock starts or stops differing, not each time it drifts further. */
    private void logChange() {
        String skewed = peers.entrySet().stream()
                .filter(peer -> Math.abs(peer.getValue().millis()) > MAX_SKEW_MILLIS)
                .map(peer -> peer.getKey() + (peer.getValue().millis() > 0 ? "+" : "-"))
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
