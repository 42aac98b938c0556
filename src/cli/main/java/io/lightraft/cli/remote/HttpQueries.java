package io.lightraft.cli.remote;

import io.lightraft.jdbc.hrana.NodeResponse;
import io.lightraft.sql.schema.ClusterSchema;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs queries over the connection that a command has for its transfers. */
final class HttpQueries implements ClusterSchema.Client {

    private final Transfers node;
    private final String path;

    /** @param path the node's route for queries, with any options */
    HttpQueries(Transfers node, String path) {
        this.node = node;
        this.path = path;
    }

    /** Returns the values as texts. */
    @Override
    public List<List<@Nullable Object>> rows(String sql, Object... parameters) throws IOException {
        List<Object> statement = new ArrayList<>(List.of(sql));
        statement.addAll(List.of(parameters));
        JsonNode result = send(statement);
        if (!result.has("columns")) {
            throw new IOException(result.path("error").asString("the node sent no result for a query"));
        }
        List<List<@Nullable Object>> rows = new ArrayList<>();
        for (JsonNode row : result.path("values")) {
            List<@Nullable Object> values = new ArrayList<>();
            row.forEach(value -> values.add(value.isNull() ? null : value.asString()));
            rows.add(values);
        }
        return rows;
    }

    private JsonNode send(List<Object> statement) throws IOException {
        try (NodeResponse response = node.upload(path, JsonMapper.shared().writeValueAsBytes(List.of(statement)))) {
            return JsonMapper.shared()
                    .readTree(Transfers.body(response).readAllBytes())
                    .at("/results/0");
        }
    }
}
