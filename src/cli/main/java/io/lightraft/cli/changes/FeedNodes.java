package io.lightraft.cli.changes;

import static java.net.HttpURLConnection.HTTP_NOT_FOUND;

import io.lightraft.cli.remote.NodeClient;
import io.lightraft.cli.remote.NodeFinder;
import io.lightraft.cli.remote.Transfers;
import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.hrana.NodeResponse;
import io.lightraft.jdbc.hrana.SingleNodeStream;
import io.lightraft.sql.text.AsciiCase;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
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
    private final List<String> tables;

    /** The feed has a connection of its own, because a position is stored while a response is being read. */
    private SingleNodeStream feed;

    private SingleNodeStream requests;

    /** @param tables those whose changes are read; empty for all */
    FeedNodes(NodeFinder finder, List<String> tables) {
        this.finder = finder;
        this.tables = tables;
        feed = open();
        requests = open();
    }

    private SingleNodeStream open() {
        SingleNodeStream node = finder.current().open();
        node.limitSilence(TIMEOUT);
        return node;
    }

    /** Requests a part of the feed, and returns the response if that is a success. */
    NodeResponse read(String arguments, Call call) throws IOException {
        return checked(feed.download(path(arguments), call));
    }

    /** Returns the first line of a read at the present, which renews a consumer's claim. */
    JsonNode probe(String consumerArguments) throws IOException {
        String path = path("after=now&wait=0&limit=1" + consumerArguments);
        try (NodeResponse response = checked(requests.download(path, new Call(Deadline.NONE)))) {
            String lines = new String(response.body().readAllBytes(), StandardCharsets.UTF_8);
            return parse(lines.lines().findFirst().orElse(""));
        }
    }

    private String path(String arguments) {
        String names = tables.stream()
                .map(table -> URLEncoder.encode(table, StandardCharsets.UTF_8))
                .collect(Collectors.joining(","));
        return "/db/changes?" + arguments + (tables.isEmpty() ? "" : "&tables=" + names);
    }

    /** Returns the tables that are read, spelled as in their changes. */
    List<String> watchedTables() throws IOException {
        JsonNode result = post("/db/query", JsonMapper.shared().writeValueAsBytes(List.of("PRAGMA watch")))
                .at("/results/0");
        if (result.has("error")) {
            throw new IOException(result.path("error").asString(""));
        }
        List<String> wanted = tables.stream().map(AsciiCase::lower).toList();
        return result.path("values")
                .valueStream()
                .map(row -> row.path(0).asString())
                .filter(name -> wanted.isEmpty() || wanted.contains(AsciiCase.lower(name)))
                .toList();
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
            Transfers.requireSuccess(response);
            return response;
        } catch (NodeClient.ErrorResponse e) {
            throw explain(e);
        }
    }

    private static IOException explain(NodeClient.ErrorResponse error) {
        if (error.status() == HTTP_NOT_FOUND) {
            return new Refusal("there is no change feed at this URL. Check its path");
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
