package io.lightraft.cluster.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.cli.Commands;
import io.lightraft.cluster.fixture.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loads a database of 200 MB into a cluster and downloads it again, with the commands that users type. */
@Tag("thorough")
class LargeLoadTests {

    private static final String ROWS = "WITH RECURSIVE r(n) AS (VALUES(1) UNION ALL SELECT n + 1 FROM r LIMIT 200000)"
            + " INSERT INTO t SELECT n, hex(randomblob(20)), randomblob(900) FROM r";
    private static final String SUMS =
            "SELECT count(*) || ' ' || sum(length(b)) || ' ' || max(a) || ' ' || min(b) FROM t";

    @TempDir
    Path directory;

    @Test
    void allOfItArrives() throws Exception {
        Path file = directory.resolve("app.sqlite");
        String expected;
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = plain.createStatement()) {
            statement.execute("CREATE TABLE t(id INTEGER PRIMARY KEY, a TEXT UNIQUE, b BLOB)");
            statement.execute(ROWS);
            expected = sums(statement);
        }
        assertThat(Files.size(file)).isGreaterThan(200_000_000);
        try (LocalCluster cluster = new LocalCluster(directory, 10_000)) {
            cluster.startAll();
            cluster.awaitLeader();
            assertThat(Commands.run(System.out, System.err, name -> null, "load", address(cluster, 0), file.toString()))
                    .isZero();

            assertThat(cluster.http(1).post("/admin/verify?timeout=50s", "").text())
                    .contains("\"equal\":true,\"unanswered\":[]");
            Path backup = directory.resolve("backup.sqlite");
            assertThat(Commands.run(
                            System.out, System.err, name -> null, "backup", address(cluster, 2), backup.toString()))
                    .isZero();
            try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + backup);
                    Statement statement = plain.createStatement()) {
                assertThat(sums(statement)).isEqualTo(expected);
            }
        }
    }

    private static String address(LocalCluster cluster, int node) {
        return "127.0.0.1:" + cluster.files.http(node);
    }

    private static String sums(Statement statement) throws SQLException {
        try (ResultSet row = statement.executeQuery(SUMS)) {
            return row.getString(1);
        }
    }
}
