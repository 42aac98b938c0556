package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.node.api.state.StateMachine.AppliedPosition;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Commands;
import io.lightraft.sql.command.Sha256;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.feed.Change;
import io.lightraft.sql.feed.Position;
import io.lightraft.sql.feed.StoredChanges;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the feed lists, and how long it keeps it. In {@link Log}, each entry takes a millisecond. */
class FeedCaptureTests {

    @TempDir
    Path directory;

    private SqliteStateMachine node;

    @BeforeEach
    void open() {
        node = SqliteStateMachine.open(directory.resolve("node"), Log.ROOMY);
        run(
                "CREATE TABLE t(id INTEGER PRIMARY KEY, u UNIQUE)",
                "INSERT INTO t VALUES(1, 'a'), (2, 'b')",
                "PRAGMA watch = 't'");
    }

    @AfterEach
    void close() {
        node.close();
    }

    private List<String> apply(Command command) {
        return FeedText.of(node, () -> node.apply(List.of(new Log(node.appliedIndex()).entry(command))));
    }

    /** Runs independent statements that must succeed, and returns their changes. */
    private List<String> run(String... statements) {
        return FeedText.of(node, () -> succeed(statements));
    }

    private void succeed(String... statements) {
        assertThat(Log.run(node, statements)).noneMatch(StatementResult.Failed.class::isInstance);
    }

    private List<String> atomic(String... statements) {
        return apply(Log.command(true, statements));
    }

    private Position oldest() {
        return FeedText.read(node, StoredChanges::oldest);
    }

    private Position newest() {
        return FeedText.read(node, StoredChanges::newest);
    }

    private static String fill(int rows, String value) {
        return "INSERT INTO t(u) WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT " + rows
                + ") SELECT " + value + " FROM n";
    }

    @Test
    void listsNetChangesInTheOrderFirstTouched() {
        assertThat(atomic(
                        "UPDATE t SET u = 'x' WHERE id = 2",
                        "INSERT INTO t VALUES(3, 'gone')",
                        "UPDATE t SET id = 4 WHERE id = 1",
                        "DELETE FROM t WHERE id = 3",
                        "UPDATE t SET u = 'y' WHERE id = 2"))
                .containsExactly("t u (2,'b') (2,'y')", "t d (1,'a')", "t c (4,'a').");
        assertThat(run("UPDATE t SET u = u")).isEmpty();
        assertThat(run("REPLACE INTO t VALUES(2, 'a')", "DELETE FROM t"))
                .containsExactly("t u (2,'y') (2,'a')", "t d (4,'a').", "t d (2,'a').");
    }

    /** A consumer's position goes back with the data, but what it has told other systems doesn't. */
    @Test
    void aRestoreOrRecoveryEndsTheFeedWithAResetOfEachTable() throws IOException {
        run("DELETE FROM t");
        Position reached = newest();
        AppliedPosition first =
                new AppliedPosition(node.appliedIndex() + 1, 1_000_001, ConfState.ofVoters(List.of(1L)));
        node.close();

        SqliteStateMachine.recoverCopy(node.file(), List.of(), first, UUID.randomUUID());

        node = SqliteStateMachine.open(node.file(), Log.ROOMY);
        List<String> changes = new ArrayList<>();
        FeedText.read(
                node,
                feed -> feed.read(
                        reached, List.of("t"), change -> changes.add(change.op().code())));
        assertThat(changes).containsExactly("reset");
        assertThat(run("INSERT INTO t VALUES(3, 'c')")).containsExactly("t c (3,'c').");
    }

    @Test
    void endsATransactionWithTheLastChangeThatAReaderWants() {
        run("CREATE TABLE other(v)", "PRAGMA watch = 'other'");
        Position before = newest();
        atomic("DELETE FROM t", "INSERT INTO other VALUES('x')");

        assertThat(FeedText.changes(node, before, "T"))
                .map(FeedText::show)
                .containsExactly("t d (1,'a')", "t d (2,'b').");
        assertThat(FeedText.changes(node, before, "other"))
                .map(Change::layout)
                .containsExactly(new Change.Layout("other", List.of("rowid"), List.of("rowid", "v")));
    }

    @Test
    void leavesTheSessionsCountsAlone() {
        List<StatementResult> results = Log.run(
                node,
                "INSERT INTO t VALUES(70, 'c'), (80, 'd')",
                "PRAGMA consumed = 'mail - " + newest() + "'",
                "SELECT changes(), last_insert_rowid()");

        assertThat(((StatementResult.Rows) results.get(2)).rows()).containsExactly(List.of(2L, 80L));
    }

    @Test
    void keepsItsConnectionThroughEntriesThatChangeNoSchema() {
        run("SELECT 1");
        WriteConnection writer = node.database().writer();
        int generation = node.writeGate().generation();

        run("PRAGMA consumed = 'mail - " + newest() + "'", "PRAGMA foreign_keys = 1", "DELETE FROM t");
        run("PRAGMA watch = 't'");

        assertThat(node.database().writer()).isSameAs(writer);
        assertThat(node.writeGate().generation()).isEqualTo(generation);
    }

