package io.lightraft.jdbc.hrana;

import io.lightraft.jdbc.hrana.NodeException.Reason;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A stream on one given node, over HTTP, for a client that picks its nodes itself. It neither waits until the node is
 * ready nor moves to the leader, and its session outlasts a socket.
 */
public final class SingleNodeStream extends NetworkStream {

    /** The answer to a GET. */
    public record Page(int status, byte[] body) {}

    private @Nullable NodeSocket socket;
    private String readParameters = "";

    /** @param node an address with one host */
    public SingleNodeStream(ClusterAddress node) {
        super(node);
    }

    /** Continues the session of a baton, which may be a portable one. Null begins a new session. */
    public void continueWith(@Nullable String baton) {
        state.restart(baton);
    }

    /** Sets how fresh later reads outside transactions must be. */
    public void readAt(String level, @Nullable Duration freshness) {
        readParameters = "level=" + level + (freshness == null ? "" : "&freshness=" + freshness.toMillis() + "ms");
    }

    @Override
    String readParameters() {
        return readParameters;
    }

    /** Opens a socket unless there is a usable one. The other methods do so too. */
    @Override
    public void connect(boolean continuesTransaction, Call call) throws IOException {
        socket(call);
    }

    private NodeSocket socket(Call call) throws IOException {
        NodeSocket now = socket;
        if (now == null || !now.wasUsedRecently() || !now.isUsable()) {
            hangUp();
            ClusterAddress.Host host = cluster.hosts().get(0);
            try {
                now = NodeSocket.connect(new InetSocketAddress(host.name(), host.port()), cluster, call.deadline());
            } catch (IOException e) {
                throw new NodeException(Reason.NOT_SENT, "cannot reach " + host + ": " + Advice.on(e), e);
            }
            socket = now;
        }
        call.runsOn(now);
        return now;
    }

    /** Sends a GET, whatever its path, and reads the whole answer. The session continues even if this fails. */
    public Page get(String path, Call call) throws IOException {
        try {
            HttpAnswer answer = socket(call).get(path, call.deadline());
            Page page = new Page(answer.status(), answer.body().readAllBytes());
            call.markAnswered();
            return page;
        } catch (IOException e) {
            hangUp();
            throw call.failure(e);
        }
    }

    @Override
    public void check(boolean continuesTransaction, Call call) throws IOException {
        Optional<IOException> refusal = send(json -> json.loginRefusal(call), call);
        call.markAnswered();
        if (refusal.isPresent()) {
            throw refusal.get();
        }
    }

    @Override
    public ReplyReader run(List<Step> steps, boolean whole, @Nullable String key, Call call) throws IOException {
        return send(json -> json.run(steps, whole, key, call), call);
    }

    @Override
    public List<Column> describe(String sql, Call call) throws IOException {
        return send(json -> json.describe(sql, call), call).describedColumns();
    }

    @Override
    public void end(Call call) throws IOException {
        if (!isNew()) {
            try {
                new JsonEncoding(this, socket(call)).end(call);
            } catch (IOException e) {
                throw failure(e, call);
            }
            call.markAnswered();
        }
    }

    private <T> T send(Encoding.Request<T> request, Call call) throws IOException {
        try {
            return request.on(new JsonEncoding(this, socket(call)));
        } catch (IOException e) {
            throw failure(e, call);
        }
    }

    @Override
    IOException failure(IOException e, Call call) {
        hangUp();
        return state.afterFailure(e, call);
    }

    @Override
    public void failOver() {
        close();
    }

    private void hangUp() {
        if (socket != null) {
            socket.close();
        }
        socket = null;
    }

    @Override
    public void close() {
        hangUp();
        state.restart(null);
    }
}
