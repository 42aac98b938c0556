package io.lightraft.cluster.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.cluster.fixture.GrowingCluster;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.NcClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A setting that affects results has one value for the whole cluster, even if the nodes' files differ. */
@Tag("thorough")
class ClusterSettingsTests {

    @TempDir
    Path directory;

    @Test
    void aNodeWhoseFileSaidSomethingElseAtTheFirstStartTakesTheSettingsOfTheOthers() throws Exception {
        try (GrowingCluster cluster = new GrowingCluster(directory)) {
            cluster.writeToml(0, 3, "foreignKeys = false\n");
            cluster.writeToml(1, 3, "foreignKeys = false\n");
            cluster.writeToml(2, 3);
            cluster.start(0, 1, 2);
            await().atMost(GrowingCluster.TIMEOUT)
                    .untilAsserted(() -> assertThat(cluster.http(2)
                                    .query("PRAGMA foreign_keys", "&level=none")
                                    .text())
                            .contains("[[0]]"));
            cluster.awaitVoters(0, 1, 2);
            for (int node = 0; node < 3; node++) {
                assertThat(cluster.http(node).rows("PRAGMA foreign_keys")).containsExactly("0");
            }
        }
    }

    @Test
    void aSettingIsChangedAtAnyNodeAndHoldsOnAll() throws Exception {
        try (LocalCluster cluster = new LocalCluster(directory, 5_000)) {
            cluster.startAll();
            int other = (cluster.awaitLeader() + 1) % 3;
            String longStatement = "SELECT '" + "x".repeat(5_000) + "' AS text";
            assertThat(settings(cluster, other, "GET", "")).contains("\"statementBytes\":33554432");

            assertThat(settings(cluster, other, "POST", "{\"statementBytes\":5000}"))
                    .contains("\"statementBytes\":5000", "\"foreignKeys\":1");

            cluster.awaitSameIndex();
            for (int node = 0; node < 3; node++) {
                assertThat(settings(cluster, node, "GET", "")).contains("\"statementBytes\":5000");
                assertThat(cluster.http(node).query(longStatement, "").text()).contains("statementBytes");
            }
            assertThat(settings(cluster, other, "POST", "{\"statementByte\":5000}"))
                    .contains("unknown setting", "statementBytes");
            assertThat(settings(cluster, other, "POST", "{\"statementBytes\":1}"))
                    .contains("must be 1024 to");

            assertThat(settings(cluster, other, "GET", "")).contains("\"readLeases\":\"all\"");
            assertThat(settings(cluster, other, "POST", "{\"readLeases\":\"none\"}"))
                    .contains("\"readLeases\":\"none\"");
            assertThat(settings(cluster, other, "POST", "{\"readLeases\":true}"))
                    .contains("must be none, leader or all");
            await().atMost(LocalCluster.TIMEOUT)
                    .untilAsserted(() -> assertThat(
                                    cluster.http(other).get("/admin/cluster").text())
                            .contains("\"held\":false")
                            .doesNotContain("\"held\":true"));
        }
    }

    @Test
    void anOpenTransactionSurvivesASwitchOfAutoAnalyze() throws Exception {
        try (LocalCluster cluster = new LocalCluster(directory, 30_000)) {
            cluster.startAll();
            int leader = cluster.awaitLeader();
            HttpSql http = cluster.http(leader);
            http.run("CREATE TABLE t(a)");
            assertThat(http.post("/admin/settings", "{\"autoAnalyze\":2}").status())
                    .isEqualTo(422);
            assertThat(http.post("/admin/settings", "{\"autoAnalyse\":0}").text())
                    .contains("unknown setting", "autoAnalyze");

            try (NcClient client = cluster.nc(leader)) {
                client.ask("BEGIN ISOLATION LEVEL READ COMMITTED; INSERT INTO t VALUES(1)");
                assertThat(http.post("/admin/settings", "{\"autoAnalyze\":false}")
                                .text())
                        .contains("\"autoAnalyze\":0");
                client.ask("COMMIT");
            }

            assertThat(http.rows("SELECT a FROM t")).containsExactly("1");
        }
    }

    private static String settings(LocalCluster cluster, int node, String method, String body) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + cluster.files.http(node) + "/admin/settings");
        HttpRequest request = HttpRequest.newBuilder(uri)
                .method(method, BodyPublishers.ofString(body))
                .build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body();
    }
}
