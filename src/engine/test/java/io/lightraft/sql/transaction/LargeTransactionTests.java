package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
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

/** A READ COMMITTED transaction may make others wait for its size, but doesn't fail for it. */
class LargeTransactionTests {
    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";
    private static final int ROWS = 12_000;

    private ScriptedLeader leader;

    @BeforeEach
    void open(@TempDir Path directory) {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        leader.create(
                "CREATE TABLE item(id INTEGER PRIMARY KEY, n)",
                "CREATE TABLE part(id INTEGER PRIMARY KEY, item REFERENCES item, name UNIQUE)",
                "CREATE TABLE other(a)",
                "WITH s(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM s LIMIT " + ROWS
                        + ") INSERT INTO item SELECT i, 0 FROM s");
    }

    @AfterEach
    void close() {
        leader.close();
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE item SET n = 1 WHERE n = 0",
                "DELETE FROM item WHERE n = 0",
                "INSERT INTO part(item) SELECT id FROM item WHERE n = 0",
                "UPDATE item SET n = (SELECT count(*) + 1 FROM other) WHERE n = 0",
                "UPDATE item SET n = one FROM (SELECT 1 AS one) WHERE n = 0"
            })
    void afterALargeWriteItWaitsForARowAndCommits(String write) {
        leader.client("INSERT INTO item VALUES(0, 7)");
        Client holder = leader.client(BEGIN, "UPDATE item SET n = 8 WHERE id = 0");
        Client batch = leader.client(BEGIN);
        assertThat(batch.ask(write)).startsWith("changed " + ROWS);

        CompletableFuture<String> waiting = leader.start(() -> batch.ask("UPDATE item SET n = n + 1 WHERE id = 0"));
        assertThat(waiting).isNotDone();
        holder.run("COMMIT");

        assertThat(waiting.join()).startsWith("changed 1");
        assertThat(batch.run("COMMIT").rows("SELECT n FROM item WHERE id = 0")).isEqualTo("9");
    }

    @Tag("thorough")
    @Test
    void afterFillingATemporaryTableRowByRowItWaitsForARowAndCommits() {
        Client holder = leader.client(BEGIN, "UPDATE item SET n = 8 WHERE id = 1");
        Client batch = leader.client(BEGIN, "CREATE TEMP TABLE staged(id INTEGER PRIMARY KEY, note)");
        for (int id = 1; id <= ROWS; id++) {
            batch.run("INSERT INTO staged VALUES(%d, '%s')".formatted(id, "x".repeat(400)));
        }

        CompletableFuture<String> waiting = leader.start(
                () -> batch.ask("UPDATE item SET n = n + length(note) FROM staged WHERE staged.id = item.id"));
        assertThat(waiting).isNotDone();
        holder.run("COMMIT");

        assertThat(waiting.join()).startsWith("changed " + ROWS);
        assertThat(batch.run("COMMIT").rows("SELECT max(n), min(n) FROM item")).isEqualTo("408:400");
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(ints = {3_000, 9_000, ROWS})
    void aLargeInsertKeepsItsKeysIfANestedTransactionGeneratesOneInItsTable(int rows) {
        leader.create("CREATE TABLE wide(id INTEGER PRIMARY KEY, item, a, b, c, d, e)");
        leader.time.stop();
        Client outer = leader.client(
                BEGIN, "INSERT INTO wide(item, a, b, c, d, e) SELECT id, n, n, n, n, n FROM item LIMIT " + rows);
        // On a slow machine the outer one has taken the write lock, and the INSERT waits too.
        CompletableFuture<String> commit = leader.start(() ->
                leader.client(BEGIN, "INSERT INTO wide(a) VALUES('nested')").ask("COMMIT"));
        leader.advance(Duration.ofSeconds(3));
        leader.advance(Duration.ofSeconds(3));

        assertThat(commit.join()).isEqualTo(Answer.OK);
        assertThat(outer.run("COMMIT").rows("SELECT count(*), sum(id = item), max(id) FROM wide"))
                .isEqualTo("%d:%d:%d".formatted(rows + 1, rows, rows + 1));
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO copy(a) SELECT id FROM item ORDER BY id DESC",
                "INSERT INTO copy SELECT id, id, id / 1.0 FROM item ORDER BY id % 7, id LIMIT 11000",
                "INSERT INTO copy SELECT iif(id % 2, '1', 1.0), json_array(id), CAST(id AS TEXT) FROM item",
                "INSERT INTO copy(b, a) SELECT DISTINCT id, x'00ff' FROM item RETURNING rowid, b",
                "INSERT INTO copy(a) SELECT id FROM item UNION ALL SELECT '1'",
                "INSERT INTO copy(a) SELECT * FROM (SELECT id FROM item UNION ALL SELECT '1' UNION ALL SELECT 2.0)",
                "WITH r AS (SELECT b FROM copy UNION ALL SELECT id FROM item) INSERT INTO copy(a) SELECT * FROM r",
                "WITH r AS (SELECT c FROM copy UNION ALL SELECT id FROM item) INSERT INTO copy(a) SELECT * FROM r",
                "INSERT INTO copy(a, b) SELECT max(a), id FROM copy, item GROUP BY id",
                "WITH r AS (SELECT id FROM item) INSERT INTO copy(a) SELECT sum(id) OVER (ORDER BY id DESC) FROM r",
                "INSERT OR IGNORE INTO copy(c) SELECT id / 2 FROM item",
                "INSERT INTO copy(c) SELECT id % 11000 FROM item"
            })
    void aLargeInsertWritesWhatItDoesInOtherModes(String insert) {
        leader.create("CREATE TABLE copy(a, b TEXT, c REAL UNIQUE)", "INSERT INTO copy(rowid, a) VALUES(7, 7)");
        String content = "SELECT group_concat(concat_ws(' ', rowid, quote(a), quote(b), quote(c))) FROM copy";
        Client exclusive = leader.client("BEGIN IMMEDIATE");
        List<String> expected = List.of(exclusive.ask(insert), exclusive.rows(content));
        exclusive.run("ROLLBACK");

        Client locking = leader.client(BEGIN);

        assertThat(List.of(locking.ask(insert), locking.run("COMMIT").rows(content)))
                .isEqualTo(expected);
    }

    @Test
    void anUpdateWithLargeValuesCommits() {
        Client batch =
                leader.client(BEGIN, "UPDATE item SET n = (SELECT zeroblob(5000) WHERE id > 0) WHERE id <= 5000");

        assertThat(batch.run("COMMIT").rows("SELECT sum(length(n)) FROM item WHERE id <= 5000"))
                .isEqualTo("25000000");
    }

    /** The rowids are far apart, so that the indexes seem too large for the cache, and are purged one by one. */
    @ParameterizedTest
    @ValueSource(strings = {"SELECT 1", "BEGIN", "BEGIN CONCURRENT", BEGIN})
    void aPurgeOfLargeIndexesLeavesThemIntactInEveryMode(String begin) {
        leader.create(
                "CREATE TABLE event(id INTEGER PRIMARY KEY, a UNIQUE, b)",
                "CREATE INDEX event_b ON event(b)",
                "INSERT INTO event SELECT id * 1000, -id, id % 7 FROM item");
        Client purge = leader.client(begin);

        assertThat(purge.ask("DELETE FROM event WHERE a < -1000")).startsWith("changed " + (ROWS - 1000));
        purge.run("INSERT INTO event VALUES(1, -2000, changes())");
        purge.ask("COMMIT");

        Client other = leader.client();
        assertThat(other.rows("SELECT count(*), max(b) FROM event")).isEqualTo("1001:" + (ROWS - 1000));
        assertThat(other.rows("PRAGMA integrity_check")).isEqualTo("'ok'");
    }

    @Test
    void aPurgeDeletesOnlyTheRowsThatItHasFoundAndLeavesTheOthersFree() {
        Client purge = leader.client(BEGIN, "DELETE FROM item WHERE n = 0");
        purge.run("SET TRANSACTION CONCURRENT");

        leader.client(BEGIN, "INSERT INTO item VALUES(0, 0)", "COMMIT");

        assertThat(purge.run("COMMIT").rows("SELECT id FROM item")).isEqualTo("0");
    }

    @Tag("thorough")
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            VIRTUAL TABLE t USING fts5(v)         | UPDATE t SET v = 'new' WHERE t MATCH 'old'
            VIRTUAL TABLE t USING fts5(v)         | DELETE FROM t WHERE rowid IN (SELECT id FROM item WHERE n = 0)
            TABLE t(id INTEGER PRIMARY KEY, v)    | UPDATE t SET id = -id, v = 'new'
            TABLE t(v)                            | UPDATE t SET rowid = -rowid, v = 'new' WHERE v = 'old'
            """)
    void aLargeWriteLocksOnlyItsOwnRows(String table, String write) {
        leader.create("CREATE " + table, "INSERT INTO t(rowid, v) SELECT id, 'old' FROM item");
        Client batch = leader.client(BEGIN, write, "SET TRANSACTION CONCURRENT");

        assertThat(leader.start(() -> leader.client(
                                BEGIN,
                                "INSERT INTO t(rowid, v) VALUES(900000, 'old')",
                                "INSERT INTO item VALUES(900000, 0)",
                                "UPDATE item SET n = 1 WHERE id = 1")
                        .ask("COMMIT")))
                .isCompletedWithValue(Answer.OK);
        CompletableFuture<String> waiting =
                leader.start(() -> leader.client(BEGIN).ask("DELETE FROM t WHERE rowid = 7"));

        assertThat(waiting).isNotDone();
        assertThat(batch.run("COMMIT").rows("SELECT rowid FROM t WHERE v = 'old'"))
                .isEqualTo("900000");
    }

    @Tag("thorough")
    @Test
    void othersWaitForAWriteWhoseRowsAreNotCaptured() {
        leader.create("CREATE VIRTUAL TABLE t USING fts4(v)", "INSERT INTO t(rowid, v) SELECT id, 'old' FROM item");
        Client batch = leader.client(BEGIN, "DELETE FROM t WHERE rowid IN (SELECT id FROM item WHERE n = 0)");

        CompletableFuture<String> other = leader.start(() ->
                leader.client(BEGIN, "INSERT INTO t(rowid, v) VALUES(7, 'new')").ask("COMMIT"));

        assertThat(other).isNotDone();
        batch.run("COMMIT");
        assertThat(other.join()).isEqualTo(Answer.OK);
        assertThat(batch.rows("SELECT rowid, v FROM t")).isEqualTo("7:'new'");
    }

    @Test
    void manyIndependentWritesNeedNoWriteLockHoweverOftenOthersComeBetween() {
        Client batch = leader.client(BEGIN);
        for (int i = 0; i < 700; i++) {
            batch.run("INSERT INTO part(item, name) VALUES(1, " + i + ")");
            assertThat(batch.holdsLock()).isFalse();
            if (i % 50 == 0) {
                leader.client(BEGIN, "INSERT INTO other VALUES(1)", "COMMIT");
            }
        }
        leader.park();

        assertThat(batch.ask("INSERT INTO part(name) VALUES(3)")).contains("UNIQUE constraint failed");
        assertThat(batch.run("COMMIT").rows("SELECT count(*), max(id) FROM part"))
                .isEqualTo("700:700");
    }

    @Test
    void aTransactionThatFillsTheHeapKeepsTheWriteLockInsteadOfWhatAReplayNeeds() {
        leader.create("CREATE TRIGGER logged AFTER INSERT ON part BEGIN INSERT INTO other VALUES(new.id); END");
        leader.server.rowLocks().setMaxRecordBytes(20_000);
        Client batch = leader.client(BEGIN, "INSERT INTO part(id) VALUES(0)", "SAVEPOINT early");
        for (int round = 0; round < 2; round++) {
            batch.run("ROLLBACK TO early");
            for (int id = 1; id <= 100; id++) {
                batch.run("INSERT INTO part(id) VALUES(" + id + ")");
            }
            assertThat(batch.holdsLock()).isTrue();
        }

        assertThat(batch.run("COMMIT").rows("SELECT count(*), sum(a) FROM other"))
                .isEqualTo("101:5050");
    }

    @Test
    void savepointsSurviveTheMergingOfOlderWrites() {
        Client batch = leader.client(BEGIN);
        String increment = "UPDATE item SET n = n + 1 WHERE id = 1";
        for (String before : List.of("SAVEPOINT kept", "SAVEPOINT undone")) {
            batch.run(before);
            for (int i = 0; i < 150; i++) {
                batch.run("SAVEPOINT one", increment, "RELEASE one");
            }
        }
        batch.run("ROLLBACK TO undone", "SET TRANSACTION CONCURRENT");
        leader.park();

        assertThat(batch.rows("SELECT n FROM item WHERE id = 1")).isEqualTo("150");
        assertThat(batch.run("COMMIT").rows("SELECT sum(n) FROM item")).isEqualTo("150");
    }
}
