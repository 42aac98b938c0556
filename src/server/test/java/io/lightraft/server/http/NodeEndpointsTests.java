package io.lightraft.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the endpoints that rqlite's clients and shell call before they send SQL. */
class NodeEndpointsTests extends HttpApiTestBase {

    private JsonNode json(String path) throws Exception {
        return new JsonMapper().readTree(http.get(path).body());
    }

    @Test
    void theStatusNamesTheLeader() throws Exception {
        JsonNode status = json("/status?q%5BuseLeader%5D=true");
        assertThat(status.propertyNames()).contains("build", "http", "node", "runtime", "store");
        assertThat(status.at("/store/ready").asBoolean()).isTrue();
        assertThat(status.at("/store/leader/node_id").isString()).isTrue();
        assertThat(status.at("/store/sqlite3/fk_constraints").asString()).isEqualTo("disabled");
        assertThat(json("/status?key=store.leader")).isEqualTo(status.at("/store/leader"));
        assertThat(http.get("/status?key=store.nothing").body()).isEqualTo("{}");
    }

    @Test
    void nodesAreListedWithTheirAddresses() throws Exception {
        JsonNode nodes = json("/nodes");
        assertThat(nodes.isEmpty()).isFalse();
        nodes.forEach(node -> assertThat(node.get("api_addr").asString()).startsWith("http://"));
        assertThat(json("/nodes?ver=2").get("nodes")).hasSize(nodes.size());
        assertThat(json("/leader").get("leader").asBoolean()).isTrue();
    }

    @Test
    void readsAndWritesGoTogetherInARequest() throws Exception {
        String body = "[\"CREATE TABLE t(a)\", [\"INSERT INTO t VALUES(?)\", 5], \"SELECT a FROM t\"]";
        assertThat(http.post("/db/request", body).body())
                .isEqualTo("{\"results\":[{},{\"last_insert_id\":1,\"rows_affected\":1},{\"columns\":[\"a\"],\"types\":"
                        + "[\"integer\"],\"values\":[[5]]}]}");
        String query = "[\"PRAGMA recursive_triggers = ON\", \"SELECT 1\"]";
        assertThat(http.post("/db/request?level=none", query).body()).contains("[[1]]");
        assertThat(engine.readOptions).as("a query").hasSize(1);
    }
}
