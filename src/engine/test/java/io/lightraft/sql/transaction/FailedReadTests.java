package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * When even a read runs out of disk space or memory, SQLite rolls the transaction back. If the transaction went on, its
 * next write would be committed to the leader's file alone.
 */
class FailedReadTests {

    private static final String LARGE_SORT = "WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 4000)"
            + " SELECT count(*) FROM (SELECT DISTINCT zeroblob(10000 + i) FROM n, t)";

    @TempDir
    Path directory;

    @Test
    @Tag("thorough")
    @EnabledOnOs(OS.LINUX)
    void aReadThatCannotWriteItsTemporaryFileEndsTheTransaction() throws IOException {
        Process process = new ProcessBuilder(
                        "sh",
                        "-c",
                        "ulimit -f 16000 && exec \"$@\"",
                        "sh",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        FailedReadTests.class.getName(),
                        directory.toString())
                .redirectErrorStream(true)
                .start();
        try {
            assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .contains("BEGIN IMMEDIATE leaves 1 row", "BEGIN CONCURRENT leaves 1 row")
                    .containsPattern("disk I/O error.*rolled back");
        } finally {
            process.destroyForcibly();
        }
    }

    /** Runs in a process whose files can't grow beyond a few megabytes. */
    public static void main(String[] arguments) {
        try (ScriptedLeader leader = new ScriptedLeader(Path.of(arguments[0], "leader.sqlite"))) {
            leader.create("CREATE TABLE t(a)", "INSERT INTO t VALUES(1)");
            for (String begin : new String[] {"BEGIN IMMEDIATE", "BEGIN CONCURRENT"}) {
                Client client = leader.client(begin, "UPDATE t SET a = 2");
                System.out.println(client.ask(LARGE_SORT));
                if (client.isInTransaction()) {
                    client.ask("INSERT INTO t VALUES(3)");
                    client.run("ROLLBACK");
                }
                System.out.println(begin + " leaves " + client.rows("SELECT count(*) FROM t") + " row");
            }
        }
    }
}
