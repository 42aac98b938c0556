package io.lightraft.node.membership;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Fault;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.PeerStatus;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/**
 * Tells a leader which members a change may count on. It measures in rounds: a member has caught up if, since the round
 * began, it has answered a heartbeat and has stored all that was committed by then. Owned by the raft loop.
 */
public final class CaughtUpMembers {

    private final Raft raft;
    private final LongPredicate isConnected;
    private final LongFunction<Fault> faults;
    private final int roundTicks;
    private final Set<Long> answered = new HashSet<>();
    private long committed;
    private int ticks;

    /**
     * Begins the first round.
     *
     * @param faults the fault that the member with this raft id reports
     * @param roundTicks the longest round; at least two heartbeats
     */
    public CaughtUpMembers(Raft raft, LongPredicate isConnected, LongFunction<Fault> faults, int roundTicks) {
        this.raft = raft;
        this.isConnected = isConnected;
        this.faults = faults;
        this.roundTicks = roundTicks;
    }

    public void answeredHeartbeat(long id) {
        answered.add(id);
    }

    void beginRound() {
        answered.clear();
        committed = raft.commitIndex();
        ticks = 0;
    }

    void tick() {
        ticks++;
    }

    boolean isRoundOver() {
        return ticks >= roundTicks;
    }

    boolean isConnected(long id) {
        return isConnected.test(id);
    }

    boolean has(long id) {
        return whyNot(id).isEmpty();
    }

    /** Names those of the members that have not caught up, each with the reason. */
    String describeMissing(Collection<Long> ids) {
        return ids.stream()
                .flatMap(id -> whyNot(id).map(why -> "node " + NodeId.ofRaftId(id) + " (" + why + ")").stream())
                .collect(Collectors.joining(", "));
    }

    private Optional<String> whyNot(long id) {
        if (id == raft.id()) {
            return Optional.empty();
        }
        PeerStatus peer = raft.peers().get(id);
        Fault fault = faults.apply(id);
        if (peer == null || !isConnected(id) || !answered.contains(id)) {
            return Optional.of("no response");
        } else if (!fault.keepsUp() && fault != Fault.LOG_SLOW) { // the round shows whether a slow disk is fast enough
            return Optional.of(fault.description());
        }
        return peer.matchIndex() >= Math.max(1, committed) ? Optional.empty() : Optional.of("still behind");
    }
}
