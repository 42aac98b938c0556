package io.lightraft.server.admin;

import io.lightraft.common.FileSizes;
import io.lightraft.common.NodeId;
import io.lightraft.node.Replica;
import io.lightraft.node.api.ContentHashes;
import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.MemberRequest;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.server.MemberInfo;
import io.lightraft.sql.Database;
import io.lightraft.sql.SqlSession;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.apply.RefusedStatements;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.feed.read.FeedReport;
import io.lightraft.sql.transaction.TransactionDrain;
import io.lightraft.sql.transaction.TransactionServer;
import io.lightraft.sql.transaction.report.TransactionReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The administrative operations of a node, with their JSON results. They are offered below {@code /admin}, and in
 * the starter's actuator endpoint. A method that needs the leader must be called on it; the caller forwards the
 * request. Methods block, and fail with a {@link ReplicaException}. Thread-safe.
 */
public final class ClusterAdmin {

    public record Membership(@Nullable NodeId leaderId, long term, List<MemberInfo> members) {}

    public record Leader(NodeId leaderId) {}

    public record Snapshot(long index) {}

    public record SkippedEntries(List<SkippedEntry> entries) {}

    /** An entry that no node could apply, and the statements that are refused because of it. */
    public record SkippedEntry(long index, List<String> refused) {}

    /** The result of comparing the nodes. See {@link ContentHashes} for what null means. */
    public record Verification(
            long index,
            @Nullable Boolean equal,
            List<NodeId> unanswered,
            List<NodeHash> nodes,
            List<String> differences) {}

    /** The node that an operator trusts, and those that differ from it and are being rebuilt. */
    public record Trusted(NodeId nodeId, List<NodeId> rebuilding, List<NodeId> unanswered) {}

    public record NodeHash(
            NodeId nodeId,
            long index,
            @Nullable String hash,
            @Nullable Boolean equal) {}

    private final Replica<?> replica;
    private final SqliteStateMachine stateMachine;
    private final Database database;
    private final TransactionServer transactions;

    ClusterAdmin(
            Replica<?> replica, SqliteStateMachine stateMachine, Database database, TransactionServer transactions) {
        this.replica = replica;
        this.stateMachine = stateMachine;
        this.database = database;
        this.transactions = transactions;
    }

    public Membership members() {
        ReplicaStatus now = replica.status();
        return new Membership(
                now.leaderId(),
                now.term(),
                now.members().stream()
                        .map(member -> MemberInfo.of(member, false))
                        .toList());
    }

    /** Changes the members. Needs the leader. */
    public Membership changeMembers(MemberRequest change, Duration timeout) {
        await(replica.changeMembers(change, timeout));
        return members();
    }

    /** Transfers leadership, after open transactions have had up to three quarters of the time. Needs the leader. */
    public Leader transferLeadership(NodeId to, Duration timeout) {
        try (TransactionDrain drain =
                transactions.newDrain(timeout.multipliedBy(3).dividedBy(4))) {
            await(replica.transferLeadership(to, drain, timeout));
        }
        return new Leader(to);
    }

    /** Lists the open transactions. Needs the leader. */
    public TransactionReport transactions() {
        return transactions.report();
    }

    /** Rolls a transaction back, and returns it; null if it is not open. Needs the leader. */
    public TransactionReport.@Nullable Transaction rollBack(UUID id) {
        return transactions.rollBack(id);
    }

    /** Reports on the change feed and its consumers. */
    public FeedReport changes(Duration timeout) {
        return database.changes().report(timeout);
    }

    /** Removes a named consumer of the change feed, and returns it; null if there is none. */
    public FeedReport.@Nullable Consumer removeConsumer(String name, Duration timeout) {
        Deadline deadline = Deadline.in(timeout);
        FeedReport.Consumer found = consumer(name, timeout);
        while (found != null) {
            try {
                removeUnlessMoved(found, timeout);
                return found;
            } catch (SqlFailure e) {
                if (ErrorCode.causeOf(e.code()) != ErrorCode.POSITION_MOVED) {
                    throw new ReplicaException.Rejected(String.valueOf(e.getMessage()));
                }
                found = consumer(name, timeout);
                if (found != null && deadline.hasPassed()) {
                    throw new ReplicaException.Rejected(
                            "the consumer can't be removed while it is processing changes. Stop it, then retry.");
                }
            }
        }
        return null;
    }

