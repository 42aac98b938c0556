package io.lightraft.node.poison;

import io.lightraft.node.health.PeerContacts;
import io.lightraft.node.transport.frame.Frame.Fate;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** What the other members have reported about the entry at which this node is stuck. Owned by the raft loop. */
final class FateReports {

    private static final int TIMEOUT_MILLIS = 4_000;

    private final PeerContacts contacts;
    private final int timeoutTicks;
    private final Map<Long, Fate> fates = new HashMap<>();

    /** The tick at which each member last reported. */
    private final Map<Long, Long> heard = new HashMap<>();

    private long ticks;

    FateReports(PeerContacts contacts, int tickMillis) {
        this.contacts = contacts;
        timeoutTicks = TIMEOUT_MILLIS / tickMillis;
    }

    void add(long from, Fate fate) {
        fates.put(from, fate);
        heard.put(from, ticks);
    }

    void clear() {
        fates.clear();
        heard.clear();
    }

    /**
     * Forgets old reports. A report that is not a promise expires unless it is repeated. Even a promise ends when its
     * sender loses its disk.
     */
    void tick() {
        ticks++;
        fates.keySet().removeIf(peer -> contacts.isBlank(peer) || !hasGivenUp(peer) && !isPresent(peer));
    }

    /** Whether a member has reported recently. */
    boolean isPresent(long peer) {
        Long last = heard.get(peer);
        return last != null && ticks - last <= timeoutTicks;
    }

    /** Whether a member has promised never to apply the entry. */
    boolean hasGivenUp(long peer) {
        Fate fate = fates.get(peer);
        return fate == Fate.GIVEN_UP || fate == Fate.FAILED;
    }

    /** Whether a member has reported that it could not apply the entry. */
    boolean hasFailed(long peer) {
        return fates.containsKey(peer) && !hasApplied(peer);
    }

    boolean hasApplied(long peer) {
        return fates.get(peer) == Fate.APPLIED;
    }

    boolean hasAnyApplied() {
        return fates.containsValue(Fate.APPLIED);
    }

    /** Returns a connected member that has applied the entry; 0 if there is none. */
    long connectedWithEntry() {
        return fates.keySet().stream()
                .filter(peer -> hasApplied(peer) && contacts.isConnected(peer))
                .min(Long::compare)
                .orElse(0L);
    }

    /** Returns those of the members from which there is no report. */
    Set<Long> unheardOf(Collection<Long> members) {
        Set<Long> unheard = new TreeSet<>(members);
        unheard.removeAll(fates.keySet());
        return unheard;
    }
}
