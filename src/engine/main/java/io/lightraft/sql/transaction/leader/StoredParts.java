package io.lightraft.sql.transaction.leader;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.replay.RowListing;
import io.lightraft.sql.transaction.report.WaitReason;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Stores the listed rows of a transaction on all nodes until it ends. If its leader fails first, they expire. */
record StoredParts(LeaderTransaction transaction, LeaderServices leader) implements RowListing.PartLog {
    /** For one part, which may have to wait for the holder of the write lock. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Override
    public boolean append(Command.Part part) throws TransactionEndedException {
        if (part.number() == 0) {
            UUID command = part.command();
            transaction.afterEnd(() -> drop(command));
        }
        try {
            transaction.await(WaitReason.LEADER, propose(part), TIMEOUT);
            return true;
        } catch (ReplicaException e) {
            return false;
        }
    }

    /** This count of parts is never complete, so the nodes drop them. Nobody waits for that. */
    private void drop(UUID command) {
        propose(new Command.Assembled(command, Integer.MAX_VALUE));
    }

    private CompletableFuture<?> propose(Command command) {
        return leader.replicator().propose(CommandCodec.encode(command), TIMEOUT);
    }
}
