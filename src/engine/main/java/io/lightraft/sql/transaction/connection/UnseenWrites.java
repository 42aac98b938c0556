package io.lightraft.sql.transaction.connection;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.PeerCalls;
import io.lightraft.node.api.ReadPoint;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.Replicator;
import io.lightraft.sql.apply.SqliteStateMachine;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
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

    /** @param shownIndex the node's clients have seen no later entry */
    private record Answer(long shownIndex) {}

    private final Replicator<?> replicator;
    private final SqliteStateMachine machine;
    private final PeerCalls peers;

    /** The applied index when a brief wait last failed. Until that changes, others need not try. */
    private volatile long stuckAt = -1;

    /** @param peers sends requests to the path {@link #PATH} of another node */
    public UnseenWrites(Replicator<?> replicator, SqliteStateMachine machine, PeerCalls peers) {
        this.replicator = replicator;
        this.machine = machine;
        this.peers = peers;
    }

    /** Waits briefly for the pending entries, and returns whether they are applied. */
    public boolean awaitBriefly(ReadPoint point) {
        if (point.pending().isEmpty()) {
            return true;
        }
        long applied = machine.appliedIndex();
        if (applied == stuckAt) {
            return false;
        }
        try {
            replicator.awaitReadPoint(point, BRIEF).get(BRIEF.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            stuckAt = applied;
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Whether no client can have seen any of the entries that this node has yet to apply. False if a member can't say. */
    public boolean areUnseen(ReadPoint point) {
        long applied = machine.appliedIndex();
        long first = point.pending().stream()
                .mapToLong(ReadPoint.Pending::index)
                .filter(index -> index > applied)
                .findFirst()
                .orElse(applied);
        ReplicaStatus status = replicator.status();
        return shownIndex(status) < first
                && status.members().stream()
                        .map(member -> member.member().nodeId())
                        .filter(node -> !node.equals(status.nodeId()))
                        .allMatch(node -> shownIndexOf(node) < first);
    }

    private long shownIndexOf(NodeId node) {
        try {
            byte[] answer = peers.call(node, JsonMapper.shared().writeValueAsBytes(new Question()), TIMEOUT);
            return JsonMapper.shared().readValue(answer, Answer.class).shownIndex();
        } catch (IOException | JacksonException e) {
            return Long.MAX_VALUE;
        }
    }

    /** A node that has not caught up since its start may have shown more before that. */
    private long shownIndex(ReplicaStatus status) {
        return status.ready() ? machine.shownIndex() : Long.MAX_VALUE;
    }

    /** Answers another node. */
    public byte[] answer() {
        return JsonMapper.shared().writeValueAsBytes(new Answer(shownIndex(replicator.status())));
    }
}
