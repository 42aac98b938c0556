package io.lightraft.cluster.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.Seeds;
import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.NcClient;
import io.lightraft.jdbc.Driver;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.Database;
import io.lightraft.sql.SqlSession;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.Registrar;
import io.lightraft.sql.api.SqlFailure;
import java.io.IOException;
import java.net.URI;
import java.net.URLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** A follower that has the log but applies none of it, as during a vacuum or a large write. */
@Tag("thorough")
@SuppressWarnings("try")
class LaggingFollowerTests {

    private LocalCluster cluster;
    private int leader;
    private int follower;
    private int third;

    @BeforeEach
    void takeCluster() {
        cluster = LocalCluster.shared();
        findRoles();
    }

    private void findRoles() {
        leader = cluster.awaitLeader();
        follower = (leader + 1) % ClusterFiles.NODES;
        third = (leader + 2) % ClusterFiles.NODES;
    }

    @AfterEach
    void returnCluster() {
        try (LocalCluster returned = cluster) {
            returned.awaitSameIndex(); // for the next test that gets it
        }
    }

    @Test
    void theQueriesOfAReadCommittedTransactionRunOnTheLeader() throws Exception {
        runEverywhere("CREATE TABLE t(name)");

        try (NcClient client = cluster.nc(follower);
                Connection other = DriverManager.getConnection("jdbc:sqlite:" + cluster.files.database(follower));
                Statement lock = other.createStatement()) {
            client.ask("BEGIN ISOLATION LEVEL READ COMMITTED;");
            client.ask("SAVEPOINT s;");
            lock.execute("BEGIN IMMEDIATE");
            cluster.http(leader).run("INSERT INTO t VALUES('newest')");

            assertThat(client.ask("SELECT name FROM t;")).contains("newest");
            client.ask("PRAGMA case_sensitive_like = on;");
            assertThat(client.ask("SELECT count(*) + 100 FROM t WHERE name LIKE 'NEW%'; SELECT count(*) + 200 FROM t"))
                    .containsSubsequence("| 100", "| 201");
            assertThat(client.ask("RELEASE s;")).doesNotContainIgnoringCase("error");
            assertThat(client.ask("COMMIT;")).doesNotContainIgnoringCase("error");

            // After some seconds the follower refuses to wait for entries.
            LocalCluster.soon().until(() -> client.ask("PRAGMA page_count;").contains("still catching up"));
            assertThat(client.ask("SELECT name FROM t;")).contains("newest");
            client.ask("BEGIN ISOLATION LEVEL READ COMMITTED;");
            assertThat(client.ask("SELECT name FROM t;")).contains("newest");
        }
    }

    @Test
    void onTheLeaderItWaitsOnlyForWritesToItsOwnTables() throws Exception {
        runEverywhere("CREATE TABLE t(name)", "CREATE TABLE migrated(name)");

        try (NcClient client = cluster.nc(follower);
                Connection behind = stopApplying(follower);
                Connection alsoBehind = stopApplying(third)) {
            cluster.http(leader).run("INSERT INTO t VALUES('newest')");
            awaitStuckFollowers();
            try (Connection busy = stopApplying(leader)) {
                assertThat(cluster.http(leader)
                                .execute("1s", "INSERT INTO migrated VALUES('committed')")
                                .text())
                        .contains("outcome unknown");

                client.ask("BEGIN ISOLATION LEVEL READ COMMITTED;");
                assertThat(client.ask("SELECT name FROM t;")).contains("newest");
                assertThat(client.ask("COMMIT;")).doesNotContainIgnoringCase("error");

                client.ask("BEGIN ISOLATION LEVEL READ COMMITTED;");
                assertThat(client.ask("SELECT count(*) + 100 FROM t;")).contains("101");
                client.type("SELECT name FROM migrated;");
            }
            assertThat(client.answer()).contains("committed");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"BEGIN", "BEGIN ISOLATION LEVEL READ COMMITTED"})
    void aCommitWaitsForItOnlyIfTheSessionNeedsItsFileNext(String begin) throws Exception {
        runEverywhere("CREATE TABLE t(name)");

        try (SqlSession fresh = patientSession(follower, ReadLevel.LINEARIZABLE);
                SqlSession stale = patientSession(follower, ReadLevel.NONE)) {
            CompletableFuture<?> waiting;
            CompletableFuture<?> migrating;
            try (Connection behind = stopApplying(follower)) {
                stale.run(begin);
                stale.run("INSERT INTO t VALUES('first')");
                waiting = CompletableFuture.runAsync(() -> stale.run("COMMIT"));
                LocalCluster.soon()
                        .until(() ->
                                !cluster.http(leader).rows("SELECT * FROM t").isEmpty());

                fresh.run(begin);
                fresh.run("INSERT INTO t VALUES('second')");
                fresh.run("COMMIT");

                assertThat(fresh.rows("SELECT * FROM t")).hasSize(2);

                fresh.run(begin);
                fresh.run("CREATE TABLE added(name)");
                migrating = CompletableFuture.runAsync(() -> fresh.run("COMMIT"));
                LocalCluster.soon()
                        .until(() -> cluster.http(leader)
                                        .rows("SELECT * FROM sqlite_schema WHERE name = 'added'")
                                        .size()
                                == 1);
                assertThatThrownBy(() ->
                                CompletableFuture.anyOf(waiting, migrating).get(1, TimeUnit.SECONDS))
                        .isInstanceOf(TimeoutException.class);
            }
            migrating.get();
            waiting.get();
            assertThat(stale.rows("SELECT * FROM t WHERE name = 'first'")).hasSize(1);
        }
    }

