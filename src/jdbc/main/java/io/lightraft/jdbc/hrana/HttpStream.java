package io.lightraft.jdbc.hrana;

import io.lightraft.jdbc.hrana.NodeException.Reason;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A stream on a node that is reached over HTTP. The node identifies the stream by a baton, and sends a new baton with
 * each answer. Any other node can forward a request to that node.
 *
 * <p>Transactions run on the leader, so on a follower each of their statements takes a second hop. After such a
 * transaction the follower offers a portable baton, which holds the session's state. If the leader is among the URL's
 * addresses, the next request takes that baton there.
 */
final class HttpStream implements HranaStream {

    private static final int UNAUTHORIZED = 401;
    private static final int SERVER_ERROR = 500;
    private static final long MAX_MOVE_PAUSE_SECONDS = 30;
    /** After a baton, this makes the node end the stream's transaction first. */
    private static final String AFTER_COMMIT = ".committed";

    private static final String NO_LOGIN =
            "authentication required: add user=NAME&password=PASSWORD or token=TOKEN to the URL, or set them as properties.";

    private final ClusterAddress cluster;
    private final Nodes nodes;
    private final String level;
    private @Nullable NodeSocket socket;
    private @Nullable String baton;

    /** The baton for a move to the leader. Valid only until the next request changes the session. */
    private @Nullable String portableBaton;

    /** Behind load balancers with several addresses a move gains nothing, and would be repeated for ever. */
    private final Throttle moves = new Throttle(MAX_MOVE_PAUSE_SECONDS);

    private boolean onOtherNode;
    private boolean loginChecked;
    private boolean prefersLeader;
    /** Whether the last answer said that the open transaction has only read. */
    private boolean mayDeferCommit;

    HttpStream(ClusterAddress cluster, String level) {
        this.cluster = cluster;
        this.level = level;
        this.nodes = Nodes.of(cluster);
    }

    @Override
    public void connect(boolean continuesTransaction, Call call) throws IOException {
        if (!continuesTransaction) {
            moveToLeader(call);
        }
        NodeSocket now = socket;
        if (now != null
                && now.isUsable()
                && (continuesTransaction || !onOtherNode && !nodes.leader.isReplaced(now.node))) {
            call.runsOn(now);
            return;
        }
        hangUp();
        socket = nodes.connect(cluster, call);
        baton = continuesTransaction ? baton : null;
        onOtherNode = continuesTransaction;
    }

    private void moveToLeader(Call call) {
        String portable = portableBaton;
        boolean movesEmpty = prefersLeader && baton == null; // a new stream has no state to take along
        prefersLeader = false;
        if (portable == null && !movesEmpty || socket == null) {
            return;
        }
        InetSocketAddress leader = portable == null
                ? nodes.leader.knownOtherThan(socket.node)
                : nodes.leader.leaderOtherThan(socket.node, cluster);
        if (leader == null || !moves.tryAcquire(System.nanoTime())) {
            return;
        }
        NodeSocket toLeader = nodes.leader.connect(leader, cluster, call.deadline());
        if (toLeader != null) {
            hangUp();
            socket = toLeader;
            baton = portable;
            onOtherNode = false;
        }
    }

    @Override
    public void preferLeader() {
        prefersLeader = true;
    }

    void mayDeferCommit() {
        mayDeferCommit = true;
    }

    @Override
    public boolean deferCommit() {
        boolean defers = mayDeferCommit && baton != null;
        mayDeferCommit = false;
        if (defers) {
            baton += AFTER_COMMIT;
        }
        return defers;
    }

    @Override
    public void sendDeferredCommit(Call call) throws IOException {
        if (baton != null && baton.endsWith(AFTER_COMMIT)) {
            pipeline(new JsonWriter(), call);
        }
    }

    /** Records the node's offer to continue this session on the leader. */
    void mayMoveWith(String portable) {
        portableBaton = portable;
    }

