package io.lightraft.server.hrana;

import io.lightraft.node.api.Leadership;
import io.lightraft.sql.Session;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the end of a reply tells the driver, to save it a hop or a round trip. Created before the request runs. */
final class DriverHints {

    private final ClientStream stream;
    private final Supplier<Leadership> leadership;
    private final boolean usedLeader;

    DriverHints(ClientStream stream, Supplier<Leadership> leadership) {
        this.stream = stream;
        this.leadership = leadership;
        usedLeader = stream.session.isInLeaderTransaction();
    }

    /** Returns the baton for a move to the leader, if the request has ended a transaction that ran there. */
    @Nullable
    String portableBaton() {
        boolean moves =
                usedLeader && !stream.isInTransaction() && !leadership.get().isLeader();
        return moves ? PortableBaton.of(stream.session.state()) : null;
    }

    /** Whether the open transaction has only read, so that the driver may end it along with its next request. */
    boolean mayDeferCommit() {
        Session session = stream.session;
        // On a follower the COMMIT is needed, to offer the move.
        return session.hasOnlyRead()
                && (!session.isInLeaderTransaction() || leadership.get().isLeader());
    }
}
