package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.Database;
import io.lightraft.sql.command.SqlErrors;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A transaction that has written nothing can read a result of any size, although it runs on the leader. */
class LargeResultTests {

    private static final String LARGE = "SELECT id, printf('%.*c', 500, 'x') FROM t";

    private ScriptedLeader leader;
    private String expected;

    @BeforeEach
    void open(@TempDir Path directory) {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        leader.create(
                "CREATE TABLE t(id INTEGER PRIMARY KEY)",
                "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 2500) INSERT INTO t SELECT i FROM n");
        leader.database.commands().changeSettings(Map.of("returnedBytes", 100_000L), Duration.ofSeconds(20));
        expected = leader.client().rows(LARGE);
    }

    @AfterEach
    void close() {
        leader.close();
    }

    private void assertReadsEveryRow(Client client) {
        assertThat(client.rows(LARGE).equals(expected))
                .as("the rows are those of auto-commit mode")
                .isTrue();
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(strings = {"BEGIN", "BEGIN CONCURRENT", "BEGIN IMMEDIATE", "SAVEPOINT s"})
    void everyRowArrivesOnAnyNodeAndTheTransactionCanThenWrite(String begin) {
        for (Database node : List.of(leader.database, leader.follower)) {
            Client client = new Client(node).run(begin);
            assertReadsEveryRow(client);
            assertReadsEveryRow(client);
            client.run("UPDATE t SET id = 1 WHERE id = 1", "COMMIT");
        }
    }

    @Test
    void aReadOnlyTransactionThatFindsNoFreeReaderGetsEveryRow() {
        Client holderOfTheReader = leader.client("BEGIN READONLY", "SELECT 1");

        assertReadsEveryRow(leader.client("BEGIN READONLY"));
        holderOfTheReader.run("COMMIT");
    }

    @ParameterizedTest
    @ValueSource(strings = {"BEGIN", "BEGIN CONCURRENT"})
    void theRowsComeFromTheSnapshotAndALaterWriteConflicts(String begin) {
        Client client = leader.client(begin, "SELECT min(id) FROM t");
        leader.client("DELETE FROM t WHERE id = 2400");

        assertReadsEveryRow(client);
        assertThat(client.ask("INSERT INTO t VALUES(9000)")).startsWith(Answer.CONFLICT);
    }

    @Test
    void aFailureOnAnyPageLeavesTheTransactionOpen() {
        Client client = leader.client("BEGIN");

        assertThat(client.ask(LARGE + " WHERE json(iif(id < 2400, '1', '{'))")).contains("malformed JSON");
        assertThat(client.ask("SELECT zeroblob(2000000000)")).startsWith(Answer.FAILED + SqlErrors.TOO_BIG);
        client.run("DELETE FROM t WHERE id = 1", "COMMIT");
    }

    @Test
    void aTransactionThatHasWrittenIsLimited() {
        assertThat(leader.client("BEGIN", "DELETE FROM t WHERE id = 1").ask(LARGE))
                .contains("(returnedBytes)");
    }
}
