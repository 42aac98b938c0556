package io.lightraft.cluster.damage;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.ChildJvm;
import io.lightraft.Seeds;
import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/**
 * One node or a restore differs from the rest while clients write. In the end every acknowledged write is on all nodes, or
 * an alarm stands and a node still has it. Each write inserts a payment of its own.
 */
@Tag("thorough")
class OneNodeDiffersTests {

    private static final int WRITES = 20;
    private static final String PAYMENTS = "SELECT id FROM payment";

    enum Difference {
        VALUE("UPDATE account SET score = 0.75 WHERE id = 1"),
        MISSING_ROW("DELETE FROM account WHERE id = 1"),
        EXTRA_ROW("INSERT INTO account VALUES(3, 'extra', 100, 0.5)"),
        DEFINITION("PRAGMA writable_schema = ON;"
                + " UPDATE sqlite_schema SET sql = replace(sql, 'money', ' money') WHERE name = 'account'");

        final String edit;

        Difference(String edit) {
            this.edit = edit;
        }

        /** Whether a write set applies despite it. A logged statement may not: it reads rows, and names definitions. */
        boolean letsRowsApply() {
            return this == VALUE || this == DEFINITION;
        }
    }

    enum Role {
        LEADER,
        FOLLOWER,
        RESTORE
    }

    @TempDir
    Path directory;

    private LocalCluster cluster;
    private final Set<String> acknowledged = new TreeSet<>();

