package io.lightraft.sql.transaction.leader;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.replay.RowListing;
import io.lightraft.sql.transaction.report.WaitReason;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Stores the listed rows of a transaction on all nodes until it ends. If its leader fails first, they expire.
 *
 * @param timeout for each part, which may have to wait for the holder of the write lock
 */
record StoredParts(LeaderTransaction transaction, LeaderServices leader, Duration timeout)
        implements RowListing.PartLog {
    /** Outlasts most holders of the write lock. Nobody waits for it. */
    private static final Duration DROP_TIMEOUT = Duration.ofMinutes(10);

    @Override
    public boolean append(Command.Part part) throws TransactionEndedException {
        if (part.number() == 0) {
            Command drop = Command.Assembled.dropping(part.command());
            transaction.afterEnd(() -> propose(drop, DROP_TIMEOUT));
        }
        try {
            transaction.await(WaitReason.LEADER, propose(part, timeout), timeout);
            return true;
        } catch (ReplicaException.DiskFull e) {
            return false;
        } catch (ReplicaException.OutcomeUnknown e) {
            throw new ReplicaException.Busy("busy: the deadline passed. The statement was not run; retry it.");
        }
    }

    private CompletableFuture<?> propose(Command command, Duration limit) {
        return leader.replicator().propose(CommandCodec.encode(command), limit);
    }
}
