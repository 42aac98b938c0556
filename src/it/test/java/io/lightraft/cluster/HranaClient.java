package io.lightraft.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A Hrana client with one stream, whose requests can go to any node. */
final class HranaClient {

    private static final JsonMapper JSON = new JsonMapper();
    static final Map<String, Object> CLOSE = Map.of("type", "close");
    static final Map<String, Object> GET_AUTOCOMMIT = Map.of("type", "get_autocommit");

    private final LocalCluster cluster;

    @Nullable
    String baton;

    /** The query string of the last base URL, which is appended to the path. */
    private String query = "";

    HranaClient(LocalCluster cluster) {
        this.cluster = cluster;
    }

    /** Sends a pipeline, which the node must accept, and returns the results. */
    JsonNode pipeline(int node, Object... requests) throws IOException {
        HttpSql.Reply reply = post(node, "/v3/pipeline", Map.of("requests", requests));
        assertThat(reply.status()).as(reply.text()).isEqualTo(200);
        baton = reply.json().get("baton").asString(null);
        String baseUrl = reply.json().get("base_url").asString(null);
        if (baseUrl != null) {
            assertThat(baseUrl).startsWith("http://127.0.0.1:" + cluster.files.http(node));
            query = baseUrl.replaceFirst("[^?]*", "");
        }
        assertThat(reply.json().get("results")).hasSize(requests.length);
        return reply.json().get("results");
    }

    /** Runs one statement on this stream and returns its result. The statement must succeed. */
    JsonNode run(int node, String sql, @Nullable Object... values) throws IOException {
        return result(pipeline(node, execute(sql, values)).get(0));
    }

    /** Posts the body with this stream's baton. */
    HttpSql.Reply post(int node, String path, Map<String, Object> body) throws IOException {
        Map<String, Object> all = new HashMap<>(body);
        all.put("baton", baton);
        return cluster.http(node).post(path + query, JSON.writeValueAsString(all));
    }

    static JsonNode result(JsonNode answer) {
        assertThat(answer.get("type").asString()).as(answer.toString()).isEqualTo("ok");
        return answer.get("response").get("result");
    }

    /** Returns the error code of an answer, which must be an error. */
    static String code(JsonNode answer) {
        assertThat(answer.get("type").asString()).as(answer.toString()).isEqualTo("error");
        return answer.get("error").get("code").asString();
    }

    static Map<String, Object> execute(String sql, @Nullable Object... values) {
        return Map.of("type", "execute", "stmt", statement(sql, values));
    }

    static Map<String, Object> statement(String sql, @Nullable Object... values) {
        return Map.of(
                "sql",
                sql,
                "args",
                Arrays.stream(values).map(HranaClient::value).toList());
    }

    static Map<String, Object> value(@Nullable Object value) {
        if (value == null) {
            return Map.of("type", "null");
        } else if (value instanceof Long) {
            return Map.of("type", "integer", "value", value.toString());
        } else if (value instanceof Double) {
            return Map.of("type", "float", "value", value);
        } else if (value instanceof byte[] blob) {
            return Map.of(
                    "type",
                    "blob",
                    "base64",
                    Base64.getEncoder().withoutPadding().encodeToString(blob));
        }
        return Map.of("type", "text", "value", value);
    }

    /** Returns the requests that npm's libsql sends for a statement that it prepared outside a transaction. */
    static Object[] preparedBefore(String sql) {
        Map<String, Object> batch = Map.of("steps", List.of(Map.of("stmt", statement(sql))));
        return new Object[] {Map.of("type", "batch", "batch", batch), GET_AUTOCOMMIT, CLOSE};
    }

    /** Builds a transaction as @libsql/client does: BEGIN, the statements, COMMIT, each only if the last succeeded. */
    static Map<String, Object> transaction(String begin, String... statements) {
        List<Object> steps = new ArrayList<>(List.of(Map.of("stmt", statement(begin))));
        for (String sql : statements) {
            steps.add(Map.of("stmt", statement(sql), "condition", ok(steps.size() - 1)));
        }
        int commit = steps.size();
        steps.add(Map.of("stmt", statement("COMMIT"), "condition", ok(commit - 1)));
        steps.add(Map.of("stmt", statement("ROLLBACK"), "condition", Map.of("type", "not", "cond", ok(commit))));
        return Map.of("type", "batch", "batch", Map.of("steps", steps));
    }

    static Map<String, Object> ok(int step) {
        return Map.of("type", "ok", "step", step);
    }
}
