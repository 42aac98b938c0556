package io.lightraft.cluster.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.LongRunning;
import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.NcClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** BEGIN CONCURRENT, FOR UPDATE and checked snapshots, typed into nc at the two followers of a real cluster. */
@Tag("thorough")
@LongRunning
class ConcurrentTransactionTests {

    private static final String OK = "OK\n";
    private static final String ONE_ROW = "1 row affected\n";
    private static final String LOCKED = "another transaction holds the write lock (NOWAIT)";

    @TempDir
    static Path directory;

    private static LocalCluster cluster;
    private int leader;
    private NcClient a;
    private NcClient b;

    @BeforeAll
    static void makeCluster() {
        cluster = new LocalCluster(new ClusterFiles(directory, 30_000, "transactionIdleContendedMs = 1500\n"));
    }

    @BeforeEach
    void makeTable() throws IOException {
        cluster.startAll();
        leader = cluster.awaitLeader();
        a = cluster.nc((leader + 1) % 3);
        b = cluster.nc((leader + 2) % 3);
        a.ask("DROP TABLE IF EXISTS t");
        a.ask("CREATE TABLE t(id INTEGER PRIMARY KEY, v INTEGER)");
        a.ask("INSERT INTO t VALUES(1, 10), (2, 20)");
    }

