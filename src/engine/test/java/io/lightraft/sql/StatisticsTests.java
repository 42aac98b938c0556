package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.Deadline;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Statement;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatisticsTests {

    private static final String FILL =
            "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT %d) INSERT INTO \"a t\" SELECT i, 0 FROM n";

    @TempDir
    Path directory;

    private SingleNode node;
    private final Session session = new Session();

    @BeforeEach
    void open() throws IOException {
        node = new SingleNode(directory, 2);
        run("CREATE TABLE \"a t\"(a, b); CREATE INDEX of_a ON \"a t\"(a); CREATE INDEX unused ON \"a t\"(a) WHERE b");
        run("CREATE TABLE empty(a UNIQUE); CREATE VIRTUAL TABLE f USING fts5(a); " + FILL.formatted(20));
    }

    @AfterEach
    void close() {
        node.close();
    }

    private String run(String sql) throws IOException {
        RecordingSink sink = new RecordingSink();
        node.database.run(session, Statement.of(sql), ReadOptions.DEFAULT, sink);
        return String.join("\n", sink.lines);
    }

    private String statistics() throws IOException {
        return run("SELECT group_concat(idx || ': ' || stat, ', ' ORDER BY idx) FROM sqlite_stat1");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 9})
    void analyzeRemovesWhatARenameHasLeftBehindInASmallAndInALargeDatabase(int largeRows) throws IOException {
        run("CREATE TABLE filler(a); CREATE TABLE swapped(a UNIQUE); INSERT INTO swapped VALUES(1)");
        for (int i = 0; i < largeRows; i++) {
            run("INSERT INTO filler VALUES(zeroblob(4000000))");
        }
        run("ANALYZE");
        run("ALTER TABLE \"a t\" RENAME TO renamed; ALTER TABLE swapped RENAME TO \"a t\"");

        run("ANALYZE renamed");

        for (String source : List.of("sqlite_stat1", "sqlite_stat4")) {
            assertThat(run("SELECT group_concat(DISTINCT tbl) FROM " + source + " WHERE idx NOTNULL"))
                    .contains("renamed")
                    .doesNotContain("a t", "swapped");
        }
    }

    @Test
    void optimizeAnalyzesATableOnceAndAgainAfterItGrewOrShrankTenfoldOrGotAnIndex() throws IOException {
        run("PRAGMA optimize");
        assertThat(statistics()).contains("of_a: 20 1");

        run(FILL.formatted(20));
        String version = run("PRAGMA data_version");
        run("PRAGMA optimize");
        assertThat(run("PRAGMA data_version")).as("nothing was written").isEqualTo(version);

        run(FILL.formatted(160) + "; PRAGMA main.optimize(0x10002)");
        assertThat(statistics()).contains("of_a: 200 ");

        run("CREATE INDEX of_b ON \"a t\"(b); PRAGMA optimize");
        assertThat(statistics()).contains("of_b: 200 200");

        run("DELETE FROM \"a t\" WHERE rowid > 5; PRAGMA optimize");
        assertThat(statistics()).contains("of_a: 5 1");
    }

    private void makeDatabaseLarge() throws IOException {
        run("CREATE TABLE large(a)");
        for (int i = 0; i < 5; i++) {
            run("INSERT INTO large VALUES(zeroblob(7000000))");
        }
    }

    @Tag("thorough")
    @Test
    void analyzeInALargeDatabaseStoresWhatSqliteWouldAndEndsNoTransaction() throws IOException {
        makeDatabaseLarge();
        run(
                "CREATE TABLE w(a TEXT COLLATE NOCASE, b, c, PRIMARY KEY(b, a)) WITHOUT ROWID; CREATE INDEX of_c ON w(c, a)");
        run(
                "CREATE TABLE p(a TEXT COLLATE NOCASE, b, c, UNIQUE(c, b)); CREATE INDEX e ON p(b % 3 DESC, a, a COLLATE BINARY)");
        run("CREATE TABLE q(a, b); CREATE INDEX some ON q(b, a) WHERE b > 2");
        run("INSERT INTO w SELECT iif(a % 3, 'x', 'X') || (a % 4), a, a % 19 FROM \"a t\"");
        run("INSERT INTO p SELECT a, b / 2, NULL FROM w; INSERT INTO q SELECT a, b / 4 FROM w");
        String all = "SELECT * FROM sqlite_stat1 ORDER BY 1, 2";
        Session other = new Session();
        RecordingSink answers = new RecordingSink();
        node.database.run(other, Statement.of("BEGIN CONCURRENT; DELETE FROM q"), ReadOptions.DEFAULT, answers);
        node.othersWrite = new CompletableFuture<>(); // nobody gets the write lock

        assertThat(run("ANALYZE")).startsWith("changed 0");
        String measured = run(all);

        node.othersWrite = CompletableFuture.completedFuture(null);
        node.database.run(other, Statement.of("DELETE FROM p; ROLLBACK"), ReadOptions.DEFAULT, answers);
        assertThat(answers.lines).noneMatch(line -> line.startsWith("failed"));
        run("BEGIN; DELETE FROM sqlite_stat1; ANALYZE; COMMIT");
        assertThat(measured).contains("of_a, 20 1").isEqualTo(run(all));
    }

    @Tag("thorough")
    @Test
    void storingStatisticsKeepsTheRowidThatTheNextRequestInherits() throws IOException {
        makeDatabaseLarge();
        run("ANALYZE");
        String measured = statistics();

        for (long rowid : new long[] {-1, 0, 1, 2, 3, 4, 5, 6, 7, 1L << 60}) {
            request("INSERT INTO empty(rowid) VALUES(" + rowid + ")");
            run("ANALYZE");
            request("UPDATE empty SET a = last_insert_rowid() || ';'");

            assertThat(run("SELECT 'inherited ' || a FROM empty")).contains("inherited " + rowid + ";");
            assertThat(statistics()).contains("of_a: 20 1");
            run("DELETE FROM empty; ANALYZE");
            assertThat(statistics()).isEqualTo(measured);
        }
        assertThat(run("SELECT tbl FROM sqlite_stat1")).doesNotContain("sqlite_");
    }

    private void request(String write) throws IOException {
        WriteOptions options = new WriteOptions(/* atomic= */ false, ReadOptions.DEFAULT.timeout());
        node.database.execute(new Session(), List.of(Statement.of(write)), options, new RecordingSink());
    }

    @Test
    void analyzeInALargeDatabaseTakesTheSameNamesAndReachesOpenReaders() throws IOException {
        makeDatabaseLarge();
        run("CREATE INDEX of_b ON \"a t\"(b); ANALYZE large");
        String plan = "EXPLAIN QUERY PLAN SELECT * FROM \"a t\" WHERE b = 0 AND a BETWEEN 1 AND 2";
        assertThat(run(plan)).contains("of_b");

        assertThat(run("ANALYZE missing")).contains("no such table");
        assertThat(run("ANALYZE other.large")).contains("unknown database");
        assertThat(run("ANALYZE large garbage")).contains("syntax error");
        assertThat(run("ANALYZE sqlite_schema")).startsWith("changed");
        assertThat(statistics()).doesNotContain("of_a");

        run("ANALYZE main.OF_A");
        assertThat(run(plan)).contains("of_a");
    }

    @Tag("thorough")
    @Test
    void theLeaderUpdatesStatisticsOnceATableIsLarge() throws IOException {
        node.database.upkeep().updateStatistics();
        assertThat(statistics()).contains("no such table");

        run(FILL.formatted(100_000));
        node.database.upkeep().updateStatistics();
        assertThat(statistics()).contains("of_a: 100020 1");

        int proposals = node.proposals;
        node.database.upkeep().updateStatistics();
        assertThat(node.proposals).isEqualTo(proposals);

        run("INSERT INTO empty VALUES(1), (2)");
        node.database.upkeep().updateStatistics();
        assertThat(statistics()).contains("sqlite_autoindex_empty_1: 100 1");
    }

    private static final String POLL =
            "EXPLAIN QUERY PLAN SELECT * FROM task WHERE state IN (1, 2) ORDER BY id LIMIT 5";
    private static final String OF_TASKS =
            "SELECT group_concat(idx || ': ' || stat) FROM sqlite_stat1 WHERE tbl = 'task'";

    /** Nearly all tasks have the state 0. */
    private void createTasks() throws IOException {
        run(FILL.formatted(100_000));
        run("CREATE TABLE task(id INTEGER PRIMARY KEY, state, body); CREATE INDEX of_state ON task(state)");
        run("INSERT INTO task SELECT rowid, rowid <= 4, '' FROM \"a t\" LIMIT 5000");
    }

    @Test
    @Tag("thorough")
    void theLeadersStatisticsKeepAnIndexForARareValueAndNotForAFrequentOne() throws IOException {
        createTasks();
        run("CREATE INDEX of_body ON task(body)");
        String frequent = "EXPLAIN QUERY PLAN SELECT * FROM task WHERE state = 1 AND body = ''";

        node.database.upkeep().updateStatistics();

        assertThat(run(OF_TASKS)).contains("of_state: 5000 2500");
        assertThat(run(POLL)).contains("of_state");
        assertThat(run(frequent)).contains("of_state");
        assertThat(run(POLL.replace("(1, 2)", "(0, 1)"))).contains("SCAN task");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ANALYZE sqlite_schema; INSERT INTO sqlite_stat1 VALUES('task', 'of_state', '10 1')",
                "ANALYZE sqlite_schema; INSERT INTO sqlite_stat1 VALUES('TASK', 'of_state', '5000 2')",
                "ANALYZE sqlite_schema; INSERT INTO sqlite_stat1 VALUES('task', 'of_state', '4000 2000')",
                "ANALYZE task; UPDATE sqlite_stat1 SET stat = '9000000 2500'",
                "ANALYZE task; UPDATE sqlite_stat1 SET stat = '5000 2499'",
                "ANALYZE task; UPDATE sqlite_stat1 SET stat = '5001 2501'; ANALYZE sqlite_schema",
                "ANALYZE task; UPDATE sqlite_stat1 SET stat = '5001 2501'; ANALYZE \"a t\"",
                "ANALYZE task; UPDATE sqlite_stat1 SET stat = '5001 2501'; BEGIN; ANALYZE; ROLLBACK",
                "ANALYZE task; BEGIN; UPDATE sqlite_stat1 SET stat = '5001 2501'; ANALYZE sqlite_schema; COMMIT",
                "BEGIN; ANALYZE task; UPDATE sqlite_stat1 SET stat = '5001 2501'; COMMIT",
                "ANALYZE task; DELETE FROM sqlite_stat4 WHERE neq LIKE '4 %'",
                "ANALYZE task; UPDATE sqlite_stat1 SET stat = stat || ' unordered'"
            })
    @Tag("thorough")
    void theLeaderLeavesAnOperatorsRowsAlone(String edit) throws IOException {
        createTasks();
        run(edit);
        String own = "SELECT stat FROM sqlite_stat1 WHERE idx = 'of_state'";
        String edited = run(own);

        node.database.upkeep().updateStatistics();
        run("DELETE FROM task WHERE id > 20");
        node.database.upkeep().updateStatistics();

        assertThat(run(own)).isEqualTo(edited);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ANALYZE task",
                "ANALYZE; ANALYZE",
                "PRAGMA optimize",
                "BEGIN; ANALYZE; ANALYZE task; COMMIT",
                "SAVEPOINT s; ANALYZE; RELEASE s",
                "ANALYZE task; UPDATE sqlite_stat1 SET stat = '5001 2501'; ANALYZE task",
                "ANALYZE task; UPDATE sqlite_stat1 SET stat = '5001 2501'; DELETE FROM sqlite_stat1",
                "CREATE INDEX gone ON task(body); ANALYZE; DROP INDEX gone",
                "DROP INDEX of_state; ANALYZE; CREATE INDEX of_state ON task(state)"
            })
    @Tag("thorough")
    void theLeaderUpdatesWhatAnalyzeHasWrittenOnceItIsOutdated(String analyze) throws IOException {
        createTasks();
        for (String statement : analyze.split(";", -1)) {
            assertThat(run(statement)).doesNotContain("failed");
        }
        run("DELETE FROM task WHERE id > 20");

        node.database.upkeep().updateStatistics();

        assertThat(run(OF_TASKS)).contains("[of_state: 100 2]");
    }

    @Test
    @Tag("thorough")
    void theLeaderUpdatesItsOwnRowsUntilTheyAreEdited() throws IOException {
        createTasks();
        run("DROP INDEX of_state; CREATE INDEX some ON task(state) WHERE state > 0");
        String size = "SELECT stat FROM sqlite_stat1 WHERE tbl = 'task' AND idx IS NULL";
        node.database.upkeep().updateStatistics();
        assertThat(run(size)).contains("[5000]");

        run("DELETE FROM task WHERE id > 200");
        node.database.upkeep().updateStatistics();
        assertThat(run(size)).contains("[200]");

        run("UPDATE sqlite_stat1 SET stat = '201' WHERE tbl = 'task' AND idx IS NULL; DELETE FROM task WHERE id > 5");
        node.database.upkeep().updateStatistics();
        assertThat(run(size)).contains("[201]");
    }

    @Test
    void onlyTheCurrentRowsHaveReceiptsAndNoClientSeesThem() throws IOException {
        run("ANALYZE \"a t\"; " + FILL.formatted(1) + "; ANALYZE \"a t\"");

        StoredStatistics stored = node.readers.read(
                RequestContext.ofNode(Duration.ofSeconds(30), Duration.ofSeconds(30)),
                reader -> StoredStatistics.read(reader.connection));

        assertThat(stored.edits()).isEmpty();
        assertThat(stored.receipts()).hasSameSizeAs(stored.of("a t"));
        assertThat(run("SELECT group_concat(DISTINCT tbl) FROM sqlite_stat4")).contains("[a t]");
    }

    @Test
    @Tag("thorough")
    void theLeadersWritesAreNotListedAmongTheStatementsOfClients() throws IOException {
        createTasks();

        node.database.upkeep().updateStatistics();

        assertThat(node.requests.statementStats().totals())
                .isNotEmpty()
                .noneMatch(shape -> shape.sql().contains("sqlite_stat"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "DROP INDEX of_state; CREATE INDEX some ON task(state) WHERE state > 0"})
    @Tag("thorough")
    void theLeaderLeavesATableAloneThatHasARowOfItsOwn(String indexes) throws IOException {
        createTasks();
        run(indexes + "; ANALYZE sqlite_schema; INSERT INTO sqlite_stat1 VALUES('task', NULL, '5000000')");

        node.database.upkeep().updateStatistics();

        assertThat(run("SELECT group_concat(stat) FROM sqlite_stat1 WHERE tbl = 'task'"))
                .contains("[5000000]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"4900 2450", "600 300"})
    @Tag("thorough")
    void averagesOfAnEarlierReleaseGetSamples(String old) throws IOException {
        createTasks();
        Command averages = new Command.SetStatistics("task", List.of(new Command.SetStatistics.Row("of_state", old)));
        node.database.commands().propose(averages, Deadline.in(Duration.ofSeconds(30)));
        assertThat(run(POLL)).contains("SCAN task");

        node.database.upkeep().updateStatistics();

        assertThat(run(POLL)).contains("of_state");
        assertThat(run(OF_TASKS)).contains("of_state: " + old);
    }

    @Test
    @Tag("thorough")
    void aSettingSwitchesTheLeadersStatisticsOffAndOn() throws IOException {
        createTasks();
        ClusterCommands commands = node.database.commands();

        commands.changeSettings(Map.of("autoAnalyze", 0L), Duration.ofSeconds(30));
        node.database.upkeep().updateStatistics();
        assertThat(commands.settings()).containsEntry("autoAnalyze", 0L);
        assertThat(statistics()).contains("no such table");

        commands.changeSettings(Map.of("autoAnalyze", 1L), Duration.ofSeconds(30));
        node.database.upkeep().updateStatistics();
        assertThat(statistics()).contains("of_state");
    }

    @Test
    void optimizeWorksInARequestThatIsOneWrite() throws IOException {
        node.database.execute(
                session,
                List.of(Statement.of(FILL.formatted(1)), Statement.of("PRAGMA optimize")),
                new WriteOptions(true, Duration.ofSeconds(10)),
                new RecordingSink());

        assertThat(statistics()).contains("of_a: 21 ");
    }

    @Test
    void optimizeInATransactionWaitsForItsEnd() throws IOException {
        run("BEGIN");
        run("PRAGMA optimize");
        assertThat(statistics()).contains("no such table");

        run("ROLLBACK");
        assertThat(statistics()).contains("of_a: 20 1");
    }

    @Test
    void optimizeDoesNothingInADryRunOrForAUserWhoMayOnlyRead() throws IOException {
        run("PRAGMA optimize(-1)");
        session.forbidWrites(true);

        assertThat(run("PRAGMA optimize")).doesNotContain("failed");
        assertThat(statistics()).contains("no such table");
    }
}
