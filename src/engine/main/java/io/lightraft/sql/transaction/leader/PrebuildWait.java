package io.lightraft.sql.transaction.leader;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.text.SchemaText;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.protocol.RequestDeadline;
import io.lightraft.sql.transaction.report.WaitReason;
import java.util.concurrent.CompletableFuture;

/** Lets all nodes sort the keys of a rehearsed CREATE INDEX before it takes the write lock; see {@link Command.Prebuild}. */
record PrebuildWait(LeaderTransaction transaction, LeaderServices leader) {

    /** Waits only for the leader. The other nodes do the same work meanwhile, and one of them may be down. */
    void run(String sql, RequestDeadline deadline) throws TransactionEndedException {
        if (!leader.machine().allowsPrebuilds() || SchemaText.indexedTable(sql).isEmpty()) {
            return;
        }
        CompletableFuture<?> built = leader.replicator()
                .propose(CommandCodec.encode(new Command.Prebuild(sql)), deadline.remaining())
                .thenCompose(applied -> leader.machine().whenPrebuilt());
        try {
            transaction.await(WaitReason.LEADER, built, deadline.remaining());
        } catch (ReplicaException e) {
            // The rest of the work is done when the statement is applied.
        }
    }
}
