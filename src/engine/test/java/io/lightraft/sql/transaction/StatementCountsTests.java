package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.lightraft.sql.Database;
import io.lightraft.sql.RequestLog;
import io.lightraft.sql.Session;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.stats.PlanLine;
import io.lightraft.sql.stats.StatementTotals;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the statistics say of the statements of a follower's clients, wherever they run. */
class StatementCountsTests {

    private static final String UPDATE = "UPDATE item SET n = n + ? WHERE kind = ?";

    private RequestLog requests;
    private ScriptedLeader leader;
    private Database follower;

    @BeforeEach
    void start(@TempDir Path directory) {
        leader = new ScriptedLeader(directory.resolve("db"));
        requests = new RequestLog(Duration.ofNanos(1), leader.machine.analyzer()::isInSchema);
        follower = leader.follower(requests);
        leader.create(
                "CREATE TABLE item(id INTEGER PRIMARY KEY, kind, n)",
                "CREATE TABLE part(id INTEGER PRIMARY KEY, item REFERENCES item)",
                "INSERT INTO item VALUES(1, 'a', 0), (2, 'a', 0), (3, 'b', 0)");
    }

    @AfterEach
    void stop() {
        leader.close();
    }

    private List<StatementTotals> calls() {
        return requests.statementStats().totals();
    }

    private StatementTotals callsOf(String shape) {
        return calls().stream().filter(one -> one.sql().equals(shape)).findAny().orElseThrow();
    }

    private double replayMillisOf(String shape) {
        return leader.server.stats().replays().totals().stream()
                .filter(one -> one.sql().equals(shape))
                .mapToDouble(StatementTotals::runningMillis)
                .sum();
    }

    @ParameterizedTest
    @CsvSource({
        "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL SERIALIZABLE",
        "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL READ COMMITTED",
        "BEGIN",
        "BEGIN IMMEDIATE",
        "BEGIN CONCURRENT",
        "BEGIN ISOLATION LEVEL READ COMMITTED"
    })
    void everyModeCountsTheSameCallsAndRowsAndMeasuresTheirWork(String mode) {
        new Client(follower)
                .run(
                        mode,
                        "SELECT id FROM item WHERE kind = 'a'",
                        "UPDATE item SET n = n + 1 WHERE kind = 'a'",
                        "UPDATE item SET n = n + 2 WHERE kind = 'b'",
                        "SELECT n FROM item",
                        "SELECT n FROM item WHERE id = 1 FOR UPDATE",
                        "INSERT INTO item(kind) VALUES('c'), ('d') RETURNING id");

        assertThat(calls())
                .filteredOn(one -> !one.sql().equals(mode))
                .allMatch(one -> one.runningMillis() > 0)
                .extracting(StatementTotals::sql, StatementTotals::calls, StatementTotals::rows)
                .containsExactlyInAnyOrder(
                        tuple("SELECT id FROM item WHERE kind = ?", 1L, 2L),
                        tuple(UPDATE, 2L, 3L),
                        tuple("SELECT n FROM item", 1L, 3L),
                        tuple("SELECT n FROM item WHERE id = ? FOR UPDATE", 1L, 1L),
                        tuple("INSERT INTO item(kind) VALUES(?) RETURNING id", 1L, 2L));
    }

    @Test
    void aReadOnlyTransactionIsCounted() {
        new Client(follower).run("BEGIN READONLY", "SELECT n FROM item", "COMMIT");

        assertThat(callsOf("SELECT n FROM item").rows()).isEqualTo(3);
        assertThat(callsOf("SELECT n FROM item").runningMillis()).isPositive();
    }

    @Test
    void statementsThatShareAnEntryOrASnapshotAreCountedOneByOne() throws IOException {
        List<Statement> writes = Stream.of(
                        "UPDATE item SET n = n + 1 WHERE kind = 'a'",
                        "INSERT INTO item(id) VALUES(1); DELETE FROM part",
                        "DELETE FROM item WHERE id = 3")
                .map(Statement::of)
                .toList();
        List<Statement> reads = List.of(Statement.of("SELECT id FROM item"), Statement.of("SELECT 1"));

        follower.execute(
                new Session(), writes, new WriteOptions(false, Duration.ofMinutes(1), null), (code, why) -> {});
        follower.query(new Session(), reads, ReadOptions.DEFAULT, (code, why) -> {});

        assertThat(calls())
                .allMatch(one -> one.calls() == 1 && one.runningMillis() > 0)
                .extracting(StatementTotals::sql, StatementTotals::rows)
                .containsExactlyInAnyOrder(
                        tuple(UPDATE, 2L),
                        tuple("INSERT INTO item(id) VALUES(?)", 0L),
                        tuple("DELETE FROM item WHERE id = ?", 1L),
                        tuple("SELECT id FROM item", 2L),
                        tuple("SELECT ?", 1L));
    }

    @Test
    void aTextThatIsNoValidStatementIsNotKept() {
        assertThat(new Client(follower).ask("hunter2")).contains("syntax error");

        assertThat(calls()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"BEGIN IMMEDIATE", "BEGIN ISOLATION LEVEL READ COMMITTED"})
    void theTimeBehindALockCountsAsWaiting(String begin) {
        Client holder = leader.client(begin, "UPDATE item SET n = 5 WHERE id = 1");
        Client victim = new Client(follower).run("BEGIN ISOLATION LEVEL READ COMMITTED");
        CompletableFuture<String> answer = leader.start(() -> victim.ask("UPDATE item SET n = n + 1 WHERE kind = 'a'"));
        long blockedSince = System.nanoTime();
        leader.client("WITH c(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM c LIMIT 300000) SELECT count(*) FROM c");
        long blockedMillis = Duration.ofNanos(System.nanoTime() - blockedSince).toMillis();
        holder.run("COMMIT");
        answer.join();

        assertThat(callsOf(UPDATE).waitingMillis()).isGreaterThanOrEqualTo((double) blockedMillis);
        assertThat(requests.slowStatements().newest().get(0).waitingMillis()).isGreaterThanOrEqualTo(blockedMillis);
    }