    /** The pragma takes the stored position, and fails if that is another by now. A new position of - removes the name. */
    private void removeUnlessMoved(FeedReport.Consumer consumer, Duration timeout) {
        try (SqlSession sql = new SqlSession(database, new ReadOptions(ReadLevel.LINEARIZABLE, null, timeout))) {
            sql.run("PRAGMA consumed='" + consumer.name() + " " + consumer.position() + " -'");
        }
    }

    private FeedReport.@Nullable Consumer consumer(String name, Duration timeout) {
        return changes(timeout).consumers().stream()
                .filter(consumer -> consumer.name().equals(name))
                .findAny()
                .orElse(null);
    }

    Snapshot takeSnapshot(Duration timeout) {
        return new Snapshot(await(replica.maintenance().takeSnapshot(timeout)));
    }

    /** Rewrites this node's file without its free pages. */
    public FileSizes vacuum(Duration timeout) {
        return await(replica.maintenance().rewriteFile(timeout));
    }

    /** Compares the content of all nodes at one log index, without blocking writes. */
    public Verification verify(List<NodeId> missing, Duration timeout) {
        ContentHashes hashes = database.commands().hashContent(missing, timeout);
        List<NodeHash> nodes = hashes.nodes().stream()
                .map(node -> new NodeHash(node.nodeId(), hashes.index(), node.hash(), node.equal()))
                .toList();
        List<NodeId> unanswered = nodes.stream()
                .filter(node -> node.hash() == null)
                .map(NodeHash::nodeId)
                .toList();
        return new Verification(hashes.index(), hashes.equal(), unanswered, nodes, hashes.differences());
    }

    /** Compares all nodes, and has those rebuilt that differ from the chosen one. */
    public Trusted trust(NodeId chosen, Duration timeout) {
        Verification compared = verify(List.of(), timeout);
        await(replica.trust(chosen, compared.index()));
        List<String> right = compared.nodes().stream()
                .filter(node -> node.nodeId().equals(chosen))
                .flatMap(node -> Stream.ofNullable(node.hash()))
                .toList();
        List<NodeId> wrong = compared.nodes().stream()
                .filter(node -> node.hash() != null && !right.contains(node.hash()))
                .map(NodeHash::nodeId)
                .toList();
        return new Trusted(chosen, wrong, compared.unanswered());
    }

    public SkippedEntries skipped() {
        return new SkippedEntries(RefusedStatements.list(stateMachine.registry()).entrySet().stream()
                .map(entry -> new SkippedEntry(
                        entry.getKey(), List.copyOf(entry.getValue().values())))
                .toList());
    }

    /**
     * Cancels or skips the entry that this node is applying or is stuck at.
     *
     * @param missing the nodes that can no longer report whether they applied it
     */
    public SkippedEntries skip(long index, List<NodeId> missing, Duration timeout) {
        await(replica.skip(index, missing, timeout));
        return skipped();
    }

    /** Accepts the statements of a skipped entry again. Returns whether any were refused. */
    public boolean allow(long index, Duration timeout) {
        Map<String, String> refused =
                RefusedStatements.list(stateMachine.registry()).getOrDefault(index, Map.of());
        refused.keySet().forEach(name -> database.commands().register(name, null, timeout));
        return !refused.isEmpty();
    }

    private static <T extends @Nullable Object> T await(CompletableFuture<T> result) {
        String advice = ", and may still take effect. Check whether it was applied before retrying.";
        try {
            return result.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TimeoutException) {
                throw new ReplicaException.OutcomeUnknown("the operation timed out" + advice);
            }
            throw e.getCause() instanceof ReplicaException known ? known : new CompletionException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ReplicaException.OutcomeUnknown("the operation was interrupted" + advice);
        }
    }
}
