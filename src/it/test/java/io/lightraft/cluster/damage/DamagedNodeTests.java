package io.lightraft.cluster.damage;

import static io.lightraft.cluster.fixture.LocalCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.FlippedBits;
import io.lightraft.Seeds;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.WriteLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** A bit flips in one node's database. The damage never spreads, and whatever meets it starts the repair. */
@Tag("thorough")
class DamagedNodeTests {

    @TempDir
    static Path directory;

    private static LocalCluster cluster;
    private static int tests;

    /** Each test has its own table and text, so that no free page holds the text. */
    private String table;

    private String needle;
    private int victim;
    private int second;
    private int third;

    private interface Damage {
        void to(Path file, String text) throws IOException;
    }

    @BeforeAll
    static void start() {
        cluster = new LocalCluster(directory, 30_000);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void createTable() throws IOException {
        cluster.startAll();
        third = cluster.awaitLeader();
        victim = (third + 1) % 3;
        second = (third + 2) % 3;
        table = "t" + ++tests;
        needle = "needle " + tests + ".";
        cluster.http(third).run("CREATE TABLE " + table + "(a)", insert(needle));
        awaitAllEqual();
    }

    private String insert(String text) {
        return "INSERT INTO " + table + " VALUES('" + text + "')";
    }

    private String select() {
        return "SELECT a FROM " + table;
    }

    private static Path note(int node, String name) {
        return directory.resolve("data/lightraft-" + node + ".snapshots/" + name);
    }

    private void damage(Damage damage) throws IOException {
        cluster.awaitSameIndex();
        cluster.stop(victim);
        damage.to(cluster.files.database(victim), needle);
        cluster.start(victim);
        cluster.awaitLeader();
    }

    private void letVictimLead() {
        soon().until(() -> cluster.http(third)
                        .post("/admin/leader", "{\"nodeId\":" + victim + "}")
                        .status()
                == 200);
        cluster.awaitLeader();
    }

    private void replaceSecond() throws IOException {
        cluster.stop(second);
        cluster.files.remove("lightraft-" + second + ".*");
        cluster.start(second);
    }

    /** Only the first connection to a list of hosts starts at its first host, so each test has a list of its own. */
    private Connection connectToVictimFirst(String... options) throws SQLException {
        return DriverManager.getConnection(Stream.concat(
                        Stream.of(victim, second), Stream.generate(() -> third).limit(tests))
                .map(node -> "127.0.0.1:" + cluster.files.http(node))
                .collect(Collectors.joining(",", "jdbc:lightraft://", "/?" + String.join("&", options))));
    }

    private static String divergence(int node) throws IOException {
        return cluster.http(node).get("/actuator/health/divergence").text();
    }

    private static boolean wasRebuilt(int node) throws IOException {
        return cluster.http(node)
                .get("/actuator/prometheus")
                .text()
                .lines()
                .anyMatch(line -> line.startsWith("lightraft_snapshots_installed_total") && !line.endsWith(" 0.0"));
    }

    /** Reads no table until the victim is rebuilt, because that read would start a repair itself. */
    private void awaitRepair(String... rows) throws IOException {
        soon().pollInterval(Duration.ofMillis(200)).until(() -> wasRebuilt(victim));
        cluster.awaitLeader();
        for (int node = 0; node < 3; node++) {
            assertThat(cluster.http(node).rows(select())).containsExactly(rows);
        }
        soon().until(() -> Files.notExists(note(victim, "unconfirmed")));
    }

    private void awaitAllEqual() {
        soon().pollInterval(Duration.ofMillis(200)).untilAsserted(() -> {
            assertThat(cluster.http(third)
                            .post("/admin/verify?timeout=2s")
                            .json()
                            .path("equal")
                            .toString())
                    .isEqualTo("true");
            for (int node = 0; node < 3; node++) {
                assertThat(note(node, "unconfirmed")).doesNotExist();
                assertThat(divergence(node)).contains("UP").doesNotContain("alarm");
            }
        });
    }

    @Test
    void aDamagedLeaderAndItsCopyNeverOverwriteTheThirdNodeAndTheOperatorChooses() throws Exception {
        damage(FlippedBits::inValue);
        letVictimLead();
        replaceSecond();
        soon().untilAsserted(() -> assertThat(divergence(third)).contains("UP", "table " + table, "/admin/trust"));
        cluster.awaitLeader();
        cluster.stop(second);
        cluster.start(second);
        cluster.awaitLeader();

        JsonNode compared = cluster.http(third).post("/admin/verify").json();
        assertThat(compared.get("differences").toString()).isEqualTo("[\"table " + table + "\"]");
        assertThat(compared.get("nodes")).allMatch(node -> !node.hasNonNull("equal"));
        assertThat(cluster.http(third).rows(select())).containsExactly(needle);
        assertThat(cluster.http(third).get("/actuator/prometheus").text())
                .containsPattern("lightraft_data_wrong\\S* 1");

        JsonNode choice = cluster.http(second)
                .post("/admin/trust", "{\"nodeId\":" + third + "}")
                .json();
        assertThat(choice.get("rebuilding")).extracting(JsonNode::asInt).containsExactlyInAnyOrder(victim, second);
        awaitRepair(needle);
        assertThat(note(victim, "replaced.sqlite")).isNotEmptyFile();
    }

    @Test
    void theDriverGetsTheRowsOfAQueryFromAnotherNodeEvenIfTheDamageFollowsSomeRows() throws Exception {
        damage(FlippedBits::inPageHeader);
        letVictimLead();

        try (Connection connection = connectToVictimFirst();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT 'first' UNION ALL " + select())) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            assertThat(values).containsExactly("first", needle);
        }
        awaitRepair(needle);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/db/query?q=SELECT+*+FROM+TABLE", "/db/backup"})
    void anHttpClientIsSentToAnotherNode(String path) throws Exception {
        damage(FlippedBits::inPageHeader);

        assertThat(cluster.http(victim).get(path.replace("TABLE", table)).status())
                .isEqualTo(503);
        awaitRepair(needle);
    }

    @Test
    void aReaderOfTheChangeFeedStartsTheRepair() throws Exception {
        cluster.http(third).run("PRAGMA watch='" + table + "'");
        damage(FlippedBits::inPageHeader);

        assertThat(cluster.http(victim)
                        .get("/db/changes?after=snapshot&wait=0s")
                        .text())
                .contains("NODE_STOPPED");
        awaitRepair(needle);
    }

    @Test
    void aTransactionOnADamagedLeaderIsRolledBackAndMayBeRetried() throws Exception {
        damage(FlippedBits::inPageHeader);
        letVictimLead();

        try (Connection connection = connectToVictimFirst();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("CREATE TABLE rolled_back(a)");
            assertThatThrownBy(() -> statement.execute(insert("lost"))).isInstanceOf(SQLTransientException.class);
        }
        awaitRepair(needle);
    }

    @Test
    void aKeyedWriteThatADamagedLeaderCannotApplyIsDoneOnceAndAnswered() throws Exception {
        damage(FlippedBits::inPageHeader);
        letVictimLead();

        try (Connection connection = connectToVictimFirst("once=true");
                Statement statement = connection.createStatement()) {
            assertThat(statement.executeUpdate(insert("more"))).isEqualTo(1);
        }
        awaitRepair(needle, "more");
    }

    @Test
    void aLeaderWhoseSnapshotIsRefusedMakesWayForASoundNode() throws Exception {
        damage(FlippedBits::inPageHeader);
        letVictimLead();
        replaceSecond();

        awaitRepair(needle);
    }

    @Test
    void sqlThatFailsAsMalformedOnASoundFileRebuildsNoNode() throws Exception {
        cluster.http(third)
                .run(
                        "CREATE VIRTUAL TABLE stale USING fts5(a, content=" + table + ")",
                        "INSERT INTO stale(rowid, a) VALUES(7, 'x')");
        damage((file, text) -> {}); // the restart resets the count of copies

        HttpSql.Reply reply = cluster.http(victim).query("SELECT a FROM stale('x')", "");

        assertThat(reply.status()).isEqualTo(200);
        assertThat(reply.text()).contains("missing row");
        awaitAllEqual();
        assertThat(wasRebuilt(victim)).isFalse();
    }

    static long[] seeds() {
        return Seeds.upTo(3);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void afterARandomBitFlipsInATableOrIndexWritesGoOnAndNoneIsLost(long seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        cluster.http(third)
                .run(
                        "ALTER TABLE " + table + " ADD id",
                        "CREATE INDEX " + table + "_i ON " + table + "(id, a)",
                        "WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 400) INSERT INTO " + table
                                + "(a) SELECT 'row number ' || i FROM n");
        List<String> before = cluster.http(third).rows(select() + " ORDER BY rowid");
        List<String> pages = cluster.http(victim)
                .rows("SELECT pageno FROM dbstat WHERE name IN ('" + table + "', '" + table + "_i')");
        int page = Integer.parseInt(pages.get(random.nextInt(pages.size()))) - 1;
        int offset = random.nextInt(random.nextBoolean() ? 16 : FlippedBits.PAGE_BYTES); // often in the header
        damage((file, text) -> FlippedBits.flip(file, page * FlippedBits.PAGE_BYTES + offset, random.nextInt(8)));
        if (random.nextBoolean()) {
            letVictimLead();
        }

        try (WriteLoad load = new WriteLoad(table + "(id)").with(cluster.http(third))) {
            soon().until(() -> load.doneCount() > 20);
            awaitAllEqual();
            long written = load.doneCount();
            soon().until(() -> load.doneCount() > written);
            load.finish();
            awaitAllEqual();
            cluster.awaitLeader();
            for (int node = 0; node < 3; node++) {
                load.assertTold(cluster.http(node).rows("SELECT id FROM " + table + " WHERE id NOT NULL"));
                assertThat(cluster.http(node).rows(select() + " WHERE id IS NULL ORDER BY rowid"))
                        .as("seed %d", seed)
                        .isEqualTo(before);
            }
        }
    }
}
