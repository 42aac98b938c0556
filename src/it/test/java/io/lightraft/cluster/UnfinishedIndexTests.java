package io.lightraft.cluster;

import static io.lightraft.cluster.LocalCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.schema.UnfinishedIndex;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnfinishedIndexTests {

    private static final String INDEX = "CREATE UNIQUE INDEX i ON t(a)";

    @Test
    void theLeaderFinishesAnIndexThatWasBackedUpHalfBuilt(@TempDir Path directory) throws Exception {
        Path backup = directory.resolve("backup.db");
        try (Connection file = DriverManager.getConnection("jdbc:sqlite:" + backup);
                Statement statement = file.createStatement()) {
            statement.execute(
                    "CREATE TABLE t AS WITH n(a) AS (SELECT 1 UNION ALL SELECT a + 1 FROM n LIMIT 2000) SELECT a FROM n");
            statement.execute(new UnfinishedIndex(INDEX, "rowid", 1001, 1000, 50).sql());
        }
        try (LocalCluster cluster = LocalCluster.shared()) {
            cluster.http(0).load(Files.readAllBytes(backup));

            for (int node = 0; node < ClusterFiles.NODES; node++) {
                HttpSql client = cluster.http(node);
                soon().until(() -> client.rows("PRAGMA index_builds"), List::isEmpty);
                assertThat(client.rows("SELECT sql FROM sqlite_schema WHERE name = 'i'"))
                        .containsExactly(INDEX);
                assertThat(client.rows("PRAGMA integrity_check")).containsExactly("ok");
            }
        }
    }
}
