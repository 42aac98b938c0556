package io.lightraft.node.lease;

import io.lightraft.raft.Raft;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The lease of the leader of one term. It runs from when the leader sent a stamp that a majority has answered. */
final class LeaderLease {

    private final Raft raft;
    private final int leaseMillis;

    /** When each stamp was sent that can still extend the lease, by its number. */
    private final NavigableMap<Long, ClockReading> unconfirmed = new TreeMap<>();
    /** The number of the newest stamp that each node has answered. */
    private final Map<Long, Long> answered = new HashMap<>();

    private long stamps;
    private ClockReading lastStamp = ClockReading.LONG_AGO;
    private ClockReading start = ClockReading.LONG_AGO;

    LeaderLease(Raft raft, int leaseMillis) {
        this.raft = raft;
        this.leaseMillis = leaseMillis;
    }

    /** Records a stamp that is about to be sent, and returns its number. */
    long stamp(ClockReading now) {
        unconfirmed.values().removeIf(sent -> now.millisUntil(sent.plus(leaseMillis)) <= 0);
        unconfirmed.put(++stamps, now);
        lastStamp = now;
        answered(raft.id(), stamps);
        return stamps;
    }

    void answered(long node, long number) {
        answered.merge(node, number, Math::max);
        long confirmed = raft.reachedByMajority(id -> answered.getOrDefault(id, 0L));
        ClockReading sent = unconfirmed.get(confirmed);
        if (sent != null) {
            start = sent;
            unconfirmed.headMap(confirmed, true).clear();
        }
    }

    ClockReading lastStamp() {
        return lastStamp;
    }

    /** Returns when the stamp behind the lease was sent. */
    ClockReading start() {
        return start;
    }

    /** Until it has committed an entry itself, a leader doesn't know how far its predecessor had committed. */
    ClockReading end() {
        return raft.hasCommittedInTerm() ? start.plus(leaseMillis) : ClockReading.LONG_AGO;
    }
}