    private SqlSession patientSession(int node, ReadLevel level) {
        return new SqlSession(cluster.engine(node), new ReadOptions(level, null, Duration.ofMinutes(1)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"BEGIN", "BEGIN READONLY"})
    void aSnapshotDoesNotWaitForAWriteThatNoNodeHasApplied(String begin) throws Exception {
        cluster.http(leader).run("CREATE TABLE t(name)", "CREATE TABLE migrated(name)");

        // It may take several attempts, as a node that is stopped in this way soon isn't ready any more.
        LocalCluster.soon().until(() -> readsWhileNoNodeApplies(begin));
    }

    private boolean readsWhileNoNodeApplies(String begin) throws Exception {
        cluster.awaitSameIndex();
        findRoles();
        ReadOptions brief = new ReadOptions(ReadLevel.LINEARIZABLE, null, Duration.ofSeconds(2));
        try (SqlSession session = new SqlSession(cluster.engine(follower), brief);
                Connection first = stopApplying(0);
                Connection second = stopApplying(1);
                Connection last = stopApplying(2)) {
            cluster.http(leader).execute("300ms", "INSERT INTO migrated VALUES(1)");
            JsonNode raft = cluster.http(leader).raft();
            session.run(begin);
            return session.rows("SELECT * FROM t").isEmpty()
                    && raft.get("commitIndex").asLong()
                            > raft.get("lastApplied").asLong();
        } catch (SqlFailure | ReplicaException e) {
            return false;
        }
    }

    @Test
    void itsBackupLacksNoAcknowledgedWriteAndItIsNotInSync() throws Exception {
        HttpSql lagging = cluster.http(follower);
        runEverywhere("CREATE TABLE t(name)");

        try (Connection behind = stopApplying(follower)) {
            cluster.http(leader).run("INSERT INTO t VALUES('acknowledged')");

            assertThat(lagging.get("/readyz?sync&timeout=200ms").status()).isEqualTo(503);
            assertThat(lagging.get("/db/backup?fmt=sql&timeout=200ms").status()).isEqualTo(503);
            assertThat(lagging.get("/db/backup?fmt=sql&noleader").text()).contains("CREATE TABLE t");
        }

        cluster.awaitSameIndex();
        assertThat(lagging.get("/db/backup?fmt=sql").text()).contains("acknowledged");
    }

    @Test
    void aQueryOutsideOfTransactionsGetsTheSameAnswerAsOnTheLeader() throws Exception {
        List<String> queries = List.of(
                "SELECT * FROM t",
                "SELECT name AS n, typeof(v), v FROM t WHERE name LIKE 'NEW%' ORDER BY 1",
                "SELECT * FROM recent",
                "SELECT * FROM t WHERE 0",
                "SELECT * FROM t FOR UPDATE",
                "SELECT missing FROM t",
                "SELECT json(name) FROM t",
                "SELECT length(zeroblob(2000000000)) FROM t",
                "SELECT sql FROM sqlite_schema WHERE name = 't'",
                "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 3000) SELECT i, printf('%.4000c', name) FROM t, n");
        runEverywhere("CREATE TABLE t(name TEXT, v)", "CREATE VIEW recent AS SELECT name FROM t WHERE v NOTNULL");

        try (Connection behind = stopApplying(follower)) {
            cluster.http(leader)
                    .run(
                            "INSERT INTO t VALUES('newest', 1.5), ('newer', x'00ff'), ('old', NULL)",
                            "ALTER TABLE t ADD COLUMN added DEFAULT 7");

            for (String query : queries) {
                String path = "/db/query?q=" + URLEncoder.encode(query, StandardCharsets.UTF_8);
                assertThat(cluster.http(follower).get(path).json())
                        .as(query)
                        .isEqualTo(cluster.http(leader).get(path).json());
            }
            LocalCluster.soon()
                    .until(() -> cluster.http(leader)
                            .get("/admin/transactions")
                            .json()
                            .get("open")
                            .isEmpty());
        }
    }

    @Test
    void generatedQueriesGetTheSameAnswersAsOnTheLeaderAndFromPlainSqlite() throws Exception {
        long seed = Seeds.fresh();
        Random random = new Random(seed);
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite::memory:")) {
            String create = "CREATE TABLE t(id INTEGER PRIMARY KEY, a, b TEXT, c REAL)";
            runEverywhere(create);
            answer(plain, create, List.of());

            try (Connection onLeader = connect(leader);
                    Connection onFollower = connect(follower);
                    Connection behind = stopApplying(follower)) {
                for (int row = 0; row < 20; row++) {
                    List<Object> values = values(random, 3);
                    answer(plain, "INSERT INTO t(a, b, c) VALUES(?, ?, ?)", values);
                    answer(onLeader, "INSERT INTO t(a, b, c) VALUES(?, ?, ?)", values);
                }
                for (int step = 0; step < 100; step++) {
                    String query = "SELECT %s AS x, %s FROM t WHERE %s ORDER BY id"
                            .formatted(expression(random, 2), expression(random, 1), expression(random, 2));
                    List<Object> values = values(random, query.split("\\?", -1).length - 1);

                    assertThat(answer(onFollower, query, values))
                            .as("seed %d: %s with %s", seed, query, values)
                            .isEqualTo(answer(onLeader, query, values))
                            .isEqualTo(answer(plain, query, values));
                }
            }
        }
    }

