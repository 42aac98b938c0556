package io.lightraft.node.lease;

import io.lightraft.node.transport.frame.Frame;
import java.util.HashMap;
import java.util.Map;

/** The lease of a follower or learner in one term, and the read point that goes with it. */
final class FollowerLease {

    private final int leaseMillis;

    /** When each request was sent whose answer can still bring a lease, by its context. */
    private final Map<String, ClockReading> requests = new HashMap<>();

    private ClockReading lastRequest = ClockReading.LONG_AGO;
    private ClockReading end = ClockReading.LONG_AGO;
    private long receivedIndex;
    private long grantedIndex;

    FollowerLease(int leaseMillis) {
        this.leaseMillis = leaseMillis;
    }

    /** Records a request that is about to be sent. No other run of the process may ever use its context. */
    void asking(String context, ClockReading now) {
        requests.values().removeIf(sent -> now.millisUntil(sent.plus(leaseMillis)) <= 0);
        requests.put(context, now);
        lastRequest = now;
    }

    /** Takes the lease from an answer. It runs from the request, because the answer may have taken any time. */
    void answered(Frame.LeaseAnswer answer) {
        ClockReading asked = requests.remove(answer.context());
        if (asked == null || answer.millis() <= 0) {
            return;
        }
        grantedIndex = Math.max(grantedIndex, answer.lastIndex());
        ClockReading granted = asked.plus(answer.millis());
        if (granted.monotonicMillis() >= end.monotonicMillis()) {
            end = granted;
        }
    }

    /** Records that the log matches the leader's up to an index. Returns whether that is news. */
    boolean received(long index) {
        boolean isNew = index > receivedIndex;
        receivedIndex = Math.max(receivedIndex, index);
        return isNew;
    }

    ClockReading lastRequest() {
        return lastRequest;
    }

    ClockReading end() {
        return end;
    }

    /** The leader may commit up to here without asking this node again. */
    long readPoint() {
        return Math.max(receivedIndex, grantedIndex);
    }

    /** Whether this node's entries up to the read point are known to be the leader's. */
    boolean hasEntriesOfReadPoint() {
        return receivedIndex >= grantedIndex;
    }
}
