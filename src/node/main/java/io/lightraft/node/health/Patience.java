package io.lightraft.node.health;

import io.lightraft.node.api.ReplicaConfig;

/**
 * All limits by which progress is judged. They grow with the election timeout, but don't shrink below those of its
 * default: a fast network doesn't make disks and garbage collectors faster.
 */
record Patience(long electionMillis) {

    private static final long MIN_UNIT_MILLIS = 1_000;

    static Patience of(ReplicaConfig config) {
        return new Patience((long) config.electionTimeoutTicks() * config.tickMillis());
    }

    /** A pause of this length is no fault yet, and a peer's report holds for as long. */
    long hiccupMillis() {
        return Math.max(MIN_UNIT_MILLIS, electionMillis);
    }

    /** An entry that is overdue by more than this is late. */
    long lateMillis() {
        return hiccupMillis() / 10;
    }

    /** A node that finishes nothing for this long has stalled. */
    long stalledMillis() {
        return 3 * hiccupMillis();
    }

    /** A node is slow if it is this far behind, or has been late for this long. */
    long slowMillis() {
        return 5 * hiccupMillis();
    }

    /** A fault is forgotten if there has been no new sign of it for this long. */
    long forgetMillis() {
        return 10 * hiccupMillis();
    }

    /** A disk that is silent for this long hangs, even if no majority can show it by going on without it. */
    long hungMillis() {
        return 15 * hiccupMillis();
    }

    /** For this long a node that was a slow leader doesn't take over from another slow leader. */
    long probationMillis() {
        return 300 * hiccupMillis();
    }

    /** How long a faulty node waits for another one to be elected. It may be the only one with all entries. */
    long leaderlessMillis() {
        return 3 * electionMillis;
    }
}
