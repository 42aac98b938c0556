package io.lightraft.cluster.clients;

import static io.lightraft.cluster.fixture.HranaClient.CLOSE;
import static io.lightraft.cluster.fixture.HranaClient.GET_AUTOCOMMIT;
import static io.lightraft.cluster.fixture.HranaClient.code;
import static io.lightraft.cluster.fixture.HranaClient.execute;
import static io.lightraft.cluster.fixture.HranaClient.preparedBefore;
import static io.lightraft.cluster.fixture.HranaClient.result;
import static io.lightraft.cluster.fixture.HranaClient.statement;
import static io.lightraft.cluster.fixture.HranaClient.transaction;
import static io.lightraft.cluster.fixture.HranaClient.value;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.LongRunning;
import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.HranaClient;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests what a cluster answers to libSQL's clients, at the protocol level. */
@LongRunning
class HranaTests {

    private static LocalCluster cluster;
    private HranaClient client;
    /** The name of the current test's own table, which has the row (1, 'a'). */
    private String t;

    @BeforeAll
    static void start() {
        cluster = LocalCluster.shared();
    }

    @BeforeEach
    void makeTable(TestInfo test) throws IOException {
        cluster.startAll();
        cluster.awaitLeader();
        client = new HranaClient(cluster);
        t = test.getTestMethod().orElseThrow().getName();
        cluster.http(0)
                .run("CREATE TABLE " + t + "(id INTEGER PRIMARY KEY, v TEXT)", "INSERT INTO " + t + " VALUES(1, 'a')");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private String rows() throws IOException {
        return String.join(" ", cluster.http(2).rows("SELECT v FROM " + t + " ORDER BY id"));
    }

    private static long lastLogIndex() throws IOException {
        return cluster.http(0).raft().get("lastLogIndex").asLong();
    }

    private static JsonNode json(@Nullable Object value) {
        return new JsonMapper().valueToTree(value);
    }

    @Tag("thorough")
    @Test
    void valuesComeBackAsTheyWereSent() throws Exception {
        for (Object value : List.of(Long.MIN_VALUE, 0.5, 1.0, "さ\0\"", new byte[0], new byte[] {(byte) 0xDE, 1, 2})) {
            JsonNode rows = client.run(0, "SELECT ?, NULL", value).get("rows");
            assertThat(rows).isEqualTo(json(List.of(List.of(value(value), value(null)))));
        }
    }

    @Test
    void version1RunsAStatementOrABatchAndReportsAFailureByItsStatus() throws Exception {
        Map<String, Object> insert = HranaClient.statement("INSERT INTO " + t + " VALUES(2, ?) RETURNING id", "b");
        JsonNode result =
                client.post(1, "/v1/execute", Map.of("stmt", insert)).json().get("result");
        assertThat(result.get("rows")).isEqualTo(json(List.of(List.of(value(2L)))));

        HttpSql.Reply again = client.post(1, "/v1/execute", Map.of("stmt", insert));
        assertThat(again.status()).isEqualTo(400);
        assertThat(again.json().get("code").asString()).isEqualTo("SQLITE_CONSTRAINT");
        assertThat(client.post(1, "/v1/execute", Map.of()).status()).isEqualTo(400);

        List<Object> steps = List.of(Map.of("stmt", HranaClient.statement("SELECT 1")), Map.of("stmt", insert));
        result = client.post(2, "/v1/batch", Map.of("batch", Map.of("steps", steps)))
                .json()
                .get("result");
        assertThat(result.at("/step_results/0/rows")).hasSize(1);
        assertThat(result.at("/step_errors/1/message").asString()).contains("UNIQUE");
        assertThat(cluster.http(0).get("/dump").text())
                .contains(t)
                .contains("'b'")
                .endsWith("COMMIT;\n");
    }

    /** The program would take its next statements for a transaction, while each commits by itself. */
    @Test
    void version1RefusesToBeginATransactionThatEndsWithItsRequest() throws Exception {
        for (String begin : List.of("BEGIN", "BEGIN IMMEDIATE", "SAVEPOINT s")) {
            HttpSql.Reply reply = client.post(1, "/v1/execute", Map.of("stmt", HranaClient.statement(begin)));

            assertThat(reply.status()).as(begin).isEqualTo(400);
            assertThat(reply.json().get("message").asString()).contains("batch");
        }
    }

    @Test
    void aLongRegularExpressionSearchEndsAtItsTimeout() throws Exception {
        String quadratic = "SELECT regexp_replace(hex(zeroblob(500000)), '0*x|0', '')";

        assertThat(client.post(0, "/v1/execute?timeout=100ms", Map.of("stmt", HranaClient.statement(quadratic)))
                        .text())
                .contains("SQLITE_INTERRUPT");
    }

    @Test
    void anInfiniteNumberIsOneForItsReaderToo() throws Exception {
        assertThat(client.run(0, "SELECT 9e999, -9e999").get("rows").toString())
                .isEqualTo(
                        "[[{\"type\":\"float\",\"value\":\"Infinity\"},{\"type\":\"float\",\"value\":\"-Infinity\"}]]");
    }

    @Test
    void aWriteTellsWhatItChangedAndAReadTellsNothing() throws Exception {
        JsonNode insert = client.run(1, "INSERT INTO " + t + "(v) VALUES('b'), ('c') RETURNING id");
        assertThat(insert.get("affected_row_count").asInt()).isEqualTo(2);
        assertThat(insert.get("last_insert_rowid").asString()).isEqualTo("3");
        assertThat(insert.get("rows")).hasSize(2);
        JsonNode select = client.run(1, "WITH x AS (SELECT 1) SELECT id FROM " + t + ", x");
        assertThat(select.get("affected_row_count").asInt()).isZero();
        assertThat(select.get("last_insert_rowid").isNull()).isTrue();
        assertThat(select.get("cols")).isEqualTo(json(List.of(Map.of("name", "id", "decltype", "INTEGER"))));
    }

    @Test
    void aBatchThatIsATransactionIsOneEntryOfTheLog() throws Exception {
        String insert = "INSERT INTO " + t + "(v) VALUES('x')";
        long before = lastLogIndex();
        JsonNode batch = result(client.pipeline(1, transaction("BEGIN IMMEDIATE", insert, insert, insert), CLOSE)
                .get(0));
        assertThat(lastLogIndex()).isEqualTo(before + 1);
        assertThat(batch.get("step_errors")).isEqualTo(json(new Object[6]));
        assertThat(batch.get("step_results").get(3).get("last_insert_rowid").asString())
                .isEqualTo("4");
        assertThat(batch.get("step_results").get(5).isNull()).as("ROLLBACK").isTrue();
        assertThat(rows()).isEqualTo("a x x x");
    }

    @Test
    void aBatchThatFailsLeavesNothing() throws Exception {
        JsonNode batch = result(client.pipeline(
                        0,
                        transaction(
                                "BEGIN",
                                "INSERT INTO " + t + " VALUES(2, 'b')",
                                "INSERT INTO " + t + " VALUES(1, 'c')",
                                "INSERT INTO " + t + " VALUES(3, 'd')"),
                        GET_AUTOCOMMIT)
                .get(0));
        JsonNode error = batch.get("step_errors").get(2);
        assertThat(error.get("code").asString()).isEqualTo("SQLITE_CONSTRAINT");
        assertThat(error.get("extended_code").asString()).isEqualTo("SQLITE_CONSTRAINT_PRIMARYKEY");
        assertThat(error.get("message").asString()).isEqualTo("UNIQUE constraint failed: " + t + ".id");
        assertThat(batch.get("step_results").get(3).isNull()).as("left out").isTrue();
        assertThat(batch.get("step_results").get(5).isNull()).as("ROLLBACK").isFalse();
        assertThat(rows()).isEqualTo("a");
    }

    @Test
    void aBatchOfReadsIsOneSnapshotAndNotInTheLog() throws Exception {
        long before = lastLogIndex();
        for (String begin : List.of("BEGIN TRANSACTION READONLY", "BEGIN DEFERRED")) {
            JsonNode batch = result(client.pipeline(2, transaction(begin, "SELECT v FROM " + t, "SELECT 2"))
                    .get(0));
            assertThat(batch.get("step_results").get(1).get("rows")).isEqualTo(json(List.of(List.of(value("a")))));
            assertThat(batch.get("step_results").get(3).isNull()).as("COMMIT").isFalse();
        }
        assertThat(lastLogIndex()).isEqualTo(before);
    }

    @Test
    void aReadOnlyTransactionRefusesToWrite() throws Exception {
        JsonNode answers = client.pipeline(
                0,
                execute("BEGIN READONLY"),
                execute("DELETE FROM " + t),
                execute("WITH x AS (SELECT 1) DELETE FROM " + t),
                execute("SELECT v FROM " + t),
                execute("COMMIT"));
        assertThat(code(answers.get(1))).isEqualTo("SQLITE_READONLY");
        assertThat(code(answers.get(2))).isEqualTo("SQLITE_READONLY");
        assertThat(result(answers.get(3)).get("rows")).hasSize(1);
        result(answers.get(4));
        assertThat(rows()).isEqualTo("a");
    }

    @Test
    void aTransactionGoesOnAtAnyNode() throws Exception {
        client.run(0, "BEGIN");
        client.run(1, "INSERT INTO " + t + " VALUES(2, 'b')");
        assertThat(client.run(2, "SELECT v FROM " + t).get("rows")).hasSize(2);
        assertThat(rows()).isEqualTo("a");
        client.run(1, "COMMIT");
        assertThat(rows()).isEqualTo("a b");
    }

    @Test
    void aStreamThatIsClosedRollsBack() throws Exception {
        client.pipeline(0, execute("BEGIN"), execute("DELETE FROM " + t), CLOSE);
        assertThat(client.baton).isNull();
        assertThat(rows()).isEqualTo("a");
    }

    @Test
    void aStatementPreparedBeforeATransactionRunsWithinIt() throws Exception {
        client.run(0, "BEGIN");
        for (int node = 0; node < 3; node++) {
            client.pipeline(node, preparedBefore("INSERT INTO " + t + "(v) VALUES('b')"));
            assertThat(client.baton).as("the client drops it anyway").isNull();
        }
        assertThat(rows()).isEqualTo("a");
        client.pipeline(0, preparedBefore("COMMIT"));
        assertThat(rows()).isEqualTo("a b b b");
        client.run(1, "SELECT 1");
    }

    @Test
    void aTransactionThatAFailureHasEndedCanBeRolledBackOnce() throws Exception {
        client.run(0, "CREATE TABLE of_" + t + "(id REFERENCES " + t + " DEFERRABLE INITIALLY DEFERRED)");
        client.run(0, "BEGIN");
        client.run(0, "INSERT INTO of_" + t + " VALUES(9)");
        List<String> codes = new ArrayList<>();
        for (String sql : List.of("COMMIT", "ROLLBACK", "ROLLBACK")) {
            JsonNode batch = result(client.pipeline(0, preparedBefore(sql)).get(0));
            codes.add(batch.get("step_errors").get(0).path("code").asString("ok"));
        }
        assertThat(codes).containsExactly("SQLITE_CONSTRAINT", "ok", "SQLITE_ERROR");
    }

    @Test
    void aBatonWorksOnce() throws Exception {
        client.run(0, "SELECT 1");
        String used = client.baton;
        for (int node = 0; node < 2; node++) {
            client.baton = used;
            client.post(node, "/v2/pipeline", Map.of("requests", List.of()));
            HttpSql.Reply again = client.post(node, "/v2/pipeline", Map.of("requests", List.of()));
            assertThat(again.status()).isEqualTo(400);
            assertThat(again.json().get("code").asString()).isEqualTo("STREAM_EXPIRED");
        }
    }

    @Test
    void aClientWhoseStreamIsOverIsToldOnceAndGoesOn() throws Exception {
        for (int node = 0; node < 2; node++) {
            client.baton = "0.over";
            JsonNode answers = client.pipeline(node, execute("DELETE FROM " + t), GET_AUTOCOMMIT);
            assertThat(code(answers.get(0))).isEqualTo("STREAM_EXPIRED");
            assertThat(answers.get(1).get("response").get("is_autocommit").asBoolean())
                    .isTrue();
            assertThat(client.baton).isNull();
            client.baton = "0.over";
            Map<String, Object> select = Map.of("stmt", statement("SELECT 1"));
            assertThat(client.post(node, "/v3/cursor", Map.of("batch", Map.of("steps", List.of(select))))
                            .text())
                    .startsWith("{\"baton\":null")
                    .contains("step_error", "STREAM_EXPIRED");
        }
        assertThat(rows()).isEqualTo("a");
    }

    @Tag("thorough")
    @Test
    void aTransactionWhoseLeaderIsGoneSaysThatNothingWasDone() throws Exception {
        int leader = cluster.awaitLeader();
        int other = (leader + 1) % ClusterFiles.NODES;
        client.run(other, "BEGIN IMMEDIATE");
        client.run(other, "DELETE FROM " + t);
        cluster.stop(leader);
        JsonNode answers = client.pipeline(other, execute("SELECT 1"), execute("COMMIT"), GET_AUTOCOMMIT);
        assertThat(code(answers.get(0))).isEqualTo("SQLITE_BUSY");
        assertThat(code(answers.get(1))).isEqualTo("SQLITE_BUSY");
        assertThat(answers.get(2).get("response").get("is_autocommit").asBoolean())
                .isTrue();
        assertThat(client.run(other, "SELECT v FROM " + t).get("rows")).hasSize(1);
    }

    @Tag("thorough")
    @Test
    void aStreamWhoseNodeIsGoneSaysThatNothingWasDone() throws Exception {
        int node = (cluster.awaitLeader() + 1) % ClusterFiles.NODES;
        client.run(node, "BEGIN");
        client.run(node, "DELETE FROM " + t);
        cluster.stop(node);
        int other = (node + 1) % ClusterFiles.NODES;
        HttpSql.Reply reply = client.post(other, "/v2/pipeline", Map.of("requests", List.of(execute("COMMIT"))));
        assertThat(reply.status()).isEqualTo(502);
        assertThat(reply.json().get("code").asString()).isEqualTo("SQLITE_BUSY");
        assertThat(code(client.pipeline(other, execute("COMMIT")).get(0))).isEqualTo("SQLITE_BUSY");
        client.run(other, "SELECT 1");
        cluster.start(node);
        cluster.awaitLeader();
        assertThat(rows()).isEqualTo("a");
    }

    @Test
    void aStatementThatFailsBehindItsFirstRowHasNoResult() throws Exception {
        String sql = "WITH RECURSIVE c(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM c WHERE i < ?)"
                + " SELECT json(CASE i WHEN ? THEN '{' ELSE i END) FROM c";
        JsonNode answer = client.pipeline(0, execute(sql, 9L, 9L)).get(0);
        assertThat(code(answer)).isEqualTo("SQLITE_ERROR");
        // By then too much of the response has been sent to take it back.
        assertThatThrownBy(() -> client.pipeline(0, execute(sql, 100_000L, 100_000L)))
                .isInstanceOf(IOException.class);
    }

    @Test
    void aCursorGivesRowsLineByLineAndSaysWhereTheyEnd() throws Exception {
        HttpSql.Reply reply = client.post(
                1,
                "/v3/cursor",
                Map.of(
                        "batch",
                        Map.of(
                                "steps",
                                List.of(
                                        Map.of("stmt", statement("SELECT v FROM " + t)),
                                        Map.of("stmt", statement("SELECT nix")),
                                        Map.of("stmt", statement("SELECT 2"), "condition", HranaClient.ok(1))))));
        List<JsonNode> lines =
                reply.text().lines().map(new JsonMapper()::readTree).toList();
        assertThat(lines.stream().skip(1).map(line -> line.get("type").asString()))
                .containsExactly("step_begin", "row", "step_end", "step_error", "replication_index");
        client.baton = lines.get(0).get("baton").asString();
        client.run(2, "SELECT 1");
    }

    @Test
    void aKeyLetsAWriteBeDoneOnce() throws Exception {
        for (int node = 0; node < 2; node++) {
            HttpSql.Reply reply = cluster.http(node)
                    .post(
                            "/v2/pipeline",
                            new JsonMapper()
                                    .writeValueAsString(Map.of(
                                            "requests",
                                            List.of(
                                                    transaction("BEGIN", "INSERT INTO " + t + "(v) VALUES('once')"),
                                                    execute("INSERT INTO " + t + "(v) VALUES('second')"),
                                                    CLOSE))),
                            "Idempotency-Key",
                            t);
            JsonNode results = reply.json().get("results");
            assertThat(result(results.get(0))
                            .get("step_results")
                            .get(1)
                            .get("last_insert_rowid")
                            .asString())
                    .isEqualTo("2");
            assertThat(code(results.get(1))).as("not the one write").isEqualTo("BLOCKED");
        }
        assertThat(rows()).isEqualTo("a once");
    }

    @Test
    void aSequenceTellsOurOwnDriverHowManyRowsItChanged() throws Exception {
        String sql = "INSERT INTO %1$s(v) VALUES('b'), ('c'); UPDATE %1$s SET v = v; SELECT 1".formatted(t);
        String body = new JsonMapper()
                .writeValueAsString(Map.of("requests", List.of(Map.of("type", "sequence", "sql", sql), CLOSE)));
        JsonNode response = cluster.http(1)
                .post("/v2/pipeline", body, "Lightraft-Client", "jdbc")
                .json()
                .get("results")
                .get(0)
                .get("response");
        assertThat(response.get("affected_row_count").asInt()).isEqualTo(5);
    }

    @Test
    void aStatementIsDescribedWithoutBeingRun() throws Exception {
        client.run(0, "BEGIN");
        client.run(0, "CREATE TABLE inner_" + t + "(n INT)");
        JsonNode answers = client.pipeline(
                0,
                describe("SELECT id, v FROM " + t + " WHERE id IN (?, :id, ?4)"),
                describe("DELETE FROM " + t),
                describe("SELECT n FROM inner_" + t + " WHERE n = ?"),
                describe("SELECT nix"),
                execute("SELECT count(*) FROM " + t),
                describe("SELECT name FROM sqlite_master"));
        JsonNode select = result(answers.get(0));
        assertThat(select.get("params").toString())
                .isEqualTo("[{\"name\":null},{\"name\":\":id\"},{\"name\":null},{\"name\":\"?4\"}]");
        assertThat(select.get("cols").toString())
                .isEqualTo("[{\"name\":\"id\",\"decltype\":\"INTEGER\"},{\"name\":\"v\",\"decltype\":\"TEXT\"}]");
        assertThat(select.get("is_readonly").asBoolean()).isTrue();
        assertThat(result(answers.get(1)).get("is_readonly").asBoolean()).isFalse();
        assertThat(result(answers.get(2)).get("cols").get(0).get("decltype").asString())
                .isEqualTo("INT");
        assertThat(code(answers.get(3))).isEqualTo("SQLITE_ERROR");
        assertThat(result(answers.get(4)).get("rows").get(0).get(0)).isEqualTo(json(value(1L)));
        assertThat(result(answers.get(5)).get("cols").get(0).get("name").asString())
                .isEqualTo("name");
    }

    @Test
    void aCommitWithAKeyTellsALostClientWhatBecameOfIt() throws Exception {
        client.run(0, "BEGIN");
        client.run(0, "INSERT INTO " + t + "(v) VALUES('kept')");
        for (int node = 0; node < 2; node++) { // the second node is asked by a client that has lost its stream
            String baton = node == 0 ? client.baton : null;
            assertThat(commit(node, baton, t + "-1").get("type").asString()).isEqualTo("ok");
        }
        assertThat(rows()).isEqualTo("a kept");
        assertThat(commit(1, null, t + "-never").toString()).contains("SQLITE_BUSY", "rolled back");
    }

    @Test
    void aSequenceWithAKeyLeavesTheOpenTransactionToItsClient() throws Exception {
        client.run(0, "BEGIN");
        client.run(0, "INSERT INTO " + t + "(v) VALUES('b')");
        Object sequence = Map.of("type", "sequence", "sql", "INSERT INTO " + t + "(v) VALUES('c')");
        JsonNode results = withKey(0, client.baton, t, sequence, execute("COMMIT"), CLOSE);
        assertThat(results.findValuesAsString("type")).doesNotContain("error");
        assertThat(rows()).isEqualTo("a b c");
    }

    @Test
    void aWriteThatFollowsTheEndOfATransactionIsNotDoneWithoutTheKey() throws Exception {
        String insert = "INSERT INTO " + t + "(v) VALUES('again and again')";
        for (String end : List.of("COMMIT", "ROLLBACK")) {
            List<Object> steps = List.of(
                    Map.of("stmt", statement(end)), Map.of("stmt", statement(insert), "condition", HranaClient.ok(0)));
            for (Object request : List.of(
                    Map.of("type", "batch", "batch", Map.of("steps", steps)),
                    Map.of("type", "sequence", "sql", end + ";" + insert))) {
                client = new HranaClient(cluster);
                client.run(0, "BEGIN");
                assertThat(withKey(0, client.baton, t + request.hashCode(), request, CLOSE)
                                .toString())
                        .contains("has to be one write");
            }
        }
        assertThat(rows()).isEqualTo("a");
    }

    private JsonNode commit(int node, @Nullable String baton, String key) throws Exception {
        return withKey(node, baton, key, execute("COMMIT"), CLOSE).get(0);
    }

    private JsonNode withKey(int node, @Nullable String baton, String key, Object... requests) throws Exception {
        Map<String, Object> body = new HashMap<>();
        body.put("baton", baton);
        body.put("requests", requests);
        return cluster.http(node)
                .post("/v2/pipeline", new JsonMapper().writeValueAsString(body), "Idempotency-Key", key)
                .json()
                .get("results");
    }

    private static Map<String, Object> describe(String sql) {
        return Map.of("type", "describe", "sql", sql);
    }

    @Test
    void saysWhereAndWhyJsonIsInvalid() throws Exception {
        for (String path : List.of("/v2/pipeline", "/v3/pipeline", "/v3/cursor")) {
            HttpSql.Reply reply = cluster.http(0).post(path, "{\"baton\": null,\n \"requests\": [}");
            assertThat(reply.status()).isEqualTo(400);
            assertThat(reply.json().get("message").asString()).contains("line 2, column 15", "'}'");
        }
    }

    @Test
    void aRequestThatMakesNoSenseIsRefusedAsAWhole() throws Exception {
        HttpSql http = cluster.http(0);
        String insert = "{\"type\": \"execute\", \"stmt\": {\"sql\": \"INSERT INTO " + t + "(v) VALUES('no')\"}}";
        for (String requests : List.of(
                "{\"type\": \"nix\"}",
                "{\"type\": \"execute\"}",
                "{\"type\": \"close\"}, " + insert,
                "{\"type\": \"batch\", \"batch\": {\"steps\": [{\"stmt\": {\"sql\": \"SELECT 1\"},"
                        + " \"condition\": {\"type\": \"ok\", \"step\": 0}}]}}",
                "null",
                "{\"type\": null}",
                "{\"type\": \"batch\", \"batch\": {\"steps\": [null]}}",
                "[".repeat(100_000))) {
            HttpSql.Reply reply = http.post("/v3/pipeline", "{\"requests\": [" + insert + ", " + requests + "]}");
            assertThat(reply.status()).as(requests).isEqualTo(400);
            assertThat(reply.json().get("code").asString()).isEqualTo("REQUEST_INVALID");
            assertThat(reply.json().get("message")).isEqualTo(reply.json().get("error"));
        }
        assertThat(rows()).isEqualTo("a");
    }

    @Test
    void aBodyThatIsNoRequestIsToldSo() throws Exception {
        HttpSql http = cluster.http(0);
        for (String body :
                List.of("", "null", "[]", "\"x\"", "{", "{} {}", "{\"requests\": 1}", "{\"a\":".repeat(100_000))) {
            HttpSql.Reply reply = http.post("/v2/pipeline", body);
            assertThat(reply.status()).as(body).isEqualTo(400);
            assertThat(reply.json().get("message").asString()).contains("body", "Nothing was done");
        }
        assertThat(http.post("/v2/pipeline", "{\"requests\": [{\"type\": \"nix\"}]}")
                        .text())
                .contains("see requests[0], whose type \\\"nix\\\" is not known. Nothing was done.");
        assertThat(http.post("/", "{\"statements\": [{\"q\": \"SELECT ?\", \"params\": 1}]}")
                        .text())
                .contains("params must be an array");
    }

    @Test
    @Timeout(60) // a number of a million digits could keep a node busy for minutes
    void aValueThatIsNoneIsAnErrorOfItsStatement() throws Exception {
        for (Object value : List.of(
                Map.of("type", "integer", "value", "1.5"),
                Map.of("type", "integer", "value", "9223372036854775808"),
                Map.of("type", "integer", "value", "9".repeat(3_000_000)),
                Map.of("type", "integer"),
                Map.of("type", "float", "value", "1.5"),
                Map.of("type", "text", "value", 1),
                Map.of("type", "blob", "base64", "!"),
                Map.of("type", "blob"),
                Map.of("type", "date", "value", "now"),
                Map.of())) {
            Map<String, Object> statement = Map.of("sql", "SELECT ?", "args", List.of(value));
            JsonNode answers = client.pipeline(0, Map.of("type", "execute", "stmt", statement), execute("SELECT 1"));
            assertThat(code(answers.get(0))).isEqualTo("ARGS_INVALID");
            assertThat(answers.get(0).get("error").get("message").asString())
                    .contains(" is not a valid value of type ")
                    .hasSizeLessThan(250);
            result(answers.get(1));
        }
    }

    @Test
    @Tag("thorough")
    void aStreamThatStoresTooMuchMakesRoomForOthers() throws Exception {
        Map<String, Object> store = Map.of("type", "store_sql", "sql_id", 0, "sql", "x".repeat(20_000_000));
        client.pipeline(0, store);
        HranaClient other = new HranaClient(cluster);
        other.pipeline(0, store);
        assertThat(client.post(0, "/v2/pipeline", Map.of()).status()).isEqualTo(400);
        other.run(0, "SELECT 1");
    }

    @Test
    void theSimpleInterfaceRunsAllStatementsOrNone() throws Exception {
        String insert = "{\"q\": \"INSERT INTO " + t + "(v) VALUES(?)\", \"params\": [\"b\"]}";
        String select = "\"SELECT id, v, 0.5, x'01', NULL FROM " + t + "\"";
        HttpSql http = cluster.http(1);
        assertThat(http.post("/", "{\"statements\": [" + insert + ", \"SELECT nix\"]}")
                        .text())
                .endsWith(",{\"error\":\"no such column: nix\"}]");
        JsonNode results = http.post("/", "{\"statements\": [" + insert + ", " + select + "]}")
                .json();
        assertThat(results.get(0).get("results").get("rows_written").asInt()).isEqualTo(1);
        assertThat(results.get(1).get("results").get("rows").toString())
                .isEqualTo("[[1,\"a\",0.5,{\"base64\":\"AQ==\"},null],[2,\"b\",0.5,{\"base64\":\"AQ==\"},null]]");
        assertThat(http.post("/", "{\"statements\": [\"BEGIN\"]}").status()).isEqualTo(400);
        String before = openStreams(http);
        assertThat(http.post("/", "{\"statements\": []}").text()).isEqualTo("[]");
        assertThat(http.post("/", "{}").text()).isEqualTo("[]");
        assertThat(openStreams(http)).isEqualTo(before);
    }

    private static String openStreams(HttpSql http) throws IOException {
        return http.get("/actuator/prometheus")
                .text()
                .replaceFirst("(?s).*\nlightraft_hrana_streams\\S* (\\S+)\n.*", "$1");
    }

    @Test
    void aUrlThatCanNotBeReadIsToldSo() throws Exception {
        // Java's own client would refuse it.
        String request = "POST /v2/pipeline?timeout=%zz HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n\r\n{}";
        try (Socket socket = new Socket("127.0.0.1", cluster.files.http(0))) {
            socket.getOutputStream().write(request.getBytes(UTF_8));
            assertThat(new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine())
                    .startsWith("HTTP/1.1 400");
        }
    }
}
