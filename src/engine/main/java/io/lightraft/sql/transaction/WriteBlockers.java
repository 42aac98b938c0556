package io.lightraft.sql.transaction;

import io.lightraft.node.api.state.WriteBlocker;
import io.lightraft.sql.transaction.leader.TransactionState.Exclusive;
import io.lightraft.sql.transaction.report.TransactionReport.State;
import io.lightraft.sql.watchdog.Watchdog;
import java.time.Duration;
import java.util.Collection;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Describes the statement that keeps all other writes waiting, for the node's health. */
final class WriteBlockers {

    /** Longer than any work without the write lock may take, and than an interrupted statement needs to end. */
    private static final Duration MAX_TIME = Duration.ofSeconds(3);

    private static final WriteBlocker STUCK = new WriteBlocker(
            "a statement in a transaction can't be interrupted, and blocks this node's database"
                    + " until it ends. This node is transferring its leadership; restart it to end the"
                    + " statement sooner",
            true);

    private static final WriteBlocker HUNG = new WriteBlocker(
            "its database does not respond to a statement in a transaction; check the disk", /* stuck= */ true);

    private WriteBlockers() {}

    /** Returns the blocker, or null if there is none. */
    static @Nullable WriteBlocker find(Collection<ServedTransaction> open, Watchdog watchdog, long nowNanos) {
        if (watchdog.isWriterHung()) {
            return HUNG;
        }
        for (ServedTransaction served : open) {
            if (served.transaction.state() instanceof Exclusive) {
                long millis = served.activity() == State.RUNNING ? served.millisSinceProgress(nowNanos) : 0;
                return millis < MAX_TIME.toMillis() ? null : slow(served.transaction.id(), millis);
            }
        }
        return watchdog.isWriterStuck() ? STUCK : null;
    }

    private static WriteBlocker slow(UUID id, long millis) {
        return new WriteBlocker(
                "a statement has been running with the write lock for " + millis / 1000
                        + " s, and other writes wait. To cancel it: DELETE /admin/transactions/"
                        + id,
                false);
    }
}
