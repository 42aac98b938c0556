package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.Statement;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Under READ COMMITTED a large write outside of a transaction runs once on the leader, and still respects all locks. */
class LargeAutoCommitTests {

    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";
    private static final String AUTO_COMMIT =
            "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL READ COMMITTED";
    private static final String UPDATE = "UPDATE item SET stock = stock + 1 WHERE id > 10";

    private ScriptedLeader leader;

    @BeforeEach
    void fill(@TempDir Path directory) {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        leader.create(
                "CREATE TABLE item(id INTEGER PRIMARY KEY, stock INT NOT NULL, place INT UNIQUE)",
                "WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 10100) INSERT INTO item SELECT i, 5, i FROM n");
    }

    @AfterEach
    void close() {
        leader.close();
    }

    private CompletableFuture<String> start(String write) {
        return leader.start(() -> leader.client(AUTO_COMMIT).ask(write));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "(SELECT max(stock) - 5 FROM item)"})
    void itPassesTheHoldersOfOtherRowsAndIsLoggedWithoutAListOfItsOwn(String stock) {
        Client holder = leader.client(BEGIN, "UPDATE item SET stock = " + stock + " WHERE id = 1");

        assertThat(leader.client(AUTO_COMMIT).ask(UPDATE)).startsWith("changed 10090");

        List<CommittedEntry> entries = leader.log.entries();
        List<Statement> logged = new ArrayList<>();
        CommandCodec.decode(entries.get(entries.size() - 1).command()).forEachStatement(logged::add);
        assertThat(logged).containsExactly(Statement.of(UPDATE));
        assertThat(holder.run("COMMIT").rows("SELECT stock FROM item WHERE id IN (1, 11)"))
                .isEqualTo("0 6");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE item SET stock = 9 WHERE id = 5000",
                "SELECT 1 FROM item WHERE id = 5000 FOR SHARE",
                "DELETE FROM item WHERE id = 10100",
                "UPDATE item SET stock = (SELECT max(stock) FROM item) WHERE id < 12"
            })
    void itWaitsForTheLocksOfOthersWhoThenCommit(String held) {
        Client holder = leader.client(BEGIN, held);

        CompletableFuture<String> answer = start(UPDATE);

        assertThat(answer).isNotDone();
        holder.run("COMMIT");
        assertThat(answer.join()).startsWith("changed 100");
    }

    @Test
    void itWaitsForItsOwnRowsOnceItHasGivenUpTheTable() {
        leader.time.stop();
        Client ofOtherRow = leader.client(BEGIN, "UPDATE item SET stock = 0 WHERE id = 1");
        Client ofItsRow = leader.client(BEGIN, "UPDATE item SET stock = 70 WHERE id = 5000");
        CompletableFuture<String> answer = start(UPDATE);

        leader.advance(Duration.ofSeconds(1));

        assertThat(answer).isNotDone();
        ofItsRow.run("COMMIT");
        assertThat(answer.join()).startsWith("changed 10090");
        assertThat(ofOtherRow.run("COMMIT").rows("SELECT stock FROM item WHERE id IN (1, 5000)"))
                .isEqualTo("0 71");
    }

    @Tag("thorough")
    @ParameterizedTest
    @CsvSource({"UPDATE, 0", "UPDATE OR ROLLBACK, 0", "UPDATE OR FAIL, 8999", "UPDATE OR IGNORE, 10099"})
    void aFailureKeepsWhatItKeepsInSqlite(String verb, String kept) {
        String answer = leader.client(AUTO_COMMIT).ask(verb + " item SET stock = iif(id = 9000, NULL, 6)");

        assertThat(answer).contains(verb.endsWith("IGNORE") ? "changed 10099" : "NOT NULL constraint failed");
        assertThat(leader.client().rows("SELECT count(*) FROM item WHERE stock = 6"))
                .isEqualTo(kept);
        assertThat(leader.server.rowLocks().size()).isZero();
    }

    @Test
    void itWaitsForANewUniqueKey() {
        Client holder = leader.client(BEGIN, "INSERT INTO item VALUES(0, 0, -77)");

        CompletableFuture<String> answer = start("UPDATE item SET place = -place");

        assertThat(answer).isNotDone();
        holder.run("COMMIT");
        assertThat(answer.join()).contains("UNIQUE constraint failed");
    }

    @Test
    void itRunsAsSoonAsItHasTheWriteLockEvenIfOthersWait() {
        leader.log.pauseLocks(true);
        int before = leader.log.lockRequests();
        CompletableFuture<String> large =
                leader.enqueue(() -> leader.client(AUTO_COMMIT).ask(UPDATE));
        leader.awaitUntil(() -> leader.log.lockRequests() == before + 1);
        CompletableFuture<String> later =
                leader.enqueue(() -> leader.client("BEGIN IMMEDIATE").rows("SELECT stock FROM item WHERE id = 11"));

        leader.log.pauseLocks(false);

        assertThat(later.join()).isEqualTo("6");
        assertThat(large.join()).startsWith("changed 10090");
    }
}
