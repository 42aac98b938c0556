package io.lightraft.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.server.http.RequestedText;
import io.lightraft.server.tcp.TypedText;
import io.lightraft.sql.apply.Oracle;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.SqlHead;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Generates statements from a seed and sends them to the nodes of a cluster in turn, over nc and HTTP. Plain SQLite
 * runs them too, with one connection for each session. Both must give the same results and error messages, and end with
 * the same rows in all tables.
 */
final class DifferentialSequence implements AutoCloseable {

    static final int NOBODY = -1;
    static final int STEPS = 40;

    private static final JsonMapper JSON = new JsonMapper();

    /** The number of plain SQLite's extra connection for HTTP requests, which have no session. */
    private static final int REQUESTS = ClusterFiles.NODES;

    private final ClusterFiles files;
    private final Path plain;
    private final Random random;
    private final Oracle oracle;
    private final HttpSql[] http;
    private final @Nullable NcClient[] typists = new NcClient[ClusterFiles.NODES];
    private final String replay;
    private int away = NOBODY;
    private String place = "";

    DifferentialSequence(ClusterFiles files, long seed) throws SQLException {
        this.files = files;
        plain = files.directory.resolve("plain-" + seed + ".sqlite");
        random = new Random(seed);
        oracle = new Oracle(plain, seed, REQUESTS + 1);
        http = IntStream.range(0, ClusterFiles.NODES)
                .mapToObj(node -> new HttpSql(files.http(node)))
                .toArray(HttpSql[]::new);
        replay = "-Dseeds=" + seed;
    }