    @Override
    public boolean isNew() {
        return baton == null;
    }

    @Override
    public void check(boolean continuesTransaction, Call call) throws IOException {
        NodeSocket before = socket;
        connect(continuesTransaction, call);
        if (socket == before && get("/readyz", call) != null) {
            hangUp();
            connect(continuesTransaction, call);
        }
        IOException refusal = loginChecked ? null : get("/", call);
        if (refusal != null) {
            throw refusal;
        }
        loginChecked = true;
        call.markAnswered();
    }

    /** Sends a GET and returns the node's refusal, or null if it answers OK. The stream continues in either case. */
    private @Nullable IOException get(String path, Call call) throws IOException {
        String before = baton;
        giveUpOnReplacedLeader();
        try {
            HttpAnswer answer = exchange(path, null, "", call);
            String text = answer.text();
            return answer.isOk() ? null : refusal(answer.status(), text);
        } finally {
            baton = before;
        }
    }

    @Override
    public ReplyReader run(List<Step> steps, boolean whole, @Nullable String key, Call call) throws IOException {
        JsonWriter json = new JsonWriter().raw("{\"baton\":").string(baton).raw(",\"batch\":{\"steps\":[");
        for (int i = 0; i < steps.size(); i++) {
            steps.get(i).write(json.raw(i == 0 ? "" : ","), i);
        }
        portableBaton = null;
        mayDeferCommit = false;
        if (!whole || key != null) { // a write without a key is worth the wait: its outcome would be unknown
            giveUpOnReplacedLeader();
        }
        HttpAnswer answer = exchange(
                "/v3/cursor" + options(call),
                json.raw("]}}"),
                key == null ? "" : "Idempotency-Key: " + key + "\r\n",
                call);
        try {
            if (!answer.isOk()) {
                throw refusal(answer.status(), answer.text());
            }
            InputStream body = answer.body();
            return new HttpReply(this, whole ? new ByteArrayInputStream(body.readAllBytes()) : body, call);
        } catch (IOException e) {
            throw failure(e, call);
        }
    }

    /** A frozen leader holds all the connections that have moved there, so they must notice its successor soon. */
    private void giveUpOnReplacedLeader() {
        NodeSocket now = socket;
        if (now != null) {
            now.giveUpIf(() -> nodes.leader.checkReplaced(now.node, cluster));
        }
    }

    /**
     * Returns the query string with the read level and the timeout, after which the node ends the statements by itself.
     */
    private String options(Call call) {
        if (call.deadline().isNone()) {
            return level.equals("linearizable") ? "" : "?level=" + level; // the node's default saves it some parsing
        }
        return "?level=" + level + "&timeout=" + Math.max(1, call.deadline().remainingMillis()) + "ms";
    }

    @Override
    public List<Column> describe(String sql, Call call) throws IOException {
        List<?> results = pipeline(
                new JsonWriter()
                        .raw("{\"type\":\"describe\",\"sql\":")
                        .string(sql)
                        .raw("}"),
                call);
        call.markAnswered();
        Map<?, ?> answer = (Map<?, ?>) results.get(0);
        if (answer.get("error") != null) {
            throw new RefusedException(ServerError.of(answer.get("error")));
        }
        List<Column> columns = new ArrayList<>();
        if (answer.get("response") instanceof Map<?, ?> response
                && response.get("result") instanceof Map<?, ?> result
                && result.get("cols") instanceof List<?> described) {
            described.forEach(column -> columns.add(Column.of((Map<?, ?>) column)));
        }
        return columns;
    }

    @Override
    public void store(int id, String sql, Call call) throws IOException {
        pipeline(
                new JsonWriter()
                        .raw("{\"type\":\"store_sql\",\"sql_id\":")
                        .number(id)
                        .raw(",\"sql\":")
                        .string(sql)
                        .raw("}"),
                call);
    }

