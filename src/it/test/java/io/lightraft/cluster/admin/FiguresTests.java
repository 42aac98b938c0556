package io.lightraft.cluster.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.cluster.fixture.HranaClient;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.NcClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code /actuator/prometheus} with three nodes in one process. */
@Tag("thorough")
class FiguresTests {

    private static final Pattern DASHBOARD_FIGURE =
            Pattern.compile("\\b(?:lightraft|jvm|process|system)_[a-z_]+\\b(?=[^\"]*\")");

    @TempDir
    static Path directory;

    private static LocalCluster cluster;
    private static int leader;

    @BeforeAll
    static void start() throws Exception {
        cluster = new LocalCluster(directory, 5_000);
        cluster.files.backup();
        cluster.startAll();
        leader = cluster.awaitLeader();
        cluster.http(leader).run("CREATE TABLE t(n INTEGER PRIMARY KEY)");
        cluster.http(leader).run("CREATE TABLE orders(n)");
        cluster.http(leader).run("PRAGMA watch='orders'");
        addConsumer("idle");
        await().atMost(LocalCluster.TIMEOUT)
                .until(() -> figures(leader).containsKey("lightraft_changes_consumer_lost{consumer=\"idle\"}"));
    }

    private static void addConsumer(String name) throws IOException {
        String position = cluster.http(leader).rows("PRAGMA changes").get(0).replaceAll("\\|.*", "");
        cluster.http(leader).run("PRAGMA consumed='" + name + " - " + position + "'");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** Returns the value of each metric, keyed by its name and labels as Prometheus gets them. */
    private static Map<String, Double> figures(int node) throws IOException {
        HttpSql.Reply reply = cluster.http(node).get("/actuator/prometheus");
        assertThat(reply.status()).as(reply.text()).isEqualTo(200);
        Map<String, Double> figures = new TreeMap<>();
        reply.text().lines().filter(line -> !line.startsWith("#")).forEach(line -> {
            int end = line.lastIndexOf(' ');
            figures.put(line.substring(0, end), Double.valueOf(line.substring(end + 1)));
        });
        return figures;
    }

    @Test
    void eachNodeTellsHowItStandsInTheCluster() throws IOException {
        int follower = (leader + 1) % 3;
        assertThat(figures(leader))
                .containsEntry("lightraft_raft_role{role=\"leader\"}", 1.0)
                .containsEntry("lightraft_raft_role{role=\"follower\"}", 0.0)
                .containsEntry("lightraft_raft_peer_reachable{peer=\"" + follower + "\"}", 1.0)
                .containsEntry("lightraft_ready", 1.0);
        assertThat(figures(follower))
                .containsEntry("lightraft_raft_role{role=\"follower\"}", 1.0)
                .containsEntry("lightraft_raft_peer_lag_entries{peer=\"" + leader + "\"}", Double.NaN);
        await().atMost(LocalCluster.TIMEOUT)
                .untilAsserted(() -> assertThat(figures(leader))
                        .containsEntry("lightraft_raft_peer_lag_entries{peer=\"" + follower + "\"}", 0.0));
    }

    @Test
    void aFollowerThatReadsHoldsALeaseAndAsksNoOtherNode() {
        int follower = (leader + 1) % 3;

        await().atMost(LocalCluster.TIMEOUT).untilAsserted(() -> {
            Map<String, Double> before = figures(follower);
            cluster.http(follower).rows("SELECT count(*) FROM t");
            assertThat(figures(follower))
                    .containsEntry("lightraft_read_lease_held", 1.0)
                    .containsEntry("lightraft_reads_total", before.get("lightraft_reads_total") + 1)
                    .containsEntry("lightraft_reads_remote_total", before.get("lightraft_reads_remote_total"));
            assertThat(cluster.http(leader)
                            .get("/admin/cluster")
                            .json()
                            .at("/nodes/" + follower + "/report/readLease/held")
                            .asBoolean())
                    .isTrue();
        });
    }

    @Test
    void eachNodeCountsWhatItsOwnClientsAskFor() throws IOException {
        String writes = "lightraft_sql_requests_seconds_count{outcome=\"done\",purpose=\"write\"}";
        int asked = (leader + 1) % 3;
        int other = (leader + 2) % 3;
        double before = figures(asked).get(writes);
        double beforeOfOther = figures(other).get(writes);

        cluster.http(asked).run("INSERT INTO t(n) VALUES(NULL)");
        cluster.http(asked).run("INSERT INTO t(n) VALUES(NULL)");

        assertThat(figures(asked)).containsEntry(writes, before + 2);
        assertThat(figures(other)).containsEntry(writes, beforeOfOther);
    }

    @Test
    void aConsumerHasOneHolderAtAllPortsAndItsLagShowsUntilItIsRemoved() throws Exception {
        int follower = (leader + 1) % 3;
        int other = (leader + 2) % 3;
        HranaClient hrana = new HranaClient(cluster);
        addConsumer("mail");
        try (NcClient holder = cluster.nc(follower)) {
            holder.type("PRAGMA changes='consumer=mail&wait=60s';");
            await().atMost(LocalCluster.TIMEOUT).until(() -> figures(follower).get("lightraft_changes_readers") == 1);
            cluster.http(leader).run("INSERT INTO orders VALUES('first')");
            assertThat(holder.answer()).contains("\"n\":\"first\"");
            assertThat(hrana.run(other, "PRAGMA changes='consumer=mail'").toString())
                    .contains("standby");
        }
        assertThat(hrana.run(other, "PRAGMA changes='consumer=mail&wait=10s'").toString())
                .contains("first");

        String lag = "lightraft_changes_consumer_lag{consumer=\"mail\"}";
        await().atMost(LocalCluster.TIMEOUT)
                .untilAsserted(() -> assertThat(figures(other)).containsEntry(lag, 1.0));
        assertThat(figures(other).get("lightraft_changes_consumer_lag_seconds{consumer=\"mail\"}"))
                .isPositive();
        assertThat(cluster.http(other)
                        .get("/admin/changes")
                        .json()
                        .at("/consumers/1")
                        .toString())
                .contains("\"name\":\"mail\"", "\"lag\":1", "\"lost\":false");

        assertThat(cluster.http(follower).delete("/admin/changes/mail", "").status())
                .isEqualTo(200);
        assertThat(cluster.http(follower).delete("/admin/changes/mail", "").status())
                .isEqualTo(404);
        await().atMost(LocalCluster.TIMEOUT)
                .untilAsserted(() -> assertThat(figures(other)).doesNotContainKey(lag));
    }

    @Test
    void theDiskIsMeasured() throws IOException {
        Map<String, Double> figures = figures(leader);
        for (String name : List.of(
                "lightraft_raft_log_sync_seconds_count",
                "lightraft_raft_log_sync_seconds_sum",
                "lightraft_raft_log_sync_max_seconds",
                "lightraft_apply_seconds_count",
                "lightraft_raft_log_size_bytes",
                "lightraft_database_size_bytes")) {
            assertThat(figures.get(name)).as(name).isPositive();
        }
    }

    @Test
    void openSessionsAndTransactionsAreCountedAndSoIsWhoWaitsForThem() throws Exception {
        try (NcClient writer = cluster.nc(leader);
                NcClient waiting = cluster.nc(leader)) {
            writer.ask("BEGIN IMMEDIATE;");
            Thread blocked = new Thread(() -> {
                try {
                    waiting.ask("INSERT INTO t(n) VALUES(NULL);");
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            });
            blocked.start();
            await().atMost(LocalCluster.TIMEOUT)
                    .untilAsserted(() -> assertThat(figures(leader))
                            .containsEntry("lightraft_nc_sessions", 2.0)
                            .containsEntry("lightraft_sql_transactions", 1.0)
                            .containsEntry("lightraft_raft_waiting_writers", 1.0));
            writer.ask("COMMIT;");
            blocked.join();
        }
        await().atMost(LocalCluster.TIMEOUT)
                .untilAsserted(() -> assertThat(figures(leader))
                        .containsEntry("lightraft_sql_transactions", 0.0)
                        .containsEntry("lightraft_raft_waiting_writers", 0.0));
    }

    private static List<String> names() throws IOException {
        return figures(leader).keySet().stream()
                .map(name -> name.replaceFirst("\\{.*", ""))
                .toList();
    }

    @Test
    void eachIsDescribed() throws IOException {
        String page = Files.readString(Path.of("docs/monitoring.md"));

        assertThat(names())
                .filteredOn(name -> name.startsWith("lightraft_"))
                .extracting(name -> name.replaceFirst("lightraft_", "")
                        .replaceFirst("_max_seconds$|_seconds_(count|sum)$", "_seconds"))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(page).containsPattern("`" + name + "[`{]"));
    }

    /** The certificate metric is exempt, because this cluster has no certificates. */
    @Test
    void theAlarmsAreOfFiguresThatThereAre() throws IOException {
        String alarms = Files.readString(Path.of("src/cli/main/dist/alarms.yaml"));

        assertThat(Pattern.compile("\\blightraft_[a-z_]+")
                        .matcher(alarms)
                        .results()
                        .map(MatchResult::group))
                .contains("lightraft_certificate_left_days")
                .filteredOn(name -> !name.startsWith("lightraft_certificate_"))
                .isNotEmpty()
                .isSubsetOf(names());
    }

    @Test
    void theDashboardShowsOnlyFiguresThatThereAre() throws IOException {
        String dashboard = Files.readString(Path.of("src/cli/main/dist/grafana.json"));

        assertThat(DASHBOARD_FIGURE
                        .matcher(dashboard)
                        .results()
                        .map(MatchResult::group)
                        .collect(Collectors.toSet()))
                .isNotEmpty()
                .isSubsetOf(names());
    }
}
