package io.lightraft.cli.changes;

import io.lightraft.cli.remote.NodeClient;
import io.lightraft.cli.remote.NodeFinder;
import io.lightraft.cli.remote.Transfers;
import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.hrana.NodeResponse;
import io.lightraft.jdbc.hrana.SingleNodeStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Requests to the node that the command reads from. It tells errors that may pass from those that end the command. */
final class FeedNodes implements AutoCloseable {

    /** How often a stream without changes shows that its node is alive. */
    static final Duration HEARTBEAT = Duration.ofSeconds(2);

    /** Less than a consumer keeps its name, so that a frozen node doesn't cost it that. */
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(2);

    private final NodeFinder finder;

    /** The feed has a connection of its own, because a position is stored while a response is being read. */
    private SingleNodeStream feed;

    private SingleNodeStream requests;

    FeedNodes(NodeFinder finder) {
        this.finder = finder;
        feed = open();
        requests = open();
    }

    private SingleNodeStream open() {
        SingleNodeStream node = finder.current().open();
        node.limitSilence(TIMEOUT);
        return node;
    }

    /** Requests a part of the feed, and returns the response if that is a success. */
    NodeResponse read(String path, Call call) throws IOException {
        return checked(feed.download(path, call));
    }

    JsonNode post(String path, byte[] body) throws IOException {
        Call call = new Call(Deadline.NONE);
        try (NodeResponse response =
                checked(requests.upload(path, new ByteArrayInputStream(body), body.length, call))) {
            return parse(new String(response.body().readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    /** Gives up a consumer's name. May be called from any thread. */
    void release(String arguments) throws IOException {
        finder.current().get("/db/changes?release=true" + arguments, new Call(Deadline.in(RELEASE_TIMEOUT.toMillis())));
    }

    private static NodeResponse checked(NodeResponse response) throws IOException {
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
        close();
        finder.failOver(stopped);
        feed = open();
        requests = open();
    }

    @Override
    public void close() {
        feed.close();
        requests.close();
    }

    @Override
    public String toString() {
        return finder.current().address().toString();
    }
}
