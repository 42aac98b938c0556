package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.SqlErrors;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What transactions may take of the leader's native memory. */
class TransactionMemoryTests {

    private static final String ENDLESS_WRITE =
            "INSERT INTO t WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT max(i) FROM n";

    @TempDir
    Path directory;

    private ScriptedLeader leader;

    @BeforeEach
    void open() {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        leader.create("CREATE TABLE t(x)");
    }

    @AfterEach
    void close() {
        leader.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT 1", "BEGIN", "BEGIN IMMEDIATE", "BEGIN CONCURRENT"})
    void aWriteDuringWhichTheProcessKeepsGrowingFailsAndReleasesTheLock(String begin) {
        Client client = leader.client(begin);
        AtomicLong bytes = new AtomicLong();
        leader.nativeBytes = () -> bytes.addAndGet(Runtime.getRuntime().maxMemory() / 4);

        assertThat(client.ask(ENDLESS_WRITE)).startsWith(Answer.FAILED + SqlErrors.NO_MEMORY + " out of memory");

        leader.nativeBytes = () -> 0;
        assertThat(leader.client("INSERT INTO t VALUES(1)").rows("SELECT x FROM t"))
                .isEqualTo("1");
    }

    @Test
    void onlyTheWriterHasALargePageCache() {
        Client reader = leader.client("BEGIN");
        assertThat(reader.rows("PRAGMA cache_size")).isEqualTo("-256");
        reader.run("ROLLBACK");

        Client writer = leader.client("BEGIN", "SELECT x FROM t", "INSERT INTO t VALUES(1)");
        assertThat(writer.rows("PRAGMA cache_size")).isEqualTo("-16384");
        writer.run("ROLLBACK");
        assertThat(leader.client("BEGIN").rows("PRAGMA cache_size")).isEqualTo("-256");
    }
}