    private Connection connect(int node) throws SQLException {
        return new Driver().connect("jdbc:lightraft://127.0.0.1:" + cluster.files.http(node) + "/", new Properties());
    }

    private static String expression(Random random, int depth) {
        List<String> forms = depth == 0
                ? List.of("id", "a", "b", "c", "?")
                : List.of("%s", "(%s < %s)", "(%s + %s)", "nullif(%s, %s)", "typeof(%s)", "hex(%s)", "abs(%s)");
        String form = forms.get(random.nextInt(forms.size()));
        return depth == 0 ? form : form.formatted(expression(random, depth - 1), expression(random, depth - 1));
    }

    private static List<Object> values(Random random, int count) {
        List<Object> choices = Arrays.asList(
                null, 0, Long.MIN_VALUE, random.nextLong(), random.nextDouble(), 1e300, "", "ü\0\"😀", new byte[] {0, 65
                });
        return Stream.generate(() -> choices.get(random.nextInt(choices.size())))
                .limit(count)
                .toList();
    }

    /** Returns a column's label and then the rows, or the kind of failure. */
    private static List<String> answer(Connection connection, String sql, List<Object> values) {
        List<String> answer = new ArrayList<>();
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.size(); i++) {
                statement.setObject(i + 1, values.get(i));
            }
            if (statement.execute()) {
                ResultSet rows = statement.getResultSet();
                answer.add(rows.getMetaData().getColumnLabel(2));
                while (rows.next()) {
                    answer.add(Arrays.deepToString(new Object[] {rows.getObject("x"), rows.getObject(2)}));
                }
            }
            return answer;
        } catch (SQLException e) {
            return List.of("failed with " + e.getErrorCode());
        }
    }

    /** The follower has checked the login and the query's size against what it had. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void itLeavesNoQueryToALeaderWithOtherLoginsOrViews(boolean changesLogin) throws Exception {
        Registrar registry = registerToken();
        runEverywhere("CREATE TABLE t(name)");

        try (NcClient client = cluster.nc(follower);
                Connection behind = stopApplying(follower)) {
            if (changesLogin) {
                registry.register("token/revoked", null, LocalCluster.TIMEOUT);
            } else {
                cluster.http(leader).run("CREATE VIEW v AS SELECT * FROM t");
            }
            cluster.http(leader).run("INSERT INTO t VALUES('secret')");

            assertThat(client.ask("SELECT name FROM t;")).contains("still catching up");
            client.ask("BEGIN ISOLATION LEVEL READ COMMITTED;");
            assertThat(client.ask("SELECT name FROM t;")).contains("still catching up");
        } finally {
            registry.register("token/revoked", null, LocalCluster.TIMEOUT);
        }
    }

    @Test
    void theLeaderAnswersNoQueryThatHasWaitedThereForAChangeOfLogins() throws Exception {
        Registrar registry = registerToken();
        runEverywhere("CREATE TABLE t(name)");

        try (NcClient client = cluster.nc(follower);
                Connection behind = stopApplying(follower);
                Connection alsoBehind = stopApplying(third)) {
            cluster.http(leader).run("INSERT INTO t VALUES('earlier')");
            awaitStuckFollowers();
            try (Connection busy = stopApplying(leader)) {
                assertThatThrownBy(() -> registry.register("token/revoked", null, Duration.ofSeconds(1)))
                        .isInstanceOf(ReplicaException.OutcomeUnknown.class);
                assertThat(cluster.http(leader)
                                .execute("1s", "INSERT INTO t VALUES('secret')")
                                .text())
                        .contains("outcome unknown");

                client.type("SELECT name FROM t;");
                LocalCluster.soon()
                        .until(() -> cluster.http(leader)
                                .get("/admin/transactions")
                                .text()
                                .contains("\"id\""));
            }
            assertThat(client.answer()).contains("still catching up");
        }
    }

    @Test
    void theDriverConnectsToItOnlyIfItFindsNoOtherNode() throws Exception {
        String lagging = "jdbc:lightraft://127.0.0.1:" + cluster.files.http(follower);
        String both = lagging + ",127.0.0.1:" + cluster.files.http(third);
        runEverywhere("CREATE TABLE t(name)");

        try (Connection behind = stopApplying(follower)) {
            cluster.http(leader).run("INSERT INTO t VALUES('newest')");
            LocalCluster.soon().until(() -> saysItLags(follower) && !saysItLags(third));
            cluster.http(third).rows("SELECT * FROM t");

            assertThat(List.of(countOnOwnNode(both), countOnOwnNode(both))).containsOnly(1);
            try {
                assertThat(countOnOwnNode(lagging)).isZero();
            } catch (SQLTransientConnectionException e) { // it is ready for only three seconds more
                assertThat(e.getMessage()).contains("is not ready");
            }
        }
    }

    private boolean saysItLags(int node) throws IOException {
        URLConnection ready = URI.create("http://127.0.0.1:" + cluster.files.http(node) + "/readyz")
                .toURL()
                .openConnection();
        ready.setRequestProperty("Lightraft-Client", "test");
        return ready.getHeaderField("Lightraft-Lagging") != null;
    }

    private static int countOnOwnNode(String url) throws SQLException {
        try (Connection connection = new Driver().connect(url + "/?level=none", new Properties());
                ResultSet count = connection.createStatement().executeQuery("SELECT count(*) FROM t")) {
            return count.next() ? count.getInt(1) : -1;
        }
    }

    private void runEverywhere(String... statements) throws IOException {
        cluster.http(leader).run(statements);
        cluster.awaitSameIndex();
    }

    private Registrar registerToken() {
        Registrar registry = ((Database) cluster.engine(leader)).commands()::register;
        registry.register(
                "token/revoked", "{\"user\":\"ann\",\"hash\":\"\",\"expiresAtMillis\":0}", LocalCluster.TIMEOUT);
        return registry;
    }

    /** Waits until both report that they can't apply, so that neither can take over. */
    private void awaitStuckFollowers() {
        for (int node : new int[] {follower, third}) {
            LocalCluster.soon()
                    .until(() -> cluster.http(node).get("/actuator/raft").text().contains("holds a lock"));
        }
    }

    /** The node applies nothing until the connection is closed. */
    private Connection stopApplying(int node) throws SQLException {
        Connection other = DriverManager.getConnection("jdbc:sqlite:" + cluster.files.database(node));
        try (Statement lock = other.createStatement()) {
            lock.execute("BEGIN IMMEDIATE");
        }
        return other;
    }
}
