package io.lightraft.cluster.damage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.NcClient;
import io.lightraft.cluster.fixture.NodeProcess;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A marked value comes in by every way, and every alarm that it can reach is raised. No log or report may show it. */
@Tag("thorough")
class PrivateValuesTests {

    private static final String MARK = "swordfish";
    private static final String NUMBER = "471108154711";
    private static final String HEX = HexFormat.of().formatHex(MARK.getBytes(StandardCharsets.UTF_8));

    /** What the role {@code metrics} can fetch, and the lists of statements. */
    private static final List<String> REPORTS = List.of(
            "/actuator/health",
            "/actuator/info",
            "/actuator/metrics",
            "/actuator/prometheus",
            "/actuator/raft",
            "/admin/cluster",
            "/leader",
            "/nodes",
            "/readyz",
            "/status",
            "/admin/slow",
            "/admin/statements",
            "/admin/transactions");

    /** Each {@code #} is the mark. It doesn't matter whether a statement succeeds. */
    private static final List<String> STATEMENTS = List.of(
            "INSERT INTO note VALUES('#'), (\"#\"), (x'" + HEX + "'), (" + NUMBER + ")",
            "SELECT /* # */ body FROM note WHERE body LIKE '%#%' -- #\n",
            "SELECT /* a /* nested */ # */ body FROM note",
            "SELECT trim(BOTH ' ' FROM '#'), substring(body FROM '#') FROM note",
            "SELECT body FROM note WHERE body = ANY(ARRAY['a]', '#', E'b\\' #'])",
            "SELECT $$a #$$, $tag$ # $tag$, E'it\\'s #' FROM note",
            "SELECT json_extract('{}', '#')",
            "INSERT INTO note VALUES('O'#')",
            "INSERT INTO login(id, password) VALUES(" + NUMBER + ", '#')",
            "CREATE TRIGGER refuse BEFORE DELETE ON note BEGIN SELECT RAISE(ABORT, '#'); END",
            "DELETE FROM note",
            "CREATE INDEX CONCURRENTLY by_path ON note(json_extract('{}', body))",
            "VACUUM INTO '#'");

    @TempDir
    Path directory;

    private ClusterFiles files;
    private final List<NodeProcess> nodes = new ArrayList<>();
    private final StringBuilder shown = new StringBuilder();

    @AfterEach
    void stop() throws InterruptedException {
        for (NodeProcess node : nodes) {
            node.kill();
        }
    }

    @Test
    void noLogOrReportShowsAValue() throws Exception {
        files = new ClusterFiles(directory, 10_000, "slowStatementMs = 1\n");
        files.backup();
        for (int node = 0; node < ClusterFiles.NODES; node++) {
            nodes.add(NodeProcess.start(files, node));
        }
        nodes.forEach(NodeProcess::awaitReady);
        http().run(
                        "CREATE TABLE note(body TEXT)",
                        "CREATE TABLE filler(bytes BLOB)",
                        "CREATE TABLE login(id INTEGER PRIMARY KEY, password TEXT, visits INT, score REAL)",
                        "INSERT INTO login VALUES(" + NUMBER + ", '" + MARK + "', 0, 0.5)");

        sendStatements();
        sendFilesAndMalformedRequests();
        failAfterManyRows();
        conflictAndLockTables();
        keepTheWriteAheadLogGrowing();
        overwriteADifferingRow();

        collect();
        assertThat(shown).contains("slow: ", "FROM note", "stops all other writers", "result was truncated");
        assertThat(shown.toString().toLowerCase(Locale.ROOT).lines())
                .filteredOn(line -> line.contains(MARK) || line.contains(NUMBER) || line.contains(HEX))
                .isEmpty();
    }

    private void sendStatements() throws IOException, SQLException {
        try (Connection translated = connect("compatibility=postgresql-15");
                PreparedStatement insert = translated.prepareStatement("INSERT INTO note VALUES(?)")) {
            insert.setString(1, MARK);
            insert.execute();
            http().execute(List.of(List.of("INSERT INTO note VALUES(?)", MARK)), "");
            for (String template : STATEMENTS) {
                String sql = template.replace("#", MARK);
                http().execute("10s", sql);
                http().query(sql, "");
                tryToRun(translated, sql);
            }
        }
        try (NcClient nc = new NcClient(files.nc(0))) {
            nc.ask("UPDATE note SET body = '" + MARK + "';");
            nc.ask("." + MARK);
        }
    }

