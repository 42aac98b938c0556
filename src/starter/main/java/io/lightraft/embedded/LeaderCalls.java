package io.lightraft.embedded;

import io.lightraft.common.NodeId;
import io.lightraft.jdbc.hrana.LocalNode;
import io.lightraft.node.Replica;
import io.lightraft.node.api.MemberRequest;
import io.lightraft.node.api.NodeAddresses;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.transport.HttpTransport;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs operations that only the leader can do. An instance that doesn't lead forwards them to the leader, over the port
 * between the nodes. Thread-safe.
 */
final class LeaderCalls {

    /** The HTTP path on which the leader accepts these calls. */
    static final String PATH = "/raft/embedded";

    private static final Duration TIMEOUT_MARGIN = Duration.ofSeconds(2);

    enum Kind {
        ADD,
        REMOVE,
        LEAD
    }

    private record Call(Kind kind, NodeId nodeId, long timeoutMillis) {}

    /**
     * The leader's answer to a call.
     *
     * @param failure the error message, or null on success
     * @param unknown whether the outcome is unknown, so that the operation may still take effect
     */
    private record Answer(@Nullable String failure, boolean unknown) {

        static final Answer DONE = new Answer(null, false);

        static Answer notDone(String failure) {
            return new Answer(failure, false);
        }
    }

    /** Looks up a component of the node. Gives null while the node is not running. */
    interface Parts {
        <T> @Nullable T part(Class<T> type);
    }

    private final Parts node;
    private final JsonMapper json = new JsonMapper();

    LeaderCalls(Parts node) {
        this.node = node;
    }

    /**
     * Runs an operation on the leader.
     *
     * @throws ReplicaException if it failed; {@link ReplicaException.OutcomeUnknown} if its outcome is unknown
     */
    void run(Kind kind, NodeId nodeId, Duration timeout) {
        Replica<?> replica = node.part(Replica.class);
        HttpTransport transport = node.part(HttpTransport.class);
        if (replica == null || transport == null) {
            throw new ReplicaException.Stopped(LocalNode.NOT_RUNNING);
        }
        ReplicaStatus status = replica.status();
        NodeId leader = status.leaderId();
        if (leader == null) {
            throw new ReplicaException.NoLeader(
                    "no leader is known. Nothing was done; retry when a majority of the voters is running.");
        }
        Answer answer = leader.equals(status.nodeId())
                ? runHere(replica, kind, nodeId, timeout)
                : ask(transport, leader, new Call(kind, nodeId, timeout.toMillis()));
        if (answer.failure != null) {
            throw answer.unknown
                    ? new ReplicaException.OutcomeUnknown(answer.failure)
                    : new ReplicaException.Rejected(answer.failure);
        }
    }

    private Answer ask(HttpTransport transport, NodeId leader, Call call) {
        try {
            Duration answerTimeout = Duration.ofMillis(call.timeoutMillis).plus(TIMEOUT_MARGIN);
            byte[] answer = transport.call(leader, PATH, json.writeValueAsBytes(call), answerTimeout);
            return json.readValue(answer, Answer.class);
        } catch (IOException e) {
            return new Answer(
                    "the leader, node " + leader + ", did not answer: " + e.getMessage()
                            + ". Check whether the change was applied before retrying.",
                    true);
        }
    }

    /** Runs a call that another instance has forwarded, and returns the answer as JSON. */
    byte[] answer(byte[] question) throws IOException {
        Call call;
        try {
            call = json.readValue(question, Call.class);
        } catch (RuntimeException e) {
            throw new IOException("this release does not understand the call: " + e.getMessage(), e);
        }
        Replica<?> replica = node.part(Replica.class);
        return json.writeValueAsBytes(
                replica == null
                        ? Answer.notDone("the leader is stopping. Nothing was done; retry.")
                        : runHere(replica, call.kind, call.nodeId, Duration.ofMillis(call.timeoutMillis)));
    }

    private static Answer runHere(Replica<?> replica, Kind kind, NodeId nodeId, Duration timeout) {
        CompletableFuture<Void> done = switch (kind) {
            case ADD -> replica.changeMembers(MemberRequest.add(NodeAddresses.unsaid(nodeId)), timeout);
            case REMOVE -> replica.changeMembers(MemberRequest.remove(nodeId), timeout);
            case LEAD -> replica.transferLeadership(nodeId, timeout);
        };
        try {
            done.get();
            return Answer.DONE;
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            String message = cause.getMessage() == null ? cause.toString() : cause.getMessage();
            return new Answer(message, cause instanceof ReplicaException.OutcomeUnknown);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Answer("interrupted. Check whether the change was applied before retrying.", true);
        }
    }
}