    @Test
    void reportsChangesOfTheSchema() {
        assertThat(run("ALTER TABLE t ADD v", "ALTER TABLE t DROP v", "CREATE INDEX i ON t(u)"))
                .containsExactly("t schema.", "t schema.");
        assertThat(atomic("ALTER TABLE t ADD v", "UPDATE t SET v = 1")).containsExactly("t reset.");
        assertThat(atomic("ALTER TABLE t DROP v", "ALTER TABLE t ADD v")).containsExactly("t reset.");
        assertThat(atomic("DROP TABLE t", "SELECT nonsense")).isEmpty();
        assertThat(run(
                        "ALTER TABLE t RENAME TO away",
                        "DELETE FROM away",
                        "CREATE TABLE T(k)",
                        "INSERT INTO t VALUES(5)"))
                .containsExactly("t reset.", "t reset.", "t c (1,5).");
    }

    @Test
    void listsTheCascadesOfADroppedTable() {
        run(
                "CREATE TABLE child(id INTEGER PRIMARY KEY REFERENCES t ON DELETE CASCADE)",
                "INSERT INTO child VALUES(2)",
                "PRAGMA watch = 'child'");
        apply(new Command.ChangeSettings(Map.of("foreignKeys", 1L)));

        assertThat(run("DROP TABLE t")).containsExactly("t reset", "child d (2).");
    }

    @Test
    void givesResetsForRowsThatItCannotIdentify() {
        run("CREATE TABLE nameless(rowid, _rowid_, oid)", "PRAGMA watch = 'nameless'");
        run("CREATE TABLE drawn(v NOT NULL DEFAULT (random() % 2) UNIQUE)", "PRAGMA watch = 'drawn'");

        assertThat(run(
                        "INSERT INTO nameless VALUES(1, 2, 3)",
                        "REPLACE INTO drawn VALUES(7)",
                        "REPLACE INTO drawn VALUES(NULL)"))
                .containsExactly("nameless reset.", "drawn c (1,7).", "drawn reset.");
    }

    @Test
    void takesAnyNames() {
        run(
                "CREATE TABLE new(\"NULL\" PRIMARY KEY, \"a\"\"?1 %s\" UNIQUE, rowid)",
                "CREATE TABLE \"it's 😀\"(old UNIQUE)", "PRAGMA watch = 'new'", "PRAGMA watch = 'it''s 😀'");

        assertThat(run("REPLACE INTO new VALUES(1, 2, 3), (NULL, 2, 4)", "REPLACE INTO \"it's 😀\" VALUES(1), (1)"))
                .containsExactly("new c (2,null,2,4).", "it's 😀 c (2,1).");
    }

    @Test
    void takesTheWidestTables() {
        String columns = IntStream.range(0, 2000).mapToObj(i -> "c" + i).collect(Collectors.joining(","));
        String key = columns.substring(0, columns.indexOf(",c200,"));
        run("CREATE TABLE wide(" + columns + ", UNIQUE(" + key + "))", "PRAGMA watch = 'wide'");
        String replace = "REPLACE INTO wide(" + key + ") VALUES(" + "1,".repeat(199) + "1)";

        assertThat(run(replace, replace, "UPDATE wide SET c1999 = 1"))
                .map(change -> change.substring(0, 6))
                .containsExactly("wide c", "wide d", "wide c", "wide u");
    }

    @Test
    void omitsTheLongestValuesOfALargeRowWhateverTheLimits() {
        run("ALTER TABLE t ADD v", "UPDATE t SET v = printf('%.*c', 2000000, 'x') WHERE id = 1");
        apply(new Command.ChangeSettings(Map.of("valueBytes", 1024L)));

        assertThat(run("DELETE FROM t WHERE id = 1"))
                .containsExactly("t d (1,'a',omitted 2000000 "
                        + Sha256.hex("x".repeat(2_000_000)).substring(0, 8) + ").");
    }

    @Tag("thorough")
    @Test
    void keepsTheFirstVersionOfRowsThatDoNotFitTheHeap() {
        succeed("DELETE FROM t", fill(300, "i || printf('%.*c', 30000, 'x')"));

        assertThat(atomic("UPDATE t SET u = -id", "UPDATE t SET u = id"))
                .hasSize(300)
                .allMatch(change -> change.matches("t u \\((\\d+),'\\1x+'\\) \\(\\1,\\1\\)\\.?"));
    }

    @Test
    void turnsAnOversizedTransactionIntoResets() {
        apply(new Command.ChangeSettings(Map.of("changeBytes", 10_000L)));

        assertThat(run(fill(20, "i"))).hasSize(20);
        assertThat(run(fill(100, "-i"), "DELETE FROM t WHERE id = 1")).containsExactly("t reset.", "t d (1,'a').");
        assertThat(oldest()).isEqualTo(Position.START);
    }

