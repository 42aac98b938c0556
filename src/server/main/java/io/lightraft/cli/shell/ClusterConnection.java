package io.lightraft.cli.shell;

import io.lightraft.cli.remote.MemberAddresses;
import io.lightraft.cli.remote.RemoteCommand;
import io.lightraft.cli.remote.RemoteCommand.Node;
import io.lightraft.common.DaemonThreads;
import io.lightraft.common.RepeatedTask;
import io.lightraft.server.access.Login;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import okhttp3.Call;
import okhttp3.EventListener;
import okhttp3.Headers;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The node that the shell talks to, and the way to another one. Only {@link #cancel} may be called from other threads.
 */
final class ClusterConnection implements AutoCloseable {

    /** Finds a node as at the start: the one in the URL, or one of {@code lightraft.toml}. */
    interface Finder {
        Node find() throws IOException;
    }

    private static final long WATCH_MILLIS = 2_000;
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);
    /** A node that doesn't answer a probe for this long counts as lost, as after a power cut. */
    private static final Duration SILENCE = Duration.ofSeconds(10);

    private final Finder finder;
    private final OkHttpClient plain;
    private final OkHttpClient cancellable;
    private final HttpUrl first;
    private final ScheduledExecutorService watchdog =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("shell-watchdog"));
    private volatile HttpUrl url;
    private volatile Headers login;
    private List<HttpUrl> members = List.of();
    private volatile @Nullable Call running;
    private volatile boolean cancelled;
    /** The call that was running at the watchdog's last turn. */
    private @Nullable Call watched;

    ClusterConnection(Finder finder) throws IOException {
        this.finder = finder;
        Node node = finder.find();
        first = node.url();
        url = first;
        login = node.login();
        plain = node.client();
        cancellable = plain.newBuilder().eventListener(new CallTracker()).build();
        RepeatedTask.start(watchdog, this::watch, WATCH_MILLIS, WATCH_MILLIS);
    }

    /** Returns the current node. Its calls end with {@link #cancel}, and when the node falls silent. */
    Node node() {
        return new Node(url, login, cancellable);
    }

    /** Returns the current node, for short calls that have to work after {@link #cancel} too. */
    Node briefly() {
        return at(url, PROBE_TIMEOUT);
    }

    private Node at(HttpUrl address, Duration timeout) {
        return new Node(address, login, plain.newBuilder().callTimeout(timeout).build());
    }

    /** The current node's address, for messages. */
    String address() {
        return url.host() + ":" + url.port();
    }

    /** Returns the user if the URL names one and no password was given; otherwise null. */
    @Nullable
    String userWithoutPassword() {
        return Login.basicHeader(first.username(), "").equals(login.get("Authorization")) ? first.username() : null;
    }

    /**
     * Continues as another user, if the node accepts the login.
     *
     * @return whether it did
     */
    boolean logIn(String authorization) throws IOException {
        Headers headers = Headers.of("Authorization", authorization);
        if (defaultSettings(new Node(url, headers, cancellable)) == null) {
            return false;
        }
        login = headers;
        return true;
    }

    /** Returns the settings that the cluster's sessions begin with, or null if a valid login is missing. */
    @Nullable
    Settings defaultSettings() throws IOException {
        return defaultSettings(node());
    }

    private static @Nullable Settings defaultSettings(Node node) throws IOException {
        try (Response response = node.send("/db/query?level=none&q=PRAGMA+foreign_keys", null)) {
            if (response.code() == 401) {
                return null;
            }
            JsonNode result = json(response).at("/results/0");
            if (!result.has("values")) {
                throw new IOException(result.path("error").asString("the node can't answer queries yet"));
            }
            return Settings.NONE.with(
                    Setting.FOREIGN_KEYS, result.at("/values/0/0").asInt() == 1);
        }
    }

    static JsonNode json(Response response) throws IOException {
        try {
            return RemoteStream.JSON.readTree(RemoteCommand.body(response));
        } catch (JacksonException e) {
            throw new IOException("the response is incomplete, or not from a Lightraft node. Check the URL.", e);
        }
    }

    /** Asks the current node for the other members, to have somewhere to go when it is lost. */
    void learnMembers() {
        try (Response response = briefly().send("/nodes?nonvoters&ver=2", null)) {
            List<HttpUrl> found = new ArrayList<>();
            for (JsonNode member : json(response).path("nodes")) {
                HttpUrl address = HttpUrl.parse(member.path("api_addr").asString(""));
                if (address != null && address.scheme().equals(first.scheme())) {
                    found.add(address);
                }
            }
            members = found;
        } catch (IOException e) {
            // The members known so far remain.
        }
    }

    /**
     * Moves to another node: one that is ready if possible, and otherwise one that answers.
     *
     * @return whether the node has changed
     */
    boolean move() {
        List<HttpUrl> others = new ArrayList<>(MemberAddresses.usable(members, first));
        others.removeIf(member -> MemberAddresses.isSame(member, url));
        HttpUrl next = null;
        for (int i = 0; i < others.size() && !cancelled; i++) {
            try (Response response = at(others.get(i), PROBE_TIMEOUT).send("/readyz", null)) {
                if (response.code() == 200) {
                    next = others.get(i);
                    break;
                }
                next = next == null ? others.get(i) : next;
            } catch (IOException e) {
                // Try the next node.
            }
        }
        try {
            next = next == null ? finder.find().url() : next;
        } catch (IOException e) {
            return false;
        }
        if (MemberAddresses.isSame(next, url)) {
            return false;
        }
        url = next;
        return true;
    }

    /** Ends the running call, and all further ones until {@link #resume}. The node then cancels their statements. */
    void cancel() {
        cancelled = true;
        Call call = running;
        if (call != null) {
            call.cancel();
        }
    }

    boolean isCancelled() {
        return cancelled;
    }

    void resume() {
        cancelled = false;
    }

    /** A statement may take any time, so only a second connection can tell a slow one from a silent node. */
    private void watch() {
        Call call = running;
        if (call != null && call == watched) {
            try {
                at(call.request().url(), SILENCE).send("/livez", null).close();
            } catch (InterruptedIOException e) {
                call.cancel();
            } catch (IOException e) {
                // A node that stops refuses new connections, but finishes its requests.
                if (!(e.getCause() instanceof ConnectException)) {
                    call.cancel();
                }
            }
        }
        watched = call;
    }

    @Override
    public void close() {
        watchdog.shutdownNow();
        plain.connectionPool().evictAll();
    }

    private final class CallTracker extends EventListener {

        @Override
        public void callStart(Call call) {
            running = call;
            if (cancelled) {
                call.cancel();
            }
        }

        @Override
        public void callEnd(Call call) {
            running = null;
        }

        @Override
        public void callFailed(Call call, IOException failure) {
            running = null;
        }
    }
}
