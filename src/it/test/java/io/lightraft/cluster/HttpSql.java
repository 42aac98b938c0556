package io.lightraft.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A client of one http port. It never repeats a statement. */
public final class HttpSql implements WriteLoad.Client {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final JsonMapper JSON = new JsonMapper();

    public record Reply(int status, String text) {
        public JsonNode json() {
            return JSON.readTree(text);
        }
    }

    private final HttpClient client;
    private final String address;

    HttpSql(int port) {
        this("http", port, HttpClient.newBuilder());
    }

    /**
     * @param tls the context for an encrypted port
     */
    HttpSql(int port, SSLContext tls) {
        this("https", port, HttpClient.newBuilder().sslContext(tls));
    }

    private HttpSql(String scheme, int port, HttpClient.Builder builder) {
        client = builder.version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(Duration.ofSeconds(5))
                .build();
        address = scheme + "://127.0.0.1:" + port;
    }

    Reply get(String path) throws IOException {
        return send(request(path).GET().build());
    }

    public Reply execute(String timeout, String... statements) throws IOException {
        String body = JSON.writeValueAsString(statements);
        return send(request("/db/execute?timeout=" + timeout)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body))
                .build());
    }

    /**
     * @param statements for each statement, its SQL followed by its parameters
     */
    Reply execute(List<List<Object>> statements, String parameters) throws IOException {
        return send(request("/db/execute?timeout=30s" + parameters)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(JSON.writeValueAsString(statements)))
                .build());
    }

    Reply post(String path) throws IOException {
        return send(request(path).POST(BodyPublishers.noBody()).build());
    }

    public Reply post(String path, String body) throws IOException {
        return send(request(path).POST(BodyPublishers.ofString(body)).build());
    }

    Reply post(String path, String body, String header, String value) throws IOException {
        return send(request(path)
                .header(header, value)
                .POST(BodyPublishers.ofString(body))
                .build());
    }

    Reply delete(String path, String authorization) throws IOException {
        return send(
                request(path).header("Authorization", authorization).DELETE().build());
    }

    /** Replaces the database with this one, which is an SQLite file or SQL text. */
    public void load(byte[] database) throws IOException {
        Reply reply = send(request("/db/load?replace")
                .POST(BodyPublishers.ofByteArray(database))
                .build());
        assertThat(reply.status()).as(reply.text()).isEqualTo(200);
        assertThat(reply.text()).doesNotContain("error");
    }

    public byte[] backup(String parameters) throws Exception {
        return client.send(request("/db/backup" + parameters).build(), BodyHandlers.ofByteArray())
                .body();
    }

    /** Executes the statements with an idempotency key. */
    Reply executeOnce(String key, String timeout, String... statements) throws IOException {
        return send(request("/db/execute?timeout=" + timeout)
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", key)
                .POST(BodyPublishers.ofString(JSON.writeValueAsString(statements)))
                .build());
    }

    /** Posts a request that may take longer than the others. */
    Reply postSlow(String path, String body, Duration timeout) throws IOException {
        return send(request(path)
                .timeout(timeout)
                .POST(BodyPublishers.ofString(body))
                .build());
    }

    /** Runs statements that must succeed. */
    public void run(String... statements) throws IOException {
        Reply reply = execute("30s", statements);
        assertThat(reply.status()).as(reply.text()).isEqualTo(200);
        assertThat(reply.text()).doesNotContain("error");
    }

    Reply query(String sql, String parameters) throws IOException {
        return get(queryPath(sql, parameters));
    }

    CompletableFuture<Reply> queryLater(String sql, String parameters) {
        return client.sendAsync(request(queryPath(sql, parameters)).GET().build(), BodyHandlers.ofString())
                .thenApply(HttpSql::reply);
    }

    /** Runs a linearizable read that must succeed. Returns each row with its cells joined by {@code |}. */
    public List<String> rows(String sql) throws IOException {
        Reply reply = query(sql, "");
        assertThat(reply.status()).as(reply.text()).isEqualTo(200);
        JsonNode result = reply.json().get("results").get(0);
        assertThat(result.has("error")).as(reply.text()).isFalse();
        List<String> rows = new ArrayList<>();
        if (result.has("values")) {
            for (JsonNode row : result.get("values")) {
                List<String> cells = new ArrayList<>();
                row.forEach(cell -> cells.add(cell.asString()));
                rows.add(String.join("|", cells));
            }
        }
        return rows;
    }

    JsonNode raft() throws IOException {
        return get("/actuator/raft").json();
    }

    @Override
    public Outcome insert(String table, long id) {
        Reply reply;
        try {
            reply = execute("20s", "INSERT INTO " + table + " VALUES(" + id + ")");
        } catch (ConnectException refused) {
            return Outcome.NOT_DONE;
        } catch (IOException broken) {
            return Outcome.UNKNOWN;
        }
        if (reply.status() == 503) {
            return Outcome.NOT_DONE;
        }
        if (reply.text().contains("outcome unknown")) {
            return Outcome.UNKNOWN;
        }
        assertThat(reply.text()).contains("\"rows_affected\":1");
        return Outcome.DONE;
    }

    private Reply send(HttpRequest request) throws IOException {
        if (!request.uri().getPath().matches("/(actuator|admin)/.*")) {
            return reply(exchange(request));
        }
        // These paths come up a moment after SQL, and answer with Retry-After until then.
        return reply(await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(
                        () -> exchange(request),
                        response -> response.headers().firstValue("Retry-After").isEmpty()));
    }

    private HttpResponse<String> exchange(HttpRequest request) throws IOException {
        try {
            return client.send(request, BodyHandlers.ofString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    private static Reply reply(HttpResponse<String> response) {
        return new Reply(response.statusCode(), response.body());
    }

    private static String queryPath(String sql, String parameters) {
        return "/db/query?q=" + URLEncoder.encode(sql, UTF_8) + parameters;
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(address + path)).timeout(TIMEOUT);
    }
}