    @Test
    void trimsWhatHasExpiredOnceAllConsumersHavePassedIt() {
        apply(new Command.ChangeSettings(Map.of("changeKeepMs", 2L)));
        Position first = newest();
        succeed("PRAGMA consumed = 'slow - " + first + "'", fill(100, "i"));
        Position last = newest();
        succeed("SELECT 1");
        succeed("SELECT 2");
        succeed("SELECT 3");
        assertThat(oldest()).isEqualTo(first);
        assertThat(FeedText.changes(node, first)).hasSize(100);

        succeed("PRAGMA consumed = 'slow " + first + " " + last + "'");
        assertThat(oldest().number()).as("a little at a time").isEqualTo(first.number() + 64);
        succeed("SELECT 4");

        assertThat(oldest()).isEqualTo(last).isEqualTo(newest());
        assertThatThrownBy(() -> FeedText.changes(node, first)).hasMessageContaining("position is no longer available");
        assertThat(run("DELETE FROM t WHERE id = 1")).containsExactly("t d (1,'a').");
    }

    @Test
    void staysWithinItsSizeAlthoughAConsumerIsDead() {
        apply(new Command.ChangeSettings(Map.of("changeBytes", 40_000L)));
        Position dead = newest();
        succeed("PRAGMA consumed = 'dead - " + dead + "'");

        for (int i = 0; i < 8; i++) {
            succeed(fill(130, "i + 1000 * " + i));
            assertThat(FeedText.read(node, StoredChanges::bytes)).isLessThanOrEqualTo(40_000);
        }
        assertThat(FeedText.read(node, StoredChanges::bytes)).isGreaterThan(39_000);
        assertThat(FeedText.<Boolean>read(node, feed -> feed.isAvailable(dead))).isFalse();
    }

    @Test
    void refusesThePositionsOfAHistoryThatWasAbandoned() throws Exception {
        Path copy = directory.resolve("copy");
        node.copyTo(copy);
        Position shared = newest();
        run("DELETE FROM t WHERE id = 1");
        Position abandoned = newest();

        node.replaceWith(copy);
        run("SELECT 1");
        run("DELETE FROM t WHERE id = 2");

        assertThat(newest().number()).isEqualTo(abandoned.number());
        assertThatThrownBy(() -> FeedText.changes(node, abandoned))
                .isInstanceOf(StoredChanges.PositionUnavailable.class);
        assertThat(FeedText.changes(node, shared)).map(FeedText::show).containsExactly("t d (2,'b').");
    }

    @Test
    void isLeftOutOfAnExportAndContinuesThroughALoad() throws Exception {
        Path export = directory.resolve("export");
        node.exportTo(export);
        try (Connection file = SqliteConnections.openCopy(export)) {
            assertThat(Queries.<String>list(
                            file, "SELECT DISTINCT tbl_name FROM sqlite_schema", row -> row.getString(1)))
                    .containsExactly("t");
        }
        run("PRAGMA consumed = 'mail - " + newest() + "'", "DROP TABLE t");

        assertThat(apply(Log.load(export))).containsExactly("t reset.");
        assertThat(run("DELETE FROM t WHERE id = 1")).containsExactly("t d (1,'a').");
        assertThat(FeedText.read(node, StoredChanges::consumers)).hasSize(1);
    }

    @Test
    void findsTheSameWritesHeavyAsANodeWithoutCachedStatements() {
        apply(new Command.ChangeSettings(Map.of("steps", 100_000L)));
        String sql =
                "UPDATE t SET u = (WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT ?) SELECT max(i) FROM n)"
                        + " WHERE id = 1";
        IntPredicate isHeavy =
                rows -> apply(Commands.write(List.of(new Statement(sql, List.of((long) rows), Map.of())), false, 0L))
                        .isEmpty();
        int light = 1;
        for (int step = 1024; step > 0; step /= 2) {
            node.database().writer().cache().clear();
            light += isHeavy.test(light + step) ? 0 : step;
        }
        assertThat(light).isBetween(100, 2000);

        for (int earlier = 10; earlier < 50; earlier += 10) {
            assertThat(List.of(earlier, light, earlier, light + 1))
                    .map(isHeavy::test)
                    .containsExactly(false, false, false, true);
        }
    }

    @Test
    void countsInTheRunningHash() {
        try (SqliteStateMachine other = SqliteStateMachine.open(directory.resolve("other"), Log.ROOMY)) {
            Log.run(
                    other,
                    "CREATE TABLE t(id INTEGER PRIMARY KEY, u UNIQUE)",
                    "INSERT INTO t VALUES(1, 'a'), (2, 'b')",
                    "PRAGMA watch = 't'");
            assertThat(other.runningHash()).isEqualTo(node.runningHash());

            Log.run(other, "UPDATE t SET u = u");
            Log.run(node, "UPDATE t SET u = id");

            assertThat(other.runningHash()).isNotEqualTo(node.runningHash());
        }
    }
}
