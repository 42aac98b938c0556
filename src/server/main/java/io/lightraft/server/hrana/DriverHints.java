package io.lightraft.server.hrana;

import io.lightraft.sql.Session;
import org.jspecify.annotations.Nullable;

/** What the end of a reply tells the driver, to save it a hop or a round trip. Created before the request runs. */
final class DriverHints {

    private final ClientStream stream;
    private final CachedReadiness node;
    private final boolean dependedOnLeader;
    private final long earlierLockingWrites;

    DriverHints(ClientStream stream, CachedReadiness node) {
        this.stream = stream;
        this.node = node;
        dependedOnLeader = stream.session.dependsOnLeader();
        earlierLockingWrites = stream.session.lockingWrites();
    }

    /** Returns the baton for a move to the leader, if the request has ended a transaction that needed it, or this node lags. */
    @Nullable
    String portableBaton() {
        boolean usedLeader = dependedOnLeader || stream.session.lockingWrites() > earlierLockingWrites;
        boolean moves =
                (usedLeader || node.lags()) && !stream.isExpired() && !stream.isInTransaction() && !node.leads();
        return moves ? PortableBaton.of(stream.session.state()) : null;
    }

    /** Whether the open transaction has only read, so that the driver may end it along with its next request. */
    boolean mayDeferCommit() {
        Session session = stream.session;
        // On a follower the COMMIT is needed, to offer the move.
        return session.hasOnlyRead() && (!session.dependsOnLeader() || node.leads());
    }
}
