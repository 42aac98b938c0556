package io.lightraft.server.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.PeerCalls;
import io.lightraft.node.api.ReplicaException;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatusCode;
import org.springframework.web.server.ResponseStatusException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * An application's way to the leader: it sends the request over the peer port.
 * A release ignores the fields that it doesn't know.
 */
public final class PeerWire implements LeaderForwarding.Wire {

    /** The path on which the leader accepts these calls. */
    public static final String PATH = "/raft/embedded";

    private record Request(String route, Map<String, String> variables, String body) {}

    /**
     * A forwarded call.
     *
     * @param hops how often it was forwarded
     */
    private record Question(Request request, long timeoutMillis, int hops) {}

    /**
     * The leader's answer.
     *
     * @param failure the error message, or null on success
     * @param unknown whether the outcome is unknown, so that the operation may still take effect
     * @param status the HTTP status of a failure that has one of its own
     */
    private record Answer(
            @Nullable String failure,
            boolean unknown,
            @Nullable Integer status,
            @Nullable Object result) {}

    private final PeerCalls peers;

    PeerWire(PeerCalls peers) {
        this.peers = peers;
    }

    @Override
    public Object send(AdminNode node, AdminRequest request, LeaderForwarding.Leader leader, Duration wait) {
        Question question = new Question(
                new Request(
                        request.route(),
                        request.variables(),
                        new String(request.origin().body(), UTF_8)),
                request.timeout().toMillis(),
                request.origin().hops() + 1);
        Answer answer = ask(leader.nodeId(), question, wait);
        if (answer.failure == null) {
            return Objects.requireNonNull(answer.result);
        } else if (answer.status != null) {
            throw new ResponseStatusException(HttpStatusCode.valueOf(answer.status), answer.failure);
        }
        throw answer.unknown
                ? new ReplicaException.OutcomeUnknown(answer.failure)
                : new ReplicaException.Rejected(answer.failure);
    }

    private Answer ask(NodeId leader, Question question, Duration wait) {
        try {
            byte[] answer = peers.call(leader, JsonMapper.shared().writeValueAsBytes(question), wait);
            return JsonMapper.shared().readValue(answer, Answer.class);
        } catch (IOException | JacksonException e) {
            throw new ReplicaException.OutcomeUnknown("the call to the leader failed: " + e.getMessage() + ". Node "
                    + leader + " may be down. Check whether it was applied before retrying.");
        }
    }

    /** An {@link Answer} only says whether the outcome is known, and the leader's own callers get no more than others. */
    @Override
    public ReplicaException reported(ReplicaException failure) {
        return failure instanceof ReplicaException.OutcomeUnknown
                ? failure
                : new ReplicaException.Rejected(String.valueOf(failure.getMessage()));
    }

    /**
     * Runs a call that another instance has forwarded, and returns the answer as JSON.
     *
     * @param node throws {@link ReplicaException.Stopped} while the node is not running
     */
    public static byte[] answer(Supplier<AdminNode> node, byte[] json) throws IOException {
        Question question;
        try {
            question = JsonMapper.shared().readValue(json, Question.class);
        } catch (RuntimeException e) {
            throw new IOException("this release can't parse the forwarded admin request: " + e.getMessage(), e);
        }
        return JsonMapper.shared().writeValueAsBytes(answer(node, question));
    }

    private static Answer answer(Supplier<AdminNode> node, Question question) {
        Duration timeout = Duration.ofMillis(question.timeoutMillis);
        Request sent = question.request;
        try {
            AdminRequest request =
                    new AdminRequest(sent.route, sent.variables, new Origin.Direct(sent.body, timeout, question.hops));
            return new Answer(
                    null, false, null, forwardable(request.route()).action().answer(node.get(), request));
        } catch (ResponseStatusException e) {
            return new Answer(
                    String.valueOf(e.getReason()), false, e.getStatusCode().value(), null);
        } catch (ReplicaException.Stopped e) {
            return new Answer(LeaderForwarding.CHANGING, false, null, null);
        } catch (RuntimeException e) {
            return new Answer(String.valueOf(e.getMessage()), e instanceof ReplicaException.OutcomeUnknown, null, null);
        }
    }

    private static AdminCall forwardable(String route) {
        return AdminCalls.ALL.stream()
                .filter(call -> call.needsLeader() && call.route().equals(route))
                .findAny()
                .orElseThrow(() -> new ReplicaException.Rejected(
                        "the leader's release doesn't have " + route + ". Upgrade all nodes, then retry."));
    }
}
