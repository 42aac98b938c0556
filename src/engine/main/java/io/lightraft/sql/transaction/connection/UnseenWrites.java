package io.lightraft.sql.transaction.connection;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.Leadership;
import io.lightraft.node.api.PeerCalls;
import io.lightraft.node.api.ReadPoint;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.Replicator;
import io.lightraft.sql.apply.SqliteStateMachine;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Lets a snapshot begin while a long write is being applied. A write that no node has applied can't have been acknowledged
 * or read, so a transaction that begins now may count as earlier. Only all members together can tell. Thread-safe.
 */
public final class UnseenWrites {

    /** Where other nodes send the question. */
    public static final String PATH = "/raft/shown";

    /** Waiting this long for a write is cheaper than asking. */
    private static final Duration BRIEF = Duration.ofMillis(200);

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private record Question() {}

    /**
     * @param shownIndex the node's clients have seen no later entry
     * @param members if they differ, the asking node may not know of one that has seen more
     * @param isLockHolderIdle see {@link #isLockHolderIdle}; null from the previous release
     */
    private record Answer(
            long shownIndex, Set<NodeId> members, @Nullable Boolean isLockHolderIdle) {}

    private final Replicator<?> replicator;
    private final SqliteStateMachine machine;
    private final PeerCalls peers;
    private final Executor threads;
    private final BooleanSupplier isLockHolderIdleHere;

    /** The applied index when a brief wait last failed. Until that changes, others need not try. */
    private volatile long stuckAt = -1;

    /** @param peers sends requests to the path {@link #PATH} of another node */
    public UnseenWrites(
            Replicator<?> replicator,
            SqliteStateMachine machine,
            PeerCalls peers,
            Executor threads,
            BooleanSupplier isLockHolderIdleHere) {
        this.replicator = replicator;
        this.machine = machine;
        this.peers = peers;
        this.threads = threads;
        this.isLockHolderIdleHere = isLockHolderIdleHere;
    }

    /** Waits briefly for the pending entries, and returns whether they are applied. */
    public boolean awaitBriefly(ReadPoint point, Duration timeout) {
        if (point.pending().isEmpty()) {
            return true;
        }
        long applied = machine.appliedIndex();
        if (applied == stuckAt) {
            return false;
        }
        Duration limit = shorter(timeout, BRIEF);
        try {
            replicator.awaitReadPoint(point, limit).get(limit.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            stuckAt = applied;
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * Finds out whether a snapshot may begin: no client can have seen the pending entries, or this node has applied them
     * meanwhile. The result is false if a member can't say in time.
     */
    public CompletableFuture<Boolean> mayBegin(ReadPoint point, Duration timeout) {
        Deadline deadline = Deadline.in(shorter(timeout, TIMEOUT));
        try {
            CompletableFuture<Boolean> result =
                    CompletableFuture.supplyAsync(() -> areUnseen(point, deadline), threads);
            var unused = replicator.awaitReadPoint(point, deadline.remaining()).thenRun(() -> result.complete(true));
            return result;
        } catch (RejectedExecutionException e) { // the node is shutting down
            return CompletableFuture.completedFuture(false);
        }
    }

    /** Asks the leader whether a transaction has the write lock, and waits for its client. No node sees a write then. */
    public boolean isLockHolderIdle() {
        Leadership leadership = replicator.leadership();
        NodeId leader = leadership.leaderId();
        if (leader == null || leadership.isLeader()) {
            return isLockHolderIdleHere.getAsBoolean();
        }
        return ask(leader, Deadline.in(TIMEOUT)).map(Answer::isLockHolderIdle).orElse(false);
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    private boolean areUnseen(ReadPoint point, Deadline deadline) {
        long applied = machine.appliedIndex();
        long first = point.pending().stream()
                .mapToLong(ReadPoint.Pending::index)
                .filter(index -> index > applied)
                .findFirst()
                .orElse(applied);
        ReplicaStatus status = replicator.status();
        Answer own = answerOf(status);
        return own.shownIndex < first
                && own.members.stream()
                        .filter(node -> !node.equals(status.nodeId()))
                        .allMatch(node -> ask(node, deadline)
                                .filter(other -> other.shownIndex < first && own.members.equals(other.members))
                                .isPresent());
    }

    private Optional<Answer> ask(NodeId node, Deadline deadline) {
        if (deadline.hasPassed()) {
            return Optional.empty();
        }
        try {
            byte[] answer = peers.call(
                    node,
                    JsonMapper.shared().writeValueAsBytes(new Question()),
                    deadline.remaining().plusMillis(1));
            return Optional.of(JsonMapper.shared().readValue(answer, Answer.class));
        } catch (IOException | JacksonException e) {
            return Optional.empty();
        }
    }

    /** A node that has not caught up since its start may have shown more before that. */
    private Answer answerOf(ReplicaStatus status) {
        return new Answer(
                status.ready() ? machine.shownIndex() : Long.MAX_VALUE,
                status.members().stream()
                        .map(member -> member.member().nodeId())
                        .collect(Collectors.toSet()),
                isLockHolderIdleHere.getAsBoolean());
    }

    /** Answers another node. */
    public byte[] answer() {
        return JsonMapper.shared().writeValueAsBytes(answerOf(replicator.status()));
    }
}
