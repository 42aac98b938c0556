package io.lightraft.cluster.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.HranaClient;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.NcClient;
import io.lightraft.jdbc.Driver;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** A setting made between two queries applies to the second, through every port and in every form of request. */
@Tag("thorough")
class SettingDoorsTests {

    private static final Pattern COUNT = Pattern.compile("(\\d) found");
    private static final String QUERY = "SELECT count(*) || ' found' FROM t WHERE a LIKE 'X'";
    private static final String[] SCRIPT = {
        QUERY, "PRAGMA case_sensitive_like = ON", QUERY, "PRAGMA case_sensitive_like = OFF", QUERY
    };

    @TempDir
    Path directory;

    private LocalCluster cluster;
    private int node;

    @Test
    void holdsFromWhereItStands() throws Exception {
        try (LocalCluster started = new LocalCluster(directory, 30_000)) {
            cluster = started;
            cluster.startAll();
            node = (cluster.awaitLeader() + 1) % ClusterFiles.NODES;
            cluster.http(node).run("CREATE TABLE t(a)", "INSERT INTO t VALUES('x'), ('X')");
            Map<String, String> answers = new TreeMap<>();
            for (String path : List.of("execute", "execute?transaction", "query", "request", "request?transaction")) {
                String body = new JsonMapper().writeValueAsString(SCRIPT);
                answers.put(path, cluster.http(node).post("/db/" + path, body).text());
            }
            for (String begin : List.of("", "BEGIN", "BEGIN READONLY")) {
                answers.put("nc " + begin, typed(begin));
                answers.put("nc, one line " + begin, onOneLine(begin));
                answers.put("Hrana " + begin, hrana(begin));
            }
            answers.put("JDBC", jdbc(true));
            answers.put("JDBC, in a transaction", jdbc(false));

            assertThat(answers)
                    .allSatisfy((door, answer) -> assertThat(
                                    COUNT.matcher(answer).results().map(MatchResult::group))
                            .as("%s: %s", door, answer)
                            .containsExactly("2 found", "1 found", "2 found"));
        }
    }

    private String typed(String begin) throws Exception {
        StringBuilder answers = new StringBuilder();
        try (NcClient client = cluster.nc(node)) {
            client.ask(begin);
            for (String sql : SCRIPT) {
                answers.append(client.ask(sql));
            }
        }
        return answers.toString();
    }

    private String onOneLine(String begin) throws Exception {
        try (NcClient client = cluster.nc(node)) {
            return client.ask(begin + ";" + String.join(";", SCRIPT));
        }
    }

    private String hrana(String begin) throws Exception {
        Object[] requests = begin.isEmpty()
                ? Arrays.stream(SCRIPT).map(HranaClient::execute).toArray()
                : new Object[] {HranaClient.transaction(begin, SCRIPT)};
        return new HranaClient(cluster).pipeline(node, requests).toString();
    }

    private String jdbc(boolean autoCommit) throws Exception {
        new Driver(); // registers itself
        StringBuilder answers = new StringBuilder();
        String url = "jdbc:lightraft://127.0.0.1:" + cluster.files.http(node) + "/";
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(autoCommit);
            for (String sql : SCRIPT) {
                if (statement.execute(sql)) {
                    ResultSet rows = statement.getResultSet();
                    rows.next();
                    answers.append(rows.getString(1));
                }
            }
        }
        return answers.toString();
    }
}