    private void sendFilesAndMalformedRequests() throws IOException {
        http().post("/db/import?table=people", "name,town\n" + MARK + ",a\n" + MARK + ",b,c,d\n");
        http().post("/db/import?table=login", "id,password\n" + NUMBER + "," + MARK + "\n");
        http().post("/db/load", "CREATE TABLE a(b UNIQUE); INSERT INTO a VALUES('" + MARK + "'), ('" + MARK + "');");
        for (String path : List.of("/db/execute", "/v2/pipeline", "/admin/users", "/admin/settings")) {
            http().post(path, "{\"name\": " + MARK, "Content-Type", "application/json");
        }
        try (Socket socket = new Socket("127.0.0.1", files.http(0))) {
            String request = "GET /db/query?q=SELECT\1" + MARK + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            assertThat(socket.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 400");
        }
    }

    private void failAfterManyRows() {
        String sql =
                "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 20000) SELECT zeroblob(1000),"
                        + " json_extract('{}', iif(i < 20000, '$', '" + MARK + "')) FROM n";
        String body = "{\"requests\": [{\"type\": \"execute\", \"stmt\": {\"sql\": \"" + sql + "\"}}]}";
        assertThatThrownBy(() -> http().post("/v2/pipeline", body)).isInstanceOf(IOException.class);
    }

    private void conflictAndLockTables() throws IOException, SQLException {
        try (Connection serializable = connect("isolation=serializable");
                Connection readCommitted = connect("isolation=read-committed")) {
            serializable.setAutoCommit(false);
            tryToRun(serializable, "SELECT count(*) FROM note WHERE body = '" + MARK + "'");
            http().run("INSERT INTO note VALUES('" + MARK + "')");
            tryToRun(serializable, "INSERT INTO note VALUES('" + MARK + "')");
            collect();
            serializable.rollback();

            readCommitted.setAutoCommit(false);
            tryToRun(readCommitted, "CREATE TABLE copy AS SELECT '" + MARK + "' AS body");
            collect();
            readCommitted.commit();
        }
    }

    private void keepTheWriteAheadLogGrowing() throws IOException {
        try (NcClient reader = new NcClient(files.nc(0))) {
            reader.ask("BEGIN READONLY;");
            reader.ask("SELECT count(*) FROM note WHERE body = '" + MARK + "';");
            for (int i = 0; i < 14; i++) {
                http().run("INSERT INTO filler VALUES(zeroblob(4000000))");
            }
            awaitAlarm(0, "grows until this reader ends");
        }
    }

    private void overwriteADifferingRow() throws Exception {
        int odd = ClusterFiles.NODES - 1;
        LocalCluster.soon()
                .ignoreExceptions()
                .until(() -> nodes.get(odd).http.rows("SELECT id FROM login").size() == 1);
        collect();
        nodes.get(odd).signal("TERM");
        nodes.get(odd).awaitExit();
        try (Connection file = DriverManager.getConnection("jdbc:sqlite:" + files.database(odd));
                Statement edit = file.createStatement()) {
            edit.executeUpdate("UPDATE login SET score = 0.25");
        }
        nodes.set(odd, NodeProcess.start(files, odd));
        nodes.get(odd).awaitReady();
        LocalCluster.soon()
                .until(() ->
                        http().post("/admin/leader", "{\"nodeId\":" + odd + "}").status() == 200);
        try (Connection readCommitted = connect("isolation=read-committed")) {
            readCommitted.setAutoCommit(false);
            tryToRun(readCommitted, "UPDATE login SET visits = visits + 1");
            readCommitted.commit();
        }
        awaitAlarm(0, "a row that differed");
        LocalCluster.soon().until(() -> nodes.get(odd).said().contains("quarantine"));
    }

    private void awaitAlarm(int node, String words) throws IOException {
        LocalCluster.soon()
                .until(() -> nodes.get(node).http.get("/actuator/health").text().contains(words));
        collect();
    }

    private void collect() throws IOException {
        for (NodeProcess node : nodes) {
            for (String path : REPORTS) {
                shown.append(node.http.get(path).text().replace("\",\"", "\n")).append('\n');
            }
            shown.append(node.said());
        }
    }

    private HttpSql http() {
        return nodes.get(0).http;
    }

    private Connection connect(String options) throws SQLException {
        return DriverManager.getConnection("jdbc:lightraft://127.0.0.1:" + files.http(0) + "/?" + options);
    }

    private static void tryToRun(Connection connection, String sql) {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException forTheClient) {
            // Its own client may see a value in an error.
        }
    }
}
