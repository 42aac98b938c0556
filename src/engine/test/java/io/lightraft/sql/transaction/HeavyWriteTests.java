package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.sql.Session;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How writes beyond an entry's budget get along with each other, and with transactions. */
class HeavyWriteTests {

    private static final String SCAN = "UPDATE t SET v = v + 1 WHERE +id = 7";

    @TempDir
    Path directory;

    private ScriptedLeader leader;

    @BeforeEach
    void open() {
        leader = new ScriptedLeader(directory.resolve("node.sqlite"));
        leader.create(
                "CREATE TABLE t(id INTEGER PRIMARY KEY, v)",
                "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 9000) INSERT INTO t SELECT i, 0 FROM n");
    }

    @AfterEach
    void close() {
        leader.close();
    }

    @Test
    void aBulkInsertThatTakesAReservedKeyMakesItsOwnerConflict() {
        leader.create("CREATE TABLE copy(id INTEGER PRIMARY KEY AUTOINCREMENT, v)");
        Client owner = leader.client("BEGIN CONCURRENT", "INSERT INTO copy(v) VALUES(0)");

        leader.client("BEGIN IMMEDIATE", "INSERT INTO copy(v) SELECT v FROM t", "DELETE FROM copy", "COMMIT");

        assertThat(owner.ask("COMMIT")).startsWith(Answer.FAILED + SqlErrors.BUSY_SNAPSHOT);
    }

    @Tag("thorough")
    @Test
    void idleTransactionsDoNotKeepThemOut() {
        for (int i = 0; i < 256; i++) {
            leader.client("BEGIN", "SELECT 1");
        }
        assertThat(leader.client("BEGIN").ask("SELECT 1")).contains("limit of 256 open transactions");

        assertThat(leader.client().ask(SCAN)).startsWith("changed 1");
    }

    @Test
    void updatesShareAGroupCommitAndRunAgainAfterAConflict() {
        leader.client(SCAN);
        int groups = leader.log.groups().size();
        leader.log.pauseLocks(true);
        List<CompletableFuture<String>> answers = Stream.of(SCAN, SCAN, SCAN + " RETURNING v")
                .map(sql -> leader.enqueue(() -> leader.client().ask(sql)))
                .toList();
        leader.log.pauseLocks(false);

        assertThat(answers.stream().map(CompletableFuture::join))
                .containsExactly("changed 1, rowid 0", "changed 1, rowid 0", "[v] => 4");
        assertThat(leader.log.groups().subList(groups, leader.log.groups().size()))
                .containsExactly(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " RETURNING v"})
    void anUpdateThatIsCommittedLaterHasTheLaterTime(String returning) {
        String touch = "UPDATE t SET v = unixepoch('subsec') WHERE +id = 7" + returning;
        leader.log.pauseLocks(true);
        CompletableFuture<String> heavy = leader.enqueue(() -> leader.client().ask(touch));
        long queuedMillis = System.currentTimeMillis();
        await().until(() -> System.currentTimeMillis() > queuedMillis + 1);
        leader.client("UPDATE t SET v = " + (queuedMillis + 1) + " / 1000.0 WHERE id = 8");

        leader.log.pauseLocks(false);

        assertThat(heavy.join()).doesNotStartWith(Answer.FAILED);
        assertThat(leader.client().rows("SELECT id FROM t WHERE v > 0 ORDER BY v"))
                .isEqualTo("8 7");
    }

    @Test
    void aStatementThatWasJustTooHeavySkipsItsFirstAttempt() {
        int before = leader.log.entries().size();
        Client client = leader.client();
        for (int i = 0; i < 10; i++) {
            client.run(SCAN);
        }

        assertThat(leader.log.entries().size() - before).isLessThan(20);
        assertThat(client.rows("SELECT v FROM t WHERE id = 7")).isEqualTo("10");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "BEGIN", "BEGIN CONCURRENT"})
    void aWriteTakesSnippetsOfLongDocumentsAndBesideLongValues(String begin) {
        String write = "INSERT INTO hit SELECT snippet(f, 0, '[', ']', '', 1), zeroblob(%d) FROM f('%s')";
        Client client = leader.client(
                "CREATE VIRTUAL TABLE f USING fts5(x)",
                "CREATE TABLE hit(excerpt, file)",
                "INSERT INTO f VALUES('short'), (replace(printf('%.*c', 150000, 'a'), 'a', 'a ') || 'long')");
        String[] writes = {write.formatted(200_000, "short"), write.formatted(1, "long")};

        if (begin.isEmpty()) {
            client.run(writes);
        } else {
            client.run(begin, writes[0], writes[1], "COMMIT");
        }

        assertThat(client.rows("SELECT excerpt || length(file) FROM hit")).isEqualTo("'[short]200000' '[long]1'");
    }

    @Test
    void aRequestWithoutASessionSeesTheRowidOfThePreviousWrite() throws IOException {
        leader.client("INSERT INTO t VALUES(12345, 0)");
        Answer answer = new Answer();

        leader.database.execute(
                new Session(),
                List.of(Statement.of("UPDATE t SET v = last_insert_rowid() WHERE +id = 7 RETURNING v")),
                new WriteOptions(false, Duration.ofSeconds(20)),
                answer);

        assertThat(answer).hasToString("[v] => 12345");
    }
}
