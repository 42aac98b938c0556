package io.lightraft.jdbc.hrana;

import io.lightraft.jdbc.hrana.NodeException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * A stream on one given node, over HTTP, for a client that picks its nodes itself. It neither waits until the node is
 * ready nor moves to the leader, and its session outlasts a socket. Unlike the driver's own streams, it follows Java's
 * settings for HTTP proxies.
 */
public final class SingleNodeStream extends NetworkStream {

    /** The answer to a GET. */
    public record Page(int status, byte[] body) {}

    /** Short, because a write without a key has an unknown outcome if it is sent on a socket that the node has closed. */
    private static final long SURELY_OPEN_NANOS = Duration.ofMillis(10).toNanos();

    private @Nullable NodeSocket socket;
    private String readParameters = "";
    private long maxSilenceMillis;

    /** @param node an address with one host */
    public SingleNodeStream(ClusterAddress node) {
        super(node);
    }

    /** Continues the session of a baton, which may be a portable one. Null begins a new session. */
    public void continueWith(@Nullable String baton) {
        state.restart(baton);
    }

    /** Returns what continues the session, or null if it has ended. A reply brings it before its first step. */
    public @Nullable String baton() {
        return state.baton;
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
        if (now == null || !now.wasUsedRecently() || !now.isUsable(SURELY_OPEN_NANOS)) {
            hangUp();
            now = connectToAnyAddress(call);
            now.watch.use(Heartbeat.PROBE, null);
            socket = now;
        }
        now.limitSilence(maxSilenceMillis);
        call.runsOn(now);
        return now;
    }

    /** A name such as localhost may have several addresses, and the node may listen on only one. */
    private NodeSocket connectToAnyAddress(Call call) throws NodeException {
        ClusterAddress.Host host = cluster.hosts().get(0);
        IOException failure = new UnknownHostException(host.name());
        try {
            Proxy proxy = proxyFor(host);
            if (proxy.type() != Proxy.Type.DIRECT) {
                return NodeSocket.connect(
                        InetSocketAddress.createUnresolved(host.name(), host.port()), proxy, cluster, call.deadline());
            }
            for (InetAddress address : InetAddress.getAllByName(host.name())) {
                try {
                    return NodeSocket.connect(new InetSocketAddress(address, host.port()), cluster, call.deadline());
                } catch (IOException e) {
                    if (!(failure instanceof SSLException)) { // a TLS error says more: that address has answered
                        failure = e;
                    }
                }
            }
        } catch (IOException e) {
            failure = e;
        }
        throw new NodeException(
                Reason.NOT_SENT, "cannot reach " + host + ": " + Advice.on(failure, cluster, call.deadline()), failure);
    }

    private Proxy proxyFor(ClusterAddress.Host host) {
        ProxySelector proxies = ProxySelector.getDefault();
        String url = (cluster.tls() == null ? "http://" : "https://") + host;
        return proxies == null
                ? Proxy.NO_PROXY
                : proxies.select(URI.create(url)).get(0);
    }

    /** Makes later requests fail when the node sends nothing for this long, even if it answers probes. */
    public void limitSilence(Duration limit) {
        maxSilenceMillis = limit.toMillis();
    }

    /** Sends a GET, and returns the response as it begins. The caller closes it before the next request. */
    public NodeResponse download(String path, Call call) throws IOException {
        try {
            return socket(call).get(path, call.deadline());
        } catch (IOException e) {
            hangUp();
            throw call.failure(e);
        }
    }

    /**
     * Like {@link #download}, for a POST. It is never sent twice.
     *
     * @param length the length of the content, or -1 if it is not known
     */
    public NodeResponse upload(String path, InputStream content, long length, Call call) throws IOException {
        try {
            return socket(call).upload(path, content, length, call.deadline());
        } catch (IOException e) {
            hangUp();
            throw e; // it may come from the content, so the node is not to blame
        }
    }

    /** Sends a GET, whatever its path, and reads the whole answer. The session continues even if this fails. */
    public Page get(String path, Call call) throws IOException {
        try {
            NodeResponse answer = socket(call).get(path, call.deadline());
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