    static Stream<Arguments> cases() {
        return Arrays.stream(Seeds.upTo(2))
                .boxed()
                .flatMap(seed -> Stream.of(Difference.values())
                        .flatMap(difference ->
                                Stream.of(Role.values()).map(role -> Arguments.of(difference, role, seed))));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest(name = "{0} as {1}, seed {2}")
    @MethodSource("cases")
    void noAcknowledgedWriteIsLost(Difference difference, Role role, long seed) throws Exception {
        Random random = new Random(seed * 31 + difference.ordinal());
        boolean onlyReadCommitted = (seed + difference.ordinal()) % 2 == 0;
        ClusterFiles files = new ClusterFiles(directory, 10_000);
        if (role == Role.RESTORE) {
            files.backup();
        }
        cluster = new LocalCluster(files);
        cluster.startAll();
        int leader = cluster.awaitLeader();
        cluster.http(leader)
                .run(
                        "CREATE TABLE account(id INTEGER PRIMARY KEY, email TEXT UNIQUE, money INT, score REAL)",
                        "CREATE TABLE payment(id INTEGER PRIMARY KEY)",
                        "INSERT INTO account VALUES(1, 'a', 100, 0.5), (2, 'b', 100, 0.5)");
        cluster.awaitSameIndex();

        if (role == Role.RESTORE) {
            restoreDiffers(difference, random, onlyReadCommitted);
            return;
        }
        int odd = (leader + 1) % ClusterFiles.NODES;
        makeDiffer(odd, difference);
        if (role == Role.LEADER) {
            LocalCluster.soon()
                    .until(() -> cluster.http(odd)
                                    .post("/admin/leader", "{\"nodeId\":" + odd + "}")
                                    .status()
                            == 200);
        }
        write(random, onlyReadCommitted);

        boolean canApplyAll = onlyReadCommitted && difference.letsRowsApply();
        if (!canApplyAll && awaitVerdict().equals("dispute")) {
            Set<String> onSomeNode = new TreeSet<>();
            for (int node = 0; node < ClusterFiles.NODES; node++) {
                onSomeNode.addAll(paymentsOn(node));
            }
            assertThat(onSomeNode).containsAll(acknowledged);
        } else {
            awaitVerdict();
            for (int node = 0; node < ClusterFiles.NODES; node++) {
                assertThat(paymentsOn(node)).as("node %d", node).containsAll(acknowledged);
            }
        }
    }

    private void makeDiffer(int node, Difference difference) throws Exception {
        cluster.stop(node);
        edit(node, difference);
        cluster.start(node);
        cluster.awaitLeader();
    }

    private void edit(int node, Difference difference) throws SQLException {
        try (Connection file = DriverManager.getConnection("jdbc:sqlite:" + cluster.files.database(node));
                Statement statement = file.createStatement()) {
            statement.executeUpdate(difference.edit);
        }
    }

    private void write(Random random, boolean onlyReadCommitted) {
        for (int payment = 1; payment <= WRITES; payment++) {
            boolean isReadCommitted = onlyReadCommitted || random.nextBoolean();
            String url = "jdbc:lightraft://127.0.0.1:" + cluster.files.http(random.nextInt(ClusterFiles.NODES))
                    + (isReadCommitted ? "/?isolation=read-committed" : "/");
            try (Connection connection = DriverManager.getConnection(url)) {
                if (pay(connection, payment, random)) {
                    acknowledged.add(String.valueOf(payment));
                }
            } catch (SQLException refused) {
                // A node in quarantine refuses writes, and one that differs may fail them. Neither acknowledges any.
            }
        }
        assertThat(acknowledged).isNotEmpty();
    }

    private static boolean pay(Connection connection, int payment, Random random) throws SQLException {
        int account = 1 + random.nextInt(3);
        try (Statement statement = connection.createStatement()) {
            if (random.nextInt(4) == 0) {
                String condition = List.of("score > 0.6", "score < 0.6").get(random.nextInt(2));
                return statement.executeUpdate("INSERT INTO payment SELECT " + payment + " FROM account WHERE id = "
                                + account + " AND " + condition)
                        == 1;
            }
            List<String> changes = List.of(
                    "UPDATE account SET money = money - 1 WHERE id = " + account,
                    "UPDATE account SET money = money - 1 WHERE id = " + account + " RETURNING score",
                    "UPDATE account SET email = 'e" + payment + "' WHERE id = " + account,
                    "INSERT OR IGNORE INTO account VALUES(" + account + ", 'n" + payment + "', 100, 0.5)",
                    "ALTER TABLE account ADD COLUMN note" + payment + " AS (1)");
            connection.setAutoCommit(false);
            statement.execute(
                    changes.get(random.nextInt(random.nextInt(3) == 0 ? changes.size() : changes.size() - 1)));
            statement.execute("INSERT INTO payment VALUES(" + payment + ")");
            connection.commit();
            return true;
        }
    }

    /** Waits until the nodes are equal, or until all of them serve clients and leave the decision to an operator. */
    private String awaitVerdict() {
        return LocalCluster.soon()
                .pollInterval(200, TimeUnit.MILLISECONDS)
                .until(this::verdict, found -> !found.isEmpty());
    }

    private String verdict() throws IOException {
        JsonNode compared = cluster.http(0).post("/admin/verify?timeout=10s").json();
        List<String> health = new ArrayList<>();
        for (int node = 0; node < ClusterFiles.NODES; node++) {
            health.add(cluster.http(node).get("/actuator/health/divergence").text());
        }
        if (!compared.path("equal").isBoolean() || health.stream().anyMatch(text -> text.contains("DOWN"))) {
            return "";
        } else if (compared.get("equal").asBoolean()) {
            return "equal";
        }
        return health.stream().allMatch(text -> text.contains("no node is rebuilt")) ? "dispute" : "";
    }

    private List<String> paymentsOn(int node) {
        return LocalCluster.soon()
                .ignoreExceptions()
                .until(() -> cluster.http(node).rows(PAYMENTS), rows -> true);
    }

    /** The backup's copy is made before all nodes are edited alike, so it is the restore that differs. */
    private void restoreDiffers(Difference difference, Random random, boolean onlyReadCommitted) throws Exception {
        long created = awaitSaved();
        cluster.http(0).post("/admin/backup");
        LocalCluster.soon()
                .until(() -> backupStatus().path("copy").path("index").asLong() >= created);
        cluster.stopFollowersFirst();
        for (int node = 0; node < ClusterFiles.NODES; node++) {
            edit(node, difference);
        }
        cluster.startAll();
        cluster.awaitLeader();
        write(random, onlyReadCommitted);
        awaitSaved();

        Path restored = directory.resolve("restored.db");
        List<String> command = ChildJvm.lightraft();
        command.addAll(List.of("restore", directory.resolve("backup").toString(), restored.toString()));
        Path output = directory.resolve("restore.txt");
        Process restore = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        assertThat(restore.waitFor(2, TimeUnit.MINUTES)).isTrue();

        if (restore.exitValue() == 0) {
            assertThat(paymentsIn(restored)).containsAll(acknowledged);
        } else {
            assertThat(onlyReadCommitted && difference == Difference.DEFINITION)
                    .as("write sets don't depend on the text of a definition")
                    .isFalse();
            assertThat(output).content().containsPattern("(?i)entry \\d+").contains("--accept-differences");
            assertThat(restored).doesNotExist();
        }
    }

    private long awaitSaved() throws IOException {
        long applied =
                cluster.http(cluster.awaitLeader()).raft().get("lastApplied").asLong();
        LocalCluster.soon().until(() -> backupStatus().path("savedIndex").asLong() >= applied);
        return applied;
    }

    private JsonNode backupStatus() throws IOException {
        return cluster.http(0).get("/admin/backup").json();
    }

    private static List<String> paymentsIn(Path file) throws SQLException {
        List<String> ids = new ArrayList<>();
        try (Connection database = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = database.createStatement();
                ResultSet rows = statement.executeQuery(PAYMENTS)) {
            while (rows.next()) {
                ids.add(rows.getString(1));
            }
        }
        return ids;
    }
}
