package io.lightraft.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.NcClient;
import io.lightraft.cluster.fixture.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Requests that decode to far more than their bytes are answered or refused, and stop no node. */
@Tag("thorough")
class SmallHeapIT {
    private static final String TOO_LARGE = "needs more memory";

    /** Beside other tests, a request that fills the heap can take a minute. */
    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    private static final String EXECUTE = "/db/execute?timeout=" + TIMEOUT.toSeconds() + "s";
    private static final String PIPELINE = "/v2/pipeline?timeout=" + TIMEOUT.toSeconds() + "s";

    @TempDir
    static Path directory;

    private static ProcessCluster cluster;

    private record Request(String shape, String path, String body, String answer) {
        @Override
        public String toString() {
            return shape;
        }
    }

    @BeforeAll
    static void startNodesThatTakeFourMegabytes() throws IOException {
        cluster = new ProcessCluster(directory);
        // On a busy machine, collecting a full heap can take longer than the default timeout.
        Files.writeString(cluster.files.toml(), "[raft]\nelectionTimeoutMs = 5000\n", StandardOpenOption.APPEND);
        for (int node = 0; node < ClusterFiles.NODES; node++) {
            cluster.startWithJavaOptions(node, "-Xmx96m", "-XX:+ExitOnOutOfMemoryError");
        }
        cluster.startAll();
        cluster.http(0).run("CREATE TABLE t(x)");
    }

    @AfterEach
    void everyNodeStillWrites() throws IOException {
        for (int node = 0; node < ClusterFiles.NODES; node++) {
            assertThat(cluster.node(node).isAlive()).as(cluster::said).isTrue();
            cluster.http(node).run("DELETE FROM t");
        }
    }

    @AfterAll
    static void stop() throws InterruptedException {
        cluster.destroy();
    }

    static Stream<Request> requests() {
        String names =
                IntStream.range(0, 350_000).mapToObj(i -> "\"" + i + "\":1").collect(Collectors.joining(","));
        String thousandValues = "[\"INSERT INTO t VALUES(?1000)\"," + list("\"a\"", 1000) + "]";
        String tenNames = """
                ["INSERT INTO t VALUES(:a+:b+:c+:d+:e+:f+:g+:h+:i+:j)",
                {"a":999,"b":999,"c":999,"d":999,"e":999,"f":999,"g":999,"h":999,"i":999,"j":999}]""";
        String storedText = "{\"type\":\"store_sql\",\"sql_id\":1,\"sql\":\"SELECT '" + "a".repeat(100_000) + "'\"}";
        String condition = "{\"cond\":".repeat(400) + "{\"conds\":[" + list("{\"type\":\"is_autocommit\"}", 20_000)
                + "],\"type\":\"or\"}" + ",\"type\":\"not\"}".repeat(400);
        return Stream.of(
                new Request(
                        "values of one statement",
                        EXECUTE,
                        "[[\"INSERT INTO t VALUES(?)\"," + list("\"a\"", 1_000_000) + "]]",
                        "can have 250000 parameters"),
                new Request(
                        "values of many statements",
                        EXECUTE,
                        "[" + list(thousandValues, 1000) + "]",
                        "\"last_insert_id\":1000"),
                new Request("named values", EXECUTE, "[[\"SELECT 1\",{" + names + "}]]", TOO_LARGE),
                new Request(
                        "named values of many statements",
                        EXECUTE,
                        "[" + list(tenNames, 20_000) + "]",
                        "\"last_insert_id\":20000"),
                new Request("statements", EXECUTE, "[" + list("\"a\"", 1_000_000) + "]", TOO_LARGE),
                new Request(
                        "results of one write", EXECUTE + "&transaction", sql("SELECT 1;".repeat(140_000)), TOO_LARGE),
                new Request("a script", EXECUTE, sql("a;".repeat(2_000_000)), TOO_LARGE),
                new Request("nested arrays", EXECUTE, "[" + list("[[[[]]]]", 400_000) + "]", "invalid request"),
                new Request(
                        "tokens of a definition",
                        EXECUTE,
                        sql("CREATE VIEW v" + ",".repeat(3_000_000)),
                        "syntax error"),
                new Request("tokens of a pragma", EXECUTE, sql("PRAGMA p" + ",".repeat(4_000_000)), "syntax error"),
                new Request(
                        "returned rows",
                        EXECUTE,
                        sql(
                                "WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 900000) INSERT INTO t SELECT i FROM n RETURNING x"),
                        "[900000]"),
                new Request("Hrana's values", PIPELINE, pipeline(execute(list("{}", 1_300_000))), TOO_LARGE),
                new Request(
                        "objects in a value",
                        PIPELINE,
                        pipeline(execute("{\"value\":[" + list("{\"a\":1}", 400_000) + "]}")),
                        TOO_LARGE),
                new Request(
                        "nested conditions",
                        PIPELINE,
                        pipeline(batch("{\"stmt\":{},\"condition\":" + condition + "}")),
                        TOO_LARGE),
                new Request(
                        "uses of a stored text",
                        PIPELINE,
                        pipeline(storedText + "," + batch(list("{\"stmt\":{\"sql_id\":1}}", 2000))),
                        TOO_LARGE),
                new Request(
                        "uses of a stored text that fit, as it is received only once",
                        PIPELINE,
                        pipeline(storedText.replace("SELECT", "DELETE FROM t WHERE x =") + ","
                                + batch(list("{\"stmt\":{\"sql_id\":1}}", 160))),
                        "\"step_errors\":[" + list("null", 160) + "]"),
                new Request(
                        "a sequence",
                        PIPELINE,
                        pipeline("{\"type\":\"sequence\",\"sql\":\"" + "a;".repeat(1_000_000) + "\"}"),
                        TOO_LARGE),
                new Request("simple statements", "/", "{\"statements\":[" + list("\"a\"", 300_000) + "]}", TOO_LARGE));
    }