    @Override
    public void end(Call call) throws IOException {
        if (baton != null) {
            pipeline(new JsonWriter().raw("{\"type\":\"close\"}"), call);
        }
    }

    private List<?> pipeline(JsonWriter requests, Call call) throws IOException {
        JsonWriter json = new JsonWriter()
                .raw("{\"baton\":")
                .string(baton)
                .raw(",\"requests\":[")
                .raw(new String(requests.bytes(), StandardCharsets.UTF_8))
                .raw("]}");
        HttpAnswer answer = exchange("/v3/pipeline" + options(call), json, "", call);
        try {
            if (!answer.isOk()) {
                throw refusal(answer.status(), answer.text());
            }
            Map<?, ?> body = (Map<?, ?>) new JsonReader(answer.body()).value();
            answer.body().skip(Long.MAX_VALUE); // read the body to its end
            baton = body == null ? null : (String) body.get("baton");
            return body != null && body.get("results") instanceof List<?> results ? results : List.of();
        } catch (ClassCastException e) {
            throw failure(new IOException("invalid response: the server is not a Lightraft node"), call);
        } catch (IOException e) {
            throw failure(e, call);
        }
    }

    private HttpAnswer exchange(String path, @Nullable JsonWriter json, String headers, Call call) throws IOException {
        NodeSocket now = socket;
        if (now == null) {
            throw new NodeException(Reason.NOT_SENT, "not connected to any Lightraft node", null);
        }
        Deadline deadline = call.answerDeadline();
        try {
            return json == null ? now.get(path, deadline) : now.post(path, headers, json.bytes(), deadline);
        } catch (IOException e) {
            throw failure(e, call);
        }
    }

    /**
     * Closes the socket after a failure, and returns the exception to throw. If the request was sent, the stream ends
     * too, because the next baton was in the lost answer.
     */
    IOException failure(IOException e, Call call) {
        NodeSocket broken = socket;
        hangUp();
        if (e instanceof RefusedException) {
            baton = null;
            return e;
        }
        NodeException failure = call.failure(e);
        if (failure.reason() != Reason.NOT_SENT) {
            baton = null;
        }
        if (failure.reason() == Reason.BROKEN && broken != null) {
            nodes.failed(broken.node);
        }
        return failure;
    }

    @Override
    public void failOver() {
        NodeSocket now = socket;
        if (now != null) {
            nodes.failed(now.node);
        }
        close();
    }

    /**
     * Turns an error response into an exception. A 5xx without an error code is not a refusal: it may come from a proxy
     * that lost contact with the node, and the node may have executed the whole request.
     */
    private IOException refusal(int status, String text) {
        if (status == UNAUTHORIZED && cluster.authorization() == null) {
            return new RefusedException(new ServerError(NO_LOGIN, "UNAUTHORIZED", null));
        }
        try {
            Object body = new JsonReader(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8))).value();
            if (body instanceof Map<?, ?> fields && fields.get("code") instanceof String) {
                return new RefusedException(ServerError.of(fields));
            }
        } catch (IOException e) {
            // The body is plain text, not JSON.
        }
        String message = "the node returned HTTP " + status + ": " + text;
        return status >= SERVER_ERROR
                ? new NodeException(Reason.BROKEN, message, null)
                : new RefusedException(new ServerError(message, "HTTP_" + status, null));
    }

    void goesOnWith(@Nullable String newBaton) {
        baton = newBaton;
    }

    /** Sets the deadline for the rest of an answer that began in time. */
    void deadline(Deadline deadline) {
        if (socket != null) {
            socket.deadline(deadline);
        }
    }

    private void hangUp() {
        NodeSocket now = socket;
        socket = null;
        portableBaton = null;
        if (now != null) {
            try {
                now.close();
            } catch (IOException e) {
                // The socket is gone anyway.
            }
        }
    }

    @Override
    public void close() {
        hangUp();
        baton = null;
    }
}
