package io.lightraft.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs the same input on a cluster and on plain SQLite, and compares the results. */
final class Comparison implements AutoCloseable {

    /** Generates the DROP statements. Objects that refer to others come first, in case foreign keys are on. */
    private static final String LEFT = "SELECT 'DROP ' || type || ' \"' || replace(name, '\"', '\"\"') || '\"'"
            + " FROM sqlite_schema WHERE type IN ('table', 'view') AND name NOT GLOB '_lightraft_*'"
            + " AND name NOT GLOB 'sqlite_*' AND name NOT IN (SELECT name FROM pragma_table_list WHERE type = 'shadow')"
            + " ORDER BY type DESC, sql NOT LIKE '%REFERENCES%'";

    private static final String LONG_STATEMENTS = "?limit_sql_length=100000000";
    private static final int STATEMENT_TIMEOUT_MILLIS = 50_000;

    /** Lowers the step limit, so that tens of thousands of rows are too much for one log entry, not only a million. */
    private static final String SMALL_ENTRIES = "steps = 100000\n";

    private final LocalCluster cluster;
    private final Path plain;
    private int turn;

    Comparison(Path directory) {
        cluster = new LocalCluster(new ClusterFiles(directory, STATEMENT_TIMEOUT_MILLIS, SMALL_ENTRIES));
        plain = directory.resolve("plain.sqlite");
        cluster.startAll();
        cluster.awaitLeader();
    }

    /** Returns the next node, round robin. */
    private int node() {
        turn = (turn + 1) % ClusterFiles.NODES;
        return turn;
    }

    /** Empties the cluster and the plain database. */
    void begin() throws IOException {
        Files.deleteIfExists(plain);
        HttpSql node = cluster.http(node());
        LocalCluster.soon().untilAsserted(() -> {
            List<String> statements = new ArrayList<>(
                    List.of("PRAGMA foreign_keys = OFF", "PRAGMA user_version = 0", "PRAGMA application_id = 0"));
            statements.addAll(node.rows(LEFT));
            HttpSql.Reply reply = node.execute("50s", statements.toArray(String[]::new));
            assertThat(node.rows(LEFT)).as("%s: %s", statements, reply.text()).isEmpty();
        });
    }

    void pipe(Case input) throws Exception {
        check(input, Answer.piped(cluster.files.nc(node()), input.bytes()));
    }

    void post(Case input) throws Exception {
        check(input, Answer.posted(cluster.http(node()), input));
    }

    /** Loads a database, exports it as a file and loads that, then exports it as text and loads that. */
    void load(Case input) throws Exception {
        runPlain(input);
        cluster.http(node()).load(input.bytes());
        assertSameContent("loaded as text");
        cluster.http(node()).load(cluster.http(node()).backup(""));
        assertSameContent("loaded from a backup");
        byte[] text = cluster.http(node()).backup("?fmt=sql&compress");
        cluster.http(node()).load(text);
        assertSameContent("loaded from a dump", "sqlite_stat4"); // most sqlite3 releases can't read that table
    }

    /**
     * Loads a database while one node is down.
     *
     * @param absent the node that is down
     */
    void loadWithout(int absent, Case input) throws Exception {
        runPlain(input);
        cluster.stop(absent);
        cluster.awaitLeader();
        cluster.http((absent + 1) % ClusterFiles.NODES).load(input.bytes());
        cluster.start(absent);
        cluster.awaitLeader();
        assertSameContent("node " + absent + " was down");
    }

    /** Compares the rows before the answers, because lost data matters more than a wrong message. */
    private void check(Case input, Answer answer) throws Exception {
        runPlain(input);
        assertSameContent(answer.text());
        answer.check(input);
    }

    private void runPlain(Case input) {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + plain + LONG_STATEMENTS);
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("PRAGMA synchronous=OFF; " + input.means());
        } catch (SQLException e) {
            throw new AssertionError("a mistake in the case: plain SQLite says " + e.getMessage(), e);
        }
    }

    /** Asserts that every node has the same content as plain SQLite, except for the tables left out. */
    private void assertSameContent(String answer, String... leftOut) throws Exception {
        Map<String, List<String>> expected = Content.of(plain);
        expected.keySet().removeAll(List.of(leftOut));
        assertThat(expected.get("PRAGMA integrity_check"))
                .as("a mistake in the case")
                .containsExactly("'ok'|");
        for (int node = 0; node < ClusterFiles.NODES; node++) {
            cluster.http(node).rows("SELECT count(*) FROM sqlite_schema"); // linearizable, so the node has caught up
            Map<String, List<String>> found = Content.of(cluster.files.database(node));
            for (String table : expected.keySet()) {
                // Compare in detail only if the lists differ, because they are long.
                if (!expected.get(table).equals(found.get(table))) {
                    assertThat(found.get(table))
                            .as("%s of node %d; %s", table, node, answer)
                            .isEqualTo(expected.get(table));
                }
            }
            assertThat(found.keySet()).as("tables of node %d; %s", node, answer).isEqualTo(expected.keySet());
        }
    }

    /** Runs a script that must not fail, and has the nodes verify that they have the same rows. */
    void assertEqualNodes(String script) throws IOException {
        Answer answer = Answer.piped(cluster.files.nc(node()), script.getBytes(UTF_8));
        assertThat(answer.errors()).as(answer.text()).isEmpty();
        HttpSql.Reply verdict = cluster.http(node()).post("/admin/verify", "");
        assertThat(verdict.json().get("equal").asBoolean()).as(verdict.text()).isTrue();
    }

    /**
     * Restarts a node.
     *
     * @param emptied whether the node loses its disk, so that it comes back with a copy of the others' state
     */
    void restart(int node, boolean emptied) throws Exception {
        cluster.stop(node);
        if (emptied) {
            cluster.files.remove("lightraft-" + node + ".*");
        }
        cluster.start(node);
        cluster.awaitLeader();
        assertSameContent("node " + node + " was restarted");
    }

    @Override
    public void close() {
        cluster.close();
    }
}
