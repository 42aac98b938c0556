package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lightraft.Seeds;
import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.apply.Log;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.TimedResults;
import io.lightraft.sql.schema.HelperIndex;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IndexBuildsTests {

    private static final String BUILD = "CREATE INDEX CONCURRENTLY i ON t(a)";
    private static final String INDEXES = "SELECT sql FROM sqlite_schema WHERE type = 'index'";

    @TempDir
    Path directory;

    private SingleNode node;
    private final Session session = new Session();

    @BeforeEach
    void open() {
        node = new SingleNode(directory, 4, Log.ROOMY);
        run(session, "CREATE TABLE t(id INTEGER PRIMARY KEY, a, b)");
        run(
                session,
                "WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 1024) INSERT INTO t SELECT i, i, 0 FROM n");
    }

    @AfterEach
    void close() {
        node.close();
    }

    private String run(Session client, String sql) {
        RecordingSink sink = new RecordingSink();
        try {
            node.database.run(client, Statement.of(sql), ReadOptions.DEFAULT, sink);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return String.join("\n", sink.lines);
    }

    private List<String> rows(String query) {
        return run(new Session(), query)
                .lines()
                .filter(line -> line.startsWith("row ") || line.startsWith("failed "))
                .map(line -> line.replaceFirst("^row \\[(.*)]$", "$1"))
                .toList();
    }

    /** Runs an action once, when the build has its first rows and is about to add more. */
    private void midway(Runnable action) {
        int third = node.proposals + 3;
        node.onProposal = () -> {
            if (node.proposals == third) {
                action.run();
            }
        };
    }

    @Test
    void showsItsProgressAndEndsAsAnOrdinaryIndex() {
        List<String> progress = new ArrayList<>();
        midway(() -> progress.addAll(rows("PRAGMA index_builds")));

        assertThat(run(session, BUILD)).isEqualTo("changed 0 1024");

        assertThat(progress).containsExactly("i, t, 256, 12");
        assertThat(rows("PRAGMA index_builds")).isEmpty();
        assertThat(rows(INDEXES)).containsExactly("CREATE INDEX i ON t(a)");
        assertThat(run(session, "EXPLAIN QUERY PLAN SELECT id FROM t WHERE a = 5"))
                .contains("INDEX i");
        assertThat(rows("PRAGMA integrity_check")).containsExactly("ok");
    }

    @Test
    void stepsMayBeAppliedTwice() {
        node.repeats = true;

        assertThat(run(session, BUILD)).startsWith("changed");
        assertThat(rows("PRAGMA integrity_check")).containsExactly("ok");
    }

    @Test
    void anIndexMayBeNamedConcurrently() {
        assertThat(run(session, "BEGIN; CREATE INDEX concurrently ON t(a); COMMIT"))
                .doesNotContain("failed");
        assertThat(rows(INDEXES)).containsExactly("CREATE INDEX concurrently ON t(a)");

        run(session, "DROP INDEX concurrently; CREATE INDEX CONCURRENTLY concurrently ON t(b)");
        assertThat(rows(INDEXES)).containsExactly("CREATE INDEX concurrently ON t(b)");
    }

    @Test
    void anIndexMayHaveAnEmptyName() {
        assertThat(run(session, "CREATE INDEX CONCURRENTLY \"\" ON t(a)")).startsWith("changed");

        assertThat(rows(INDEXES)).containsExactly("CREATE INDEX \"\" ON t(a)");
    }

    @Test
    void anIndexThatExistsNeedsNoStepOnAFullDisk() {
        String build = "CREATE INDEX CONCURRENTLY IF NOT EXISTS i ON t(a)";
        node.failNextProposal(new ReplicaException.DiskFull("disk full"));
        assertThatThrownBy(() -> run(session, build)).isInstanceOf(ReplicaException.DiskFull.class);
        run(session, build);

        node.failNextProposal(new ReplicaException.DiskFull("disk full"));

        assertThat(run(session, build)).startsWith("changed");
    }

    @Test
    void aDuplicateLeavesNothingBehind() {
        midway(() -> run(new Session(), "INSERT INTO t(a) VALUES(1)"));

        assertThat(run(session, "CREATE UNIQUE INDEX CONCURRENTLY i ON t(a)"))
                .endsWith("UNIQUE constraint failed: t.a");
        assertThat(rows(INDEXES)).isEmpty();
    }

    @Test
    void aCancelledBuildLeavesNothingBehind() {
        midway(() -> {
            session.cancel();
            run(new Session(), "INSERT INTO t(a) SELECT a FROM t"); // so that the next step is not the last
        });

        assertThat(run(session, BUILD)).contains("failed", "cancelled");
        assertThat(rows(INDEXES)).isEmpty();
    }

    @Test
    void dropIndexCancelsTheBuildOfAnotherClient() {
        midway(() -> run(new Session(), "DROP INDEX i"));

        assertThat(run(session, BUILD)).contains("failed", "dropped before it was finished");
        assertThat(rows(INDEXES)).isEmpty();
    }

    @Test
    void aBuildThatFillsTheDiskLeavesNothingBehind() {
        midway(() -> node.failNextProposal(new ReplicaException.DiskFull("disk full")));

        assertThat(run(session, BUILD)).contains("failed", "disk full", "index was dropped");
        assertThat(rows(INDEXES)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBuildOutlastsALongWriteOfAnotherClient(boolean isInTheLog) {
        midway(() -> node.failNextProposal(
                isInTheLog ? new ReplicaException.OutcomeUnknown("timed out") : new ReplicaException.Busy("locked")));

        assertThat(run(session, BUILD)).startsWith("changed");
        assertThat(rows(INDEXES)).containsExactly("CREATE INDEX i ON t(a)");
    }

    @Test
    void theLeaderLeavesABuildAloneWhoseStepOnlyHadToWait() {
        interruptABuild();
        node.database.upkeep().finishStalledBuilds();
        Command step = new Command.BuildIndex(
                Command.BuildIndex.Step.EXTEND, "CREATE INDEX i ON t(a)", new Command.BuildIndex.Size(1, 32, 1));
        node.onProposal = () -> {
            node.onProposal = () -> {};
            node.propose(CommandCodec.encode(step), Duration.ZERO).join();
        };

        node.database.upkeep().finishStalledBuilds();

        assertThat(rows("PRAGMA index_builds")).hasSize(1);
    }

    /** Leaves an unfinished index and its helper behind, as a node does that stops. */
    private void interruptABuild() {
        midway(() -> {
            node.database.upkeep().stop();
            session.cancel();
        });
        assertThatThrownBy(() -> run(session, BUILD)).isInstanceOf(ReplicaException.OutcomeUnknown.class);
        node.close();
        node = new SingleNode(directory, 4, Log.ROOMY);
        assertThat(rows(INDEXES)).hasSizeGreaterThan(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"DROP INDEX i", "drop index if exists main.[I];"})
    void dropIndexRemovesTheHelpersToo(String drop) {
        interruptABuild();

        assertThat(run(new Session(), drop)).startsWith("changed");
        assertThat(rows(INDEXES)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"DROP INDEX temp.i", "DROP INDEX i j", "DROP TABLE i", "PRAGMA query_only = 1; DROP INDEX i"})
    void aFailedDropCancelsNothing(String drop) {
        interruptABuild();

        assertThat(run(new Session(), drop)).contains("failed");
        assertThat(rows("PRAGMA index_builds")).hasSize(1);
    }

    @Test
    void aHelperCanBeDescribedButNotDropped() {
        interruptABuild();
        String helper = HelperIndex.name("i", 1);

        assertThat(rows("PRAGMA index_info(" + helper + ")")).hasSize(2);
        assertThat(run(new Session(), "DROP INDEX " + helper)).contains("failed", "reserved");
    }

    @Test
    void theLeaderRemovesTheHelpersOfAnIndexThatATransactionHasDropped() {
        interruptABuild();
        run(new Session(), "BEGIN; DROP INDEX i; COMMIT");

        node.database.upkeep().finishStalledBuilds();
        node.database.upkeep().finishStalledBuilds();

        assertThat(rows(INDEXES)).isEmpty();
    }

    @Test
    void theNextLeaderFinishesWhatAStoppedNodeHasBegun() {
        interruptABuild();

        node.database.upkeep().finishStalledBuilds();
        assertThat(rows("PRAGMA index_builds"))
                .as("its client may still be at work")
                .hasSize(1);
        node.database.upkeep().finishStalledBuilds();

        assertThat(rows(INDEXES)).containsExactly("CREATE INDEX i ON t(a)");
        assertThat(rows("PRAGMA integrity_check")).containsExactly("ok");
    }

    @Tag("thorough")
    @ParameterizedTest
    @CsvSource({
        "BEGIN ISOLATION LEVEL READ COMMITTED, INDEX",
        "BEGIN ISOLATION LEVEL READ COMMITTED, UNIQUE INDEX",
        "BEGIN CONCURRENT, INDEX",
        "BEGIN CONCURRENT, UNIQUE INDEX"
    })
    void noStepEndsATransactionThatWritesTheTable(String begin, String kind) {
        List<Session> clients = new ArrayList<>();
        List<String> answers = new ArrayList<>();
        List<Integer> writes = new ArrayList<>();
        node.onProposal = () -> { // before each step one more transaction begins, and all of them write
            clients.add(new Session());
            answers.add(run(clients.get(clients.size() - 1), begin));
            for (Session client : clients) {
                writes.add(1 + writes.size() * 67 % 1024);
                int id = writes.get(writes.size() - 1);
                answers.add(run(client, "SELECT b FROM t WHERE id = " + id));
                answers.add(run(client, "UPDATE t SET a = -a, b = 1 WHERE id = " + id));
                answers.add(run(client, "INSERT INTO t(a, b) VALUES(%d.5, 1)".formatted(id)));
            }
        };

        answers.add(run(session, "CREATE " + kind + " CONCURRENTLY i ON t(a)"));
        node.onProposal = () -> {};
        clients.forEach(client -> answers.add(run(client, "COMMIT")));

        assertThat(clients).hasSizeGreaterThan(3);
        assertThat(answers).noneMatch(answer -> answer.contains("failed"));
        assertThat(rows("SELECT sum(b) FROM t")).containsExactly(String.valueOf(2 * writes.size()));
        assertThat(rows("PRAGMA integrity_check")).containsExactly("ok");
    }

    @Test
    void aTransactionThatHasOnlyReadCanWriteAfterwards() {
        Session client = new Session();
        run(client, "BEGIN; SELECT b FROM t WHERE a = 7");
        run(session, BUILD);

        assertThat(run(client, "UPDATE t SET b = 1 WHERE a = 7; COMMIT")).doesNotContain("failed");
    }

    @Test
    void aDuplicateFromBeforeTheIndexCannotCommit() {
        Session client = new Session();
        run(client, "BEGIN ISOLATION LEVEL READ COMMITTED; INSERT INTO t(a) VALUES(1)");
        run(session, "CREATE UNIQUE INDEX CONCURRENTLY i ON t(a)");

        assertThat(run(client, "COMMIT")).contains("failed");
        assertThat(rows("SELECT count(*) FROM t")).containsExactly("1024");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            BEGIN; CREATE INDEX CONCURRENTLY i ON t(a); COMMIT | inside a transaction
            PRAGMA query_only = 1; CREATE INDEX CONCURRENTLY i ON t(a) | readonly
            CREATE TABLE w(a PRIMARY KEY, b) WITHOUT ROWID; CREATE INDEX CONCURRENTLY i ON w(b) | WITHOUT ROWID
            CREATE INDEX CONCURRENTLY i ON _lightraft_state(id) | reserved
            CREATE INDEX CONCURRENTLY i ON t(date('now')) | current time
            CREATE INDEX CONCURRENTLY i ON t( | incomplete input
            """)
    void refusesWhatItCannotDo(String sql, String reason) {
        assertThat(run(session, sql)).contains("failed", reason);
        assertThat(rows(INDEXES)).isEmpty();
    }

    @Test
    void runsBetweenTheOtherWritesOfARequestUnlessThatIsATransaction() throws IOException {
        List<Statement> request = List.of(Statement.of("DELETE FROM t WHERE id = 1"), Statement.of(BUILD));
        RecordingSink atomic = new RecordingSink();
        node.database.execute(session, request, new WriteOptions(true, Duration.ofMinutes(1)), atomic);
        assertThat(atomic.lines).singleElement().asString().contains("inside a transaction");

        node.database.execute(session, request, new WriteOptions(false, Duration.ofMinutes(1)), new RecordingSink());
        assertThat(rows(INDEXES)).containsExactly("CREATE INDEX i ON t(a)");
        assertThat(rows("SELECT count(*) FROM t")).containsExactly("1023");
    }

    @Test
    void stepsGrowUntilTheirRowsTakeTheirTimeAndShrinkWhenThoseGetSlower() {
        StepSize size = new StepSize();
        for (int i = 0; i < 100; i++) {
            Duration onRows = Duration.ofMillis(size.rows() / 100);
            size.adapt(onRows.plusMillis(20), onRows);
        }
        assertThat(size.rows()).isBetween(13_500, 16_500);

        size.adapt(Duration.ofMillis(1_520), Duration.ofMillis(1_500));
        assertThat(size.rows()).isBetween(1_350, 1_650);
    }

    @Test
    void stepsStayLargeHoweverLongAndUnevenTheirFixedCostIs() {
        long seed = Seeds.fresh();
        Random random = new Random(seed);
        StepSize size = new StepSize();
        for (int i = 0; i < 100; i++) {
            Duration onRows = Duration.ofMillis(size.rows() / 100);
            size.adapt(onRows.plusMillis(50L << random.nextInt(6)), onRows);

            assertThat(i < 12 || size.rows() >= 13_500)
                    .as("seed %d, step %d", seed, i)
                    .isTrue();
        }
    }

    @Test
    void theApplierTellsHowLongAStepsRowsHaveTaken() {
        interruptABuild();

        List<StatementResult> results = node.database
                .commands()
                .propose(
                        new Command.BuildIndex(
                                Command.BuildIndex.Step.EXTEND, "CREATE INDEX i ON t(a)", new StepSize().next()),
                        Deadline.in(ReadOptions.DEFAULT.timeout()));

        assertThat(TimedResults.nanosOf(results)[0]).isPositive();
    }

    private static final String UNLESS_IT_EXISTS = "CREATE UNIQUE INDEX IF NOT EXISTS main.\"I\" ON t(a)";

    private void beginUniqueIndex() {
        node.database
                .commands()
                .propose(
                        new Command.BuildIndex(
                                Command.BuildIndex.Step.BEGIN, "CREATE UNIQUE INDEX i ON t(a)", new StepSize().next()),
                        Deadline.in(ReadOptions.DEFAULT.timeout()));
    }

    @ParameterizedTest
    @CsvSource({
        "%s, true",
        "%s, false",
        "UPDATE t SET b = 1 WHERE id = 1; %s, true",
        "BEGIN; %s; COMMIT, true",
        "BEGIN; SELECT 1; %s; SELECT 2; COMMIT, true",
        "BEGIN ISOLATION LEVEL READ COMMITTED; UPDATE t SET b = 1 WHERE id = 1; SELECT 1; %s; COMMIT, false"
    })
    @Tag("thorough")
    void ifNotExistsWaitsUntilTheBuildHasEnded(String script, boolean buildSucceeds) {
        beginUniqueIndex();
        int before = node.readIndexes;
        CompletableFuture<String> answer = CompletableFuture.supplyAsync(
                () -> run(session, script.formatted(UNLESS_IT_EXISTS)), task -> new Thread(task).start());
        await().atMost(Duration.ofMinutes(1)).until(() -> answer.isDone() || node.readIndexes > before + 4);
        assertThat(answer).isNotDone();

        run(new Session(), buildSucceeds ? "CREATE UNIQUE INDEX CONCURRENTLY i ON t(a)" : "DROP INDEX i");

        assertThat(answer.join()).doesNotContain("failed");
        assertThat(run(session, "INSERT INTO t(a) VALUES(1000)")).contains("UNIQUE constraint failed");
    }

    @Test
    void ifNotExistsFailsInATransactionWhoseWriteLockStopsTheBuild() {
        beginUniqueIndex();
        run(session, "BEGIN IMMEDIATE");
        run(session, "CREATE TABLE u(a)");

        assertThat(run(session, UNLESS_IT_EXISTS)).contains("still being built");
        assertThat(run(session, "DROP INDEX i; " + UNLESS_IT_EXISTS)).startsWith("changed");
    }

    @Test
    void ifNotExistsFailsIfABuildBeginsAfterItHasLooked() {
        CompletableFuture<?> others = new CompletableFuture<>();
        node.othersWrite = others;
        CompletableFuture<String> answer =
                CompletableFuture.supplyAsync(() -> run(session, UNLESS_IT_EXISTS), task -> new Thread(task).start());
        await().atMost(Duration.ofMinutes(1)).until(() -> others.getNumberOfDependents() > 0);

        beginUniqueIndex();
        others.complete(null);

        assertThat(answer.join()).contains("still being built");
    }

    @Test
    void ifNotExistsWaitsNoLongerThanItsClientAllows() {
        beginUniqueIndex();
        ReadOptions brief = new ReadOptions(ReadLevel.LINEARIZABLE, null, Duration.ofMillis(300), /* endsWork= */ true);

        assertThatThrownBy(() -> node.database.run(session, Statement.of(UNLESS_IT_EXISTS), brief, new RecordingSink()))
                .hasMessageContaining("still being built");
        assertThat(rows("PRAGMA index_builds")).hasSize(1);
    }
}
