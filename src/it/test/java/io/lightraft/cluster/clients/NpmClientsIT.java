package io.lightraft.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.LongRunning;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.NpmPackages;
import io.lightraft.cluster.fixture.ProcessCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs real, unmodified clients from npm. Skipped if npm is not installed. */
@Tag("thorough")
@LongRunning
class NpmClientsIT {

    @TempDir
    static Path directory;

    private static NpmPackages packages;
    private static ProcessCluster cluster;

    @BeforeAll
    static void install() throws Exception {
        packages = NpmPackages.install("npm");
        cluster = new ProcessCluster(directory);
        cluster.startAll();
    }

    @AfterAll
    static void destroy() throws InterruptedException {
        if (cluster != null) {
            cluster.destroy();
        }
    }

    private static String url(int node) {
        return "http://127.0.0.1:" + cluster.files.http(node);
    }

    @Test
    void whatTheirDocumentationShowsWorksAtEachNode() throws Exception {
        packages.run(Map.of(), "node", "clients.mjs", url(0), url(1), url(2));
    }

    @Test
    void whatTheyAreToldIsTrueWhenLeadersDie() throws Exception {
        int node = cluster.others(cluster.leader())[0];
        cluster.http(node)
                .run(
                        "CREATE TABLE written(id INTEGER)",
                        "CREATE TABLE total(n INTEGER)",
                        "INSERT INTO total VALUES(0)");
        Process writer = packages.start(Map.of(), "node", "writes.mjs", url(node));
        for (int kills = 0; kills < 3; kills++) {
            long before = packages.output().lines().count();
            await().atMost(LocalCluster.TIMEOUT)
                    .until(() -> packages.output().lines().count() > before + 50);
            int leader = cluster.leader();
            cluster.node(leader == node ? cluster.others(node)[0] : leader).kill();
            cluster.startAll();
        }
        writer.getOutputStream().close();
        assertThat(writer.waitFor()).isZero();

        Map<String, Set<String>> told = packages.output()
                .lines()
                .map(line -> line.split(" "))
                .collect(Collectors.groupingBy(
                        parts -> parts[0],
                        Collectors.mapping(parts -> parts[1], Collectors.toCollection(TreeSet::new))));
        List<String> written = cluster.http(node).rows("SELECT id FROM written");
        assertThat(told.keySet()).isSubsetOf("done", "SQLITE_BUSY", "OUTCOME_UNKNOWN");
        assertThat(written).doesNotHaveDuplicates().containsAll(told.get("done"));
        assertThat(written).doesNotContainAnyElementsOf(told.getOrDefault("SQLITE_BUSY", Set.of("none")));
        assertThat(cluster.http(node).rows("SELECT n FROM total")).containsExactly(String.valueOf(written.size()));
    }
}
