package io.lightraft.cluster.replication;

import static io.lightraft.cluster.fixture.LocalCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.sql.schema.Coverage;
import io.lightraft.sql.schema.HelperIndex;
import io.lightraft.sql.schema.SortKey;
import io.lightraft.sql.schema.UnfinishedIndex;
import io.lightraft.sql.schema.UniqueIndex.Term;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnfinishedIndexTests {

    private static final String INDEX = "CREATE UNIQUE INDEX i ON t(a)";

    @Tag("thorough")
    @Test
    void theLeaderFinishesAnIndexThatWasBackedUpHalfBuilt(@TempDir Path directory) throws Exception {
        Path backup = directory.resolve("backup.db");
        try (Connection file = DriverManager.getConnection("jdbc:sqlite:" + backup);
                Statement statement = file.createStatement()) {
            statement.execute(
                    "CREATE TABLE t AS WITH n(a) AS (SELECT 1 UNION ALL SELECT a + 1 FROM n LIMIT 2000) SELECT a FROM n");
            SortKey key = SortKey.of(List.of(new Term(null, "\"a\"", "BINARY")));
            Coverage allRows = new Coverage(2000, "rowid", Long.MIN_VALUE, Long.MAX_VALUE, null, null);
            statement.execute(HelperIndex.Run.sql(HelperIndex.name("i", 1), "t", 0, key, allRows));
            statement.execute(new UnfinishedIndex(INDEX, 2000, 75, allRows.with(1000, "1, 1000, 1001")).sql(key));
        }
        try (LocalCluster cluster = LocalCluster.shared()) {
            cluster.http(0).load(Files.readAllBytes(backup));

            for (int node = 0; node < ClusterFiles.NODES; node++) {
                HttpSql client = cluster.http(node);
                soon().until(
                                () -> client.rows("SELECT sql FROM sqlite_schema WHERE type = 'index'"),
                                List.of(INDEX)::equals);
                assertThat(client.rows("PRAGMA index_builds")).isEmpty();
                assertThat(client.rows("PRAGMA integrity_check")).containsExactly("ok");
            }
        }
    }
}
