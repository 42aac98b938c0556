package io.lightraft.cli.changes;

import io.lightraft.cli.remote.MemberAddresses;
import io.lightraft.cli.remote.RemoteCommand;
import io.lightraft.cli.remote.RemoteCommand.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import okhttp3.Call;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The node that the command reads from, and the members that it has named, to continue at when it is lost. */
final class FeedNodes {

    /** How often a stream without changes shows that its node is alive. */
    static final Duration HEARTBEAT = Duration.ofSeconds(2);

    /** Less than a consumer keeps its name, so that a frozen node doesn't cost it that. */
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private final Node first;
    private final OkHttpClient client;
    private List<HttpUrl> members;
    private volatile HttpUrl current;

    FeedNodes(Node first) {
        this.first = first;
        client = first.client()
                .newBuilder()
                .connectTimeout(TIMEOUT)
                .readTimeout(TIMEOUT)
                .build();
        current = withoutLogin(first.url());
        members = List.of(current);
    }

    private static HttpUrl withoutLogin(HttpUrl url) {
        return new HttpUrl.Builder()
                .scheme(url.scheme())
                .host(url.host())
                .port(url.port())
                .build();
    }

    /** Prepares a POST with this body, or a GET if it is null. */
    Call call(String path, @Nullable RequestBody body) {
        return new Node(current, first.login(), client).call(path, body);
    }

    /** Runs a call, and returns its response if that is a success. */
    static Response execute(Call call) throws IOException {
        Response response = call.execute();
        try {
            RemoteCommand.body(response);
            return response;
        } catch (IOException | JacksonException e) {
            response.close();
            throw Refusal.ifPermanent(
                    response.code(),
                    response.code() == 404
                            ? "the node has no change feed. Upgrade it"
                            : Objects.toString(e.getMessage(), "").isEmpty()
                                    ? "HTTP " + response.code()
                                    : String.valueOf(e.getMessage()));
        }
    }

    JsonNode json(String path, @Nullable RequestBody body) throws IOException {
        try (Response response = execute(call(path, body))) {
            return parse(response.body().string());
        }
    }

    static JsonNode parse(String json) throws IOException {
        try {
            return JsonMapper.shared().readTree(json);
        } catch (JacksonException e) {
            throw new IOException("the answer is not valid JSON", e);
        }
    }

    /** Asks the current node for the cluster's members. */
    void discover() throws IOException {
        List<HttpUrl> found = new ArrayList<>();
        for (JsonNode member : json("/nodes?ver=2&nonvoters", null).path("nodes")) {
            HttpUrl url = HttpUrl.parse(member.path("api_addr").asString(""));
            if (url != null) {
                // An address that means "this machine" is that of the node's machine.
                boolean local = url.host().matches("localhost|127\\.0\\.0\\.1|0\\.0\\.0\\.0|::1?");
                found.add(url.newBuilder()
                        .scheme(current.scheme()) // a proxy may do the encryption, and the login must not go without
                        .host(local ? current.host() : url.host())
                        .port(url.port())
                        .build());
            }
        }
        Set<HttpUrl> usable = new LinkedHashSet<>(List.of(withoutLogin(first.url()), current));
        usable.addAll(MemberAddresses.usable(found, first.url()));
        members = List.copyOf(usable);
    }

    /** Moves on to the next member. */
    void failOver() {
        current = members.get((members.indexOf(current) + 1) % members.size());
    }

    @Override
    public String toString() {
        return current.host() + ":" + current.port();
    }
}