    /** Clears the database and creates the initial tables. */
    void begin() throws Exception {
        HttpSql node = http[node()];
        node.run("PRAGMA user_version = 0", "PRAGMA application_id = 0");
        await().atMost(LocalCluster.TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    List<String> drops = node.rows("SELECT 'DROP ' || type || ' \"' || name || '\"' FROM sqlite_schema"
                            + " WHERE type IN ('table', 'view') AND name NOT GLOB '_lightraft_*' AND name != 'sqlite_sequence'"
                            + " AND name NOT IN (SELECT name FROM pragma_table_list WHERE type = 'shadow')"
                            + " ORDER BY sql NOT LIKE '%REFERENCES%'");
                    node.execute("30s", drops.toArray(String[]::new));
                    return drops.isEmpty();
                });
        run(new Oracle.Step(Oracle.Way.EACH_ALONE, oracle.schema()));
    }

    Oracle.Step next() {
        return oracle.step();
    }

    /** Stops using this node, and goes back to using all the others. */
    void avoid(int node) throws IOException, SQLException {
        away = node;
        NcClient typist = node == NOBODY ? null : typists[node];
        if (typist != null) {
            typist.close();
            typists[node] = null;
            oracle.reconnect(node);
        }
    }

    private int node() {
        int node = random.nextInt(ClusterFiles.NODES);
        return node == away ? (node + 1) % ClusterFiles.NODES : node;
    }

    void run(Oracle.Step step) throws Exception {
        int node = node();
        place = replay + ", node " + node + ", " + step;
        if (step.way() == Oracle.Way.TYPED) {
            for (Statement statement : step.statements()) {
                if (!type(node, statement)) {
                    return;
                }
            }
            return;
        }
        boolean together = step.way() == Oracle.Way.TOGETHER;
        List<StatementResult> expected = together
                ? oracle.runTogether(REQUESTS, step.statements())
                : step.statements().stream()
                        .map(statement -> oracle.run(REQUESTS, statement))
                        .toList();
        HttpSql.Reply reply = http[node].execute(
                step.statements().stream().map(DifferentialSequence::json).toList(),
                together ? "&transaction&blob_array" : "&blob_array");
        assertThat(reply.status()).as("%s: %s", place, reply.text()).isEqualTo(200);
        assertThat(results(step, reply.text())).as(place).isEqualTo(results(step, RequestedText.of(expected)));
        oracle.endRequest(REQUESTS);
    }

    /** Returns the results without the fields that depend on earlier statements, since a request has no session. */
    private static List<JsonNode> results(Oracle.Step step, String reply) {
        List<JsonNode> results = new ArrayList<>();
        for (JsonNode result : JSON.readTree(reply).get("results")) {
            boolean counts =
                    SqlHead.of(step.statements().get(results.size()).sql()).countsRows();
            ((ObjectNode) result)
                    .remove(counts ? List.of("last_insert_id") : List.of("last_insert_id", "rows_affected"));
            results.add(result);
        }
        return results;
    }

    /** Runs a statement over nc. Returns false if the statement failed and ended its transaction. */
    private boolean type(int node, Statement statement) throws Exception {
        NcClient typist = typists[node];
        if (typist == null) {
            typist = new NcClient(files.nc(node));
            typist.ask(".bail off"); // as in SQLite, COMMIT commits what succeeded
            typist.ask("PRAGMA foreign_keys = ON");
            oracle.run(node, Statement.of("PRAGMA foreign_keys = ON"));
            typists[node] = typist;
        }
        boolean before = typist.inTransaction;
        // An exhausted AUTOINCREMENT key is reported in SQLite's words if it ends a transaction, otherwise in ours.
        String answer = typist.ask(statement.sql())
                .replaceFirst(" \\(line \\d+\\)", " (line 1)")
                .replaceFirst("Type \\.continue before the next write.*\n", "")
                .replace("database or disk is full", "an AUTOINCREMENT key has no number left");
        StatementResult expected = oracle.run(node, statement);
        if (before && expected instanceof StatementResult.Failed failed) {
            if (statement.sql().matches("COMMIT|END|RELEASE top")) {
                oracle.rollback(node); // plain SQLite keeps it open
            }
            if (!oracle.isInTransaction(node)) {
                expected = new StatementResult.Failed(
                        failed.code(), failed.message() + " (the transaction was rolled back)");
            }
        }
        assertThat(answer).as(place).isEqualTo(TypedText.of(expected));
        if (before && !oracle.isInTransaction(node) && expected instanceof StatementResult.Failed) {
            typist.ask("ROLLBACK"); // until then the session refuses statements meant for the transaction
        }
        if (before && !oracle.isInTransaction(node)) {
            typist.ask(".continue"); // TEMP objects may have gone with the transaction
        }
        assertThat(typist.inTransaction).as(place).isEqualTo(oracle.isInTransaction(node));
        return typist.inTransaction || !before || !(expected instanceof StatementResult.Failed);
    }

    private static List<Object> json(Statement statement) {
        List<Object> parts = new ArrayList<>(List.of(statement.sql()));
        statement.positional().forEach(value -> parts.add(json(value)));
        statement.named().forEach((name, value) -> parts.add(Map.of(name, json(value))));
        return parts;
    }

    private static @Nullable Object json(@Nullable Object value) {
        if (value instanceof byte[] blob) {
            List<Integer> bytes = new ArrayList<>();
            for (byte b : blob) {
                bytes.add(b & 0xFF);
            }
            return bytes;
        }
        return value;
    }

    /** Compares the nodes' database files with plain SQLite's. */
    void compareContent() throws Exception {
        String expected = Oracle.content(plain);
        for (int node = 0; node < ClusterFiles.NODES; node++) {
            if (node != away) {
                http[node].rows("SELECT count(*) FROM sqlite_schema"); // linearizable: waits until all is applied
                assertThat(Oracle.content(files.database(node)))
                        .as("%s, the tables of node %d", replay, node)
                        .isEqualTo(expected);
            }
        }
    }

    @Override
    public void close() throws IOException, SQLException {
        for (NcClient typist : typists) {
            if (typist != null) {
                typist.close();
            }
        }
        oracle.close();
        Files.delete(plain);
    }
}
