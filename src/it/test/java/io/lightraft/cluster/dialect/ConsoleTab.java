package io.lightraft.cluster.dialect;

import io.lightraft.cluster.fixture.HttpSql;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends what the console's editor sends. */
final class ConsoleTab implements AutoCloseable {

    HttpSql node;

    /** The last line of the last reply. */
    JsonNode session = JsonMapper.shared().createObjectNode();

    private final @Nullable String authorization;
    private @Nullable String baton;

    ConsoleTab(HttpSql node) {
        this(node, null);
    }

    ConsoleTab(HttpSql node, @Nullable String authorization) {
        this.node = node;
        this.authorization = authorization;
    }

    List<String> run(String sql) throws IOException {
        return run("", sql);
    }

    /**
     * Returns the rows, with a bar between their values, and then {@code error CODE} if the statement fails.
     *
     * @param args Hrana's values
     */
    List<String> run(String query, String sql, Object... args) throws IOException {
        List<String> answer = new ArrayList<>();
        for (String text :
                post("/console/sql" + query, sql, args).text().lines().toList()) {
            JsonNode line = JsonMapper.shared().readTree(text);
            switch (line.path("type").asString("")) {
                case "" -> baton = line.required("baton").asString(null);
                case "row" -> answer.add(row(line.get("row")));
                case "step_error" ->
                    answer.add("error " + line.get("error").get("code").asString());
                case "session" -> session = line;
                default -> {}
            }
        }
        return answer;
    }

    private static String row(JsonNode values) {
        StringJoiner row = new StringJoiner("|");
        values.forEach(value -> row.add(value.path("value").asString("NULL")));
        return row.toString();
    }

    HttpSql.Reply download(String query, String sql) throws IOException {
        return post("/console/csv" + query, sql);
    }

    private HttpSql.Reply post(String path, String sql, Object... args) throws IOException {
        Map<String, Object> step = Map.of("stmt", Map.of("sql", sql, "args", args));
        return post(path, Map.of("batch", Map.of("steps", List.of(step))));
    }

    private HttpSql.Reply post(String path, Map<String, Object> fields) throws IOException {
        Map<String, @Nullable Object> body = new HashMap<>(fields);
        body.put("baton", baton);
        String json = JsonMapper.shared().writeValueAsString(body);
        return authorization == null ? node.post(path, json) : node.post(path, json, "Authorization", authorization);
    }

    @Override
    public void close() throws IOException {
        post("/v3/pipeline", Map.of("requests", List.of(Map.of("type", "close"))));
    }
}
