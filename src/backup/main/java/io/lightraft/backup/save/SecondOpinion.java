package io.lightraft.backup.save;

import io.lightraft.common.NodeId;
import io.lightraft.node.Replica;
import io.lightraft.node.api.ContentHashes;
import io.lightraft.sql.apply.SqliteHashes;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.StatementResult;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Asks the other nodes about the state that this node had when the object was created, by a comparison of all content. */
final class SecondOpinion implements Supplier<SecondOpinion.Answer> {

    private static final Duration PROPOSAL_TIMEOUT = Duration.ofSeconds(30);

    /** Every node reads its whole database. */
    private static final Duration COMPARISON_TIMEOUT = Duration.ofMinutes(10);

    enum Answer {
        RIGHT,
        /** The state is wrong or gone, so a new copy will be another. */
        REPLACED,
        UNKNOWN
    }

    private final Replica<List<StatementResult>> replica;
    private final NodeId self;
    private final long replacementsBefore;

    SecondOpinion(Replica<List<StatementResult>> replica, NodeId self) {
        this.replica = replica;
        this.self = self;
        replacementsBefore = replacements();
    }

    private long replacements() {
        return replica.status().counts().snapshotsInstalled();
    }

    @Override
    public Answer get() {
        boolean agrees = replica.status().members().size() > 1 && othersAgree();
        if (replica.quarantine() != null || replacements() != replacementsBefore) {
            return Answer.REPLACED;
        }
        return agrees ? Answer.RIGHT : Answer.UNKNOWN;
    }

    private boolean othersAgree() {
        List<NodeId> right = replica.propose(CommandCodec.encode(new Command.HashContent()), PROPOSAL_TIMEOUT)
                .thenCompose(
                        results -> replica.contentHashes(SqliteHashes.index(results), List.of(), COMPARISON_TIMEOUT))
                .thenApply(hashes -> hashes.nodes().stream()
                        .filter(node -> Boolean.TRUE.equals(node.equal()))
                        .map(ContentHashes.OfNode::nodeId)
                        .toList())
                .exceptionally(noLeader -> List.of())
                .join();
        return right.contains(self) && right.size() > 1;
    }
}