    @AfterEach
    void hangUp() throws IOException {
        for (NcClient client : List.of(a, b)) {
            client.ask("ROLLBACK");
            client.close();
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static String rows(NcClient client) throws IOException {
        return client.ask("SELECT group_concat(id || ':' || v, ' ') FROM t")
                .lines()
                .toList()
                .get(3)
                .replace("|", "")
                .trim();
    }

    private boolean isLocked() throws IOException {
        try (NcClient other = cluster.nc(leader)) {
            other.ask("BEGIN");
            String answer = other.ask("SELECT 1 FOR UPDATE NOWAIT");
            other.ask("ROLLBACK");
            return answer.contains(LOCKED);
        }
    }

    @Test
    void twoTransactionsWriteAtOnceAndGetDifferentKeys() throws IOException {
        a.ask("BEGIN CONCURRENT");
        b.ask("BEGIN CONCURRENT");
        assertThat(a.ask("INSERT INTO t(v) VALUES(30)")).isEqualTo(ONE_ROW);
        assertThat(b.ask("INSERT INTO t VALUES(NULL, 40)")).isEqualTo(ONE_ROW);
        assertThat(a.ask("UPDATE t SET v = v + 1 WHERE id = 1")).isEqualTo(ONE_ROW);
        assertThat(b.ask("UPDATE t SET v = v + 1 WHERE id = 1")).isEqualTo(ONE_ROW);

        assertThat(b.ask("COMMIT")).isEqualTo(OK);
        assertThat(a.ask("COMMIT")).isEqualTo(OK);
        assertThat(rows(a)).isEqualTo("1:12 2:20 3:30 4:40");
    }

    @Test
    void afterAConflictNothingRunsUntilTheTransactionIsEnded() throws IOException {
        a.ask("BEGIN CONCURRENT");
        a.ask("SELECT v FROM t WHERE id = 1");
        b.ask("UPDATE t SET v = 11 WHERE id = 1");
        cluster.awaitSameIndex(); // or the leader finds the conflict only at COMMIT

        assertThat(a.ask("UPDATE t SET v = 0")).contains("conflict with another write", "SELECT v FROM t WHERE id = 1");
        assertThat(a.ask("DELETE FROM t")).contains("not run");
        assertThat(a.ask("ROLLBACK")).isEqualTo(OK);
        assertThat(rows(a)).isEqualTo("1:11 2:20");
    }

    @Test
    void aLoneClientGetsTheKeyOfItsRolledBackRowAgain() throws IOException {
        for (String end : List.of("ROLLBACK", "ROLLBACK", "COMMIT")) {
            a.ask("BEGIN CONCURRENT");
            a.ask("INSERT INTO t(v) VALUES(30)");
            a.ask(end);
        }
        assertThat(rows(a)).isEqualTo("1:10 2:20 3:30");
    }

    @Test
    void aDeferredTransactionWritesAfterAChangeToRowsThatItHasNotRead() throws IOException {
        a.ask("BEGIN");
        a.ask("SELECT v FROM t WHERE id = 1");
        b.ask("UPDATE t SET v = 21 WHERE id = 2");

        assertThat(a.ask("UPDATE t SET v = 11 WHERE id = 1")).isEqualTo(ONE_ROW);
        assertThat(a.ask("COMMIT")).isEqualTo(OK);
        assertThat(rows(a)).isEqualTo("1:11 2:21");
    }

    @ParameterizedTest
    @ValueSource(strings = {"BEGIN", "BEGIN CONCURRENT"})
    void aFirstReadSeesTheCountsOfItsOwnSession(String begin) throws IOException {
        a.ask("CREATE VIEW IF NOT EXISTS counts AS SELECT last_insert_rowid() || '/' || changes()");
        a.ask("UPDATE t SET v = 0");
        b.ask("BEGIN IMMEDIATE");
        b.ask("INSERT INTO t VALUES(77, 0)");
        b.ask("ROLLBACK");

        a.ask(begin);
        a.ask("SELECT v FROM t");
        assertThat(a.ask("SELECT * FROM counts")).contains("| 2/2 ");
    }

    @Test
    void aLongReportIsNotRepeatedUnderTheLock() throws IOException {
        a.ask("BEGIN");
        for (int i = 0; i < 6; i++) {
            a.ask("SELECT zeroblob(1100000)");
        }
        b.ask("UPDATE t SET v = 21 WHERE id = 2");

        assertThat(a.ask("UPDATE t SET v = 11 WHERE id = 1")).contains("has read too much");
    }

    @ParameterizedTest
    @ValueSource(strings = {"BEGIN", "BEGIN CONCURRENT"})
    void forUpdateTakesTheWriteLock(String begin) throws IOException {
        a.ask(begin);
        assertThat(isLocked()).isFalse();
        assertThat(a.ask("SELECT v FROM t WHERE id = 1 FOR UPDATE")).contains("10");
        assertThat(isLocked()).isTrue();
        assertThat(a.ask("COMMIT")).isEqualTo(OK);
        assertThat(isLocked()).isFalse();
    }

    @Test
    void explainShowsThePlanOfALockingReadWithoutLocking() throws IOException {
        a.ask("BEGIN");

        assertThat(a.ask("EXPLAIN QUERY PLAN SELECT v FROM t FOR UPDATE")).contains("SCAN t");
        assertThat(isLocked()).isFalse();
    }

    @Test
    void forUpdateIsAPlainReadOutsideATransactionAndRefusedInAReadOnlyOne() throws IOException {
        assertThat(a.ask("SELECT v FROM t WHERE id = 1 FOR UPDATE")).contains("10");
        a.ask("BEGIN READONLY");
        assertThat(a.ask("SELECT v FROM t FOR SHARE")).contains("readonly database", "FOR UPDATE counts as a write");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE INDEX i ON t(v)",
                "CREATE TEMP TABLE scratch(x)",
                "INSERT INTO t(v) VALUES(1), (2)",
                "INSERT INTO t VALUES(NULL, 1), (NULL, 2)",
                "INSERT OR REPLACE INTO t(v) VALUES(1)",
                "INSERT INTO t(v) SELECT 1",
                "UPDATE t SET v = (WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 4000000) SELECT max(i) FROM n)"
            })
    void whatIsExpensiveToRepeatTakesTheLock(String sql) throws IOException {
        a.ask("BEGIN CONCURRENT");
        a.ask("INSERT INTO t(v) VALUES(30)");
        assertThat(isLocked()).isFalse();

        assertThat(a.ask(sql)).doesNotContain("Error");
        assertThat(isLocked()).isTrue();
        assertThat(a.ask("COMMIT")).startsWith(OK);
        assertThat(rows(b)).contains("3:");
    }

    @Test
    void aTransactionThatBecomesConcurrentReleasesTheLockAndKeepsItsKeys() throws IOException {
        a.ask("BEGIN");
        a.ask("INSERT INTO t(v) VALUES(30)");
        assertThat(a.ask("SET TRANSACTION CONCURRENT")).isEqualTo(OK);

        b.ask("BEGIN IMMEDIATE");
        b.ask("INSERT INTO t(v) VALUES(40)");
        assertThat(b.ask("COMMIT")).isEqualTo(OK);
        assertThat(a.ask("COMMIT")).isEqualTo(OK);
        assertThat(rows(a)).isEqualTo("1:10 2:20 3:30 4:40");
    }

    @Test
    void aTransactionThatChangedTheSchemaKeepsTheLock() throws IOException {
        a.ask("BEGIN");
        a.ask("CREATE INDEX i ON t(v)");

        assertThat(a.ask("SET TRANSACTION CONCURRENT")).contains("It keeps the write lock");
        assertThat(isLocked()).isTrue();
    }

    @Test
    void anIdleLockHolderIsEndedWhenAConcurrentStatementWaits() throws IOException {
        a.ask("BEGIN IMMEDIATE");
        b.ask("BEGIN CONCURRENT");

        assertThat(b.ask("UPDATE t SET v = 0 WHERE id = 1")).isEqualTo(ONE_ROW);
        assertThat(a.ask("COMMIT")).contains("transactionIdleContendedMs", "begin=concurrent");
    }

    @Test
    void aParkedTransactionEndsWithItsLeader() throws IOException {
        a.ask("BEGIN CONCURRENT");
        a.ask("DELETE FROM t");
        cluster.stop(leader);
        cluster.awaitLeader();

        assertThat(a.ask("COMMIT")).contains("the transaction was rolled back");
        assertThat(rows(a)).isEqualTo("1:10 2:20");
    }
}
