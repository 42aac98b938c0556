package io.lightraft.cli.changes;

import io.lightraft.cli.remote.NodeClient;
import io.lightraft.cli.remote.NodeFinder;
import io.lightraft.cli.remote.Transfers;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import okhttp3.Call;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Requests to the node that the command reads from. It tells errors that may pass from those that end the command. */
final class FeedNodes {

    /** How often a stream without changes shows that its node is alive. */
    static final Duration HEARTBEAT = Duration.ofSeconds(2);

    /** Less than a consumer keeps its name, so that a frozen node doesn't cost it that. */
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private final NodeFinder finder;

    FeedNodes(NodeFinder finder) {
        this.finder = finder;
    }

    /** Prepares a POST with this body, or a GET if it is null. */
    Call call(String path, @Nullable RequestBody body) throws IOException {
        return finder.current()
                .transfers()
                .with(client -> client.connectTimeout(TIMEOUT).readTimeout(TIMEOUT))
                .call(path, body);
    }

    /** Runs a call, and returns its response if that is a success. */
    static Response execute(Call call) throws IOException {
        Response response = call.execute();
        try {
            Transfers.body(response);
            return response;
        } catch (NodeClient.ErrorResponse e) {
            throw explain(e);
        }
    }

    private static IOException explain(NodeClient.ErrorResponse error) {
        if (error.status() == 404) {
            return new Refusal("the node has no change feed. Upgrade it");
        }
        String message = Objects.toString(error.getMessage(), "");
        return Refusal.ifPermanent(error.status(), message.isEmpty() ? "HTTP " + error.status() : message);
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
        try {
            finder.learnMembers(TIMEOUT);
        } catch (NodeClient.ErrorResponse e) {
            throw explain(e);
        }
    }

    /** Moves on to another member, if one answers. */
    void failOver(BooleanSupplier stopped) {
        finder.failOver(stopped);
    }

    @Override
    public String toString() {
        return finder.current().address().toString();
    }
}