    @Test
    void replayingAndApplyingAStatementAreChargedToItAndNotToTheOneThatNeedsThem() {
        Client client = new Client(follower).run("BEGIN CONCURRENT", "UPDATE item SET n = n + 1 WHERE kind = 'a'");
        assertThat(replayMillisOf(UPDATE)).isZero();

        leader.park();
        long startNanos = System.nanoTime();
        client.run("DELETE FROM item WHERE n = 1");
        double elapsedMillis = (System.nanoTime() - startNanos) / 1e6;
        double replayMillis = replayMillisOf(UPDATE);
        assertThat(replayMillis).isPositive();
        assertThat(callsOf("DELETE FROM item WHERE n = ?").waitingMillis()).isBetween(replayMillis, elapsedMillis);

        client.run("COMMIT");
        assertThat(replayMillisOf(UPDATE)).isGreaterThan(replayMillis);
        assertThat(callsOf(UPDATE).calls()).isOne();
    }

    @Test
    void applyingAWriteThatWasRewrittenForRowLocksIsChargedToItsClientsText() {
        new Client(follower)
                .run("BEGIN ISOLATION LEVEL READ COMMITTED", "UPDATE item SET n = n + 1 WHERE kind = 'a'", "COMMIT");

        assertThat(replayMillisOf(UPDATE)).isPositive();
    }

    @Tag("thorough")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | SELECT * FROM item WHERE kind = ?
            true  | SELECT * FROM item i WHERE i.kind = :kind FOR UPDATE
            true  | UPDATE item SET n = ?2 WHERE kind = ?1
            true  | DELETE FROM item WHERE id = ?
            true  | SELECT * FROM item LEFT JOIN part ON part.item = item.n WHERE item.id > ?
            true  | WITH c AS MATERIALIZED (SELECT * FROM item) SELECT * FROM c
            false | SELECT * FROM item WHERE id IN (?)
            false | SELECT * FROM item WHERE id = ? AND (kind, n) IN ((?, ?))
            false | SELECT ?
            false | VALUES (?), (? + ?)
            false | SELECT * FROM json_each(?)
            false | WITH c AS MATERIALIZED (SELECT * FROM item WHERE id = ?) SELECT * FROM c
            false | SELECT * FROM (SELECT * FROM item WHERE id > ? LIMIT ?) ORDER BY n
            false | INSERT INTO item(kind) VALUES(?)
            false | INSERT INTO part VALUES(?, ?), (?, NULL)
            """)
    void thePlanSaysWhetherAStatementScansATable(boolean scans, String shape) {
        List<PlanLine> plan = planOf(shape).orElseThrow();

        assertThat(PlanLine.scansTable(plan)).as("%s", plan).isEqualTo(scans);
        assertThat(calls()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | SELECT t.name FROM sqlite_master t, pragma_foreign_key_list(t.name) k
            false | SELECT count(?) FROM "main"."history" WHERE "success" = ?
            false | SELECT h.success FROM history h
            false | UPDATE item_seq SET next_val = ?
            false | SELECT n FROM item WHERE id = ? AND n < (SELECT next_val FROM item_seq)
            true  | SELECT i.n FROM item i WHERE i.n < (SELECT next_val FROM item_seq)
            true  | SELECT sqlite_version() FROM item WHERE kind = ?
            """)
    void scansOfTheSchemaOfSequencesAndOfTheHistoryOfMigrationsAreNotMarked(boolean isMarked, String shape) {
        leader.client("CREATE TABLE history(\"installed_rank\", success)", "CREATE TABLE item_seq(next_val)");
        List<PlanLine> plan = planOf(shape).orElseThrow();

        assertThat(PlanLine.scansTable(plan)).isTrue();
        assertThat(follower.plans().scansApplicationTable(shape, plan)).isEqualTo(isMarked);
    }

    @Test
    void doubleQuotesKeepAColumnAndHideAValue() {
        new Client(follower).run("UPDATE \"item\" SET n = coalesce(\"kind\", \"secret\")");

        assertThat(calls())
                .extracting(StatementTotals::sql)
                .containsExactly("UPDATE \"item\" SET n = coalesce(\"kind\", ?)");
    }

    @Test
    void thePlanFollowsTheSchema() {
        assertThat(planOf(UPDATE).map(PlanLine::scansTable)).contains(true);

        leader.client("CREATE INDEX by_kind ON item(kind)");

        assertThat(planOf(UPDATE).map(PlanLine::scansTable)).contains(false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"COMMIT", "PRAGMA foreign_keys = ?", "DROP TABLE item", "SELECT * FROM dropped", ""})
    void otherStatementsHaveNoPlan(String shape) {
        assertThat(planOf(shape)).isEmpty();
    }

    private Optional<List<PlanLine>> planOf(String shape) {
        return follower.plans().of(shape, Duration.ofMinutes(1));
    }
}