    @ParameterizedTest
    @MethodSource("requests")
    void aFollowerAnswers(Request request) throws IOException {
        assertThat(cluster.http(follower())
                        .postSlow(request.path, request.body, TIMEOUT)
                        .text())
                .contains(request.answer);
    }

    @Test
    void ncTakesAStatementOfManyTokens() throws IOException {
        try (NcClient nc = cluster.nc(follower())) {
            assertThat(nc.ask("BEGIN" + ",".repeat(4_000_000) + ";")).contains("syntax error");
        }
    }

    @Test
    void ncRefusesACommandOfManyWords() throws IOException {
        try (NcClient nc = cluster.nc(follower())) {
            assertThat(nc.ask(".mode" + " a".repeat(2_000_000))).contains("this request " + TOO_LARGE);
        }
    }

    @Test
    void shortRequestsThatEachFitShareTheHeap() throws Exception {
        HttpSql node = cluster.http(follower());
        Callable<String> request =
                () -> node.post("/db/query", sql("a;".repeat(30_000))).text();
        ExecutorService clients = Executors.newCachedThreadPool();
        try {
            for (Future<String> answer : clients.invokeAll(Collections.nCopies(40, request))) {
                assertThat(answer.get()).contains("syntax error");
            }
        } finally {
            clients.shutdownNow();
        }
        assertThat(request.call()).contains("syntax error");
    }

    @Test
    void batchesThatEachFitRunOneAfterTheOther() throws Exception {
        HttpSql node = cluster.http(follower());
        String stored = "{\"type\":\"store_sql\",\"sql_id\":1,\"sql\":\"SELECT 1 /*" + " ".repeat(100_000) + "*/\"}";
        // A step that is skipped claims its memory too, but takes no time, which the last batch would have to wait for.
        String skipped = """
                {"stmt":{"sql_id":1},"condition":{"type":"error","step":0}}""";
        String body = pipeline(stored + "," + batch(list("{\"stmt\":{\"sql_id\":1}}", 10) + "," + list(skipped, 90)));

        Callable<String> request = () -> node.postSlow(PIPELINE, body, TIMEOUT).text();
        ExecutorService clients = Executors.newCachedThreadPool();
        try {
            for (Future<String> answer : clients.invokeAll(Collections.nCopies(8, request))) {
                assertThat(answer.get()).contains("\"step_errors\":[" + list("null", 100) + "]");
            }
        } finally {
            clients.shutdownNow();
        }
    }

    @Test
    void aTransactionThatOutgrowsTheHeapIsRolledBackAndFreesIt() throws Exception {
        try (Connection connection =
                DriverManager.getConnection("jdbc:lightraft://127.0.0.1:" + cluster.files.http(follower()))) {
            connection.setAutoCommit(false);
            assertThatThrownBy(() -> insertMegabytes(connection, 100))
                    .hasMessageContaining("needs more memory")
                    .isInstanceOfSatisfying(
                            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("54000"));
            connection.rollback();

            insertMegabytes(connection, 10);
            connection.commit();
        }
        assertThat(cluster.http(0).rows("SELECT sum(x) FROM t"))
                .singleElement()
                .asString()
                .contains("10000000");
    }

    @Test
    void aPortThatRunsOutOfConnectionsKeepsThoseThatHoldLocks() throws Exception {
        String url = "jdbc:lightraft://127.0.0.1:" + cluster.files.http(follower()) + "/?isolation=read-committed";
        List<Connection> others = new ArrayList<>();
        try (Connection holder = DriverManager.getConnection(url)) {
            holder.setAutoCommit(false);
            holder.createStatement().execute("INSERT INTO t VALUES(1)");
            for (int i = 0; i < 1_000; i++) {
                others.add(DriverManager.getConnection(url));
                others.get(i).createStatement().execute("BEGIN");
            }
            assertThat(cluster.said()).contains("closing the longest idle ones");

            holder.commit();
        } finally {
            for (Connection other : others) {
                other.close();
            }
        }
    }

    private static void insertMegabytes(Connection connection, int megabytes) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES(length(?))")) {
            insert.setBytes(1, new byte[1_000_000]);
            for (int i = 0; i < megabytes; i++) {
                insert.executeUpdate();
            }
        }
    }

    private static int follower() {
        return cluster.others(cluster.leader())[0];
    }

    private static String list(String element, int count) {
        return String.join(",", Collections.nCopies(count, element));
    }

    private static String sql(String text) {
        return "[\"" + text + "\"]";
    }

    private static String pipeline(String requests) {
        return "{\"requests\":[" + requests + "]}";
    }

    private static String execute(String values) {
        return "{\"type\":\"execute\",\"stmt\":{\"sql\":\"SELECT ?\",\"args\":[" + values + "]}}";
    }

    private static String batch(String steps) {
        return "{\"type\":\"batch\",\"batch\":{\"steps\":[" + steps + "]}}";
    }
}
