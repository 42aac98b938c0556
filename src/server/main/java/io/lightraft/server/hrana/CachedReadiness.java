package io.lightraft.server.hrana;

import io.lightraft.node.api.ReplicaStatus;

/** What decides whether this node's connections should move to the leader. Cheap enough to ask for every reply. */
final class CachedReadiness {

    static final long REFRESH_MILLIS = 1_000;

    /** Every node is briefly not ready after an election. */
    private static final int UNREADY_REFRESHES = 2;

    private final HranaApi.Node node;
    private volatile boolean asked;
    private volatile int unreadyRefreshes;

    CachedReadiness(HranaApi.Node node) {
        this.node = node;
    }

    boolean leads() {
        return node.leadership().get().isLeader();
    }

    /** Whether this node stays unready although the cluster has a leader. */
    boolean lags() {
        if (!asked) {
            asked = true;
        }
        return unreadyRefreshes >= UNREADY_REFRESHES;
    }

    /** Called by one thread, at regular intervals. */
    void refresh() {
        int before = unreadyRefreshes;
        if (asked || before > 0) {
            asked = false;
            ReplicaStatus now = node.status().get();
            unreadyRefreshes = now.ready() || now.leaderId() == null ? 0 : Math.min(before + 1, UNREADY_REFRESHES);
        }
    }
}
