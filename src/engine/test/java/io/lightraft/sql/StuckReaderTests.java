package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.LongRunning;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.apply.Log;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.watchdog.MemoryBudget;
import io.lightraft.sql.watchdog.Watchdog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.Function;

/** Queries that ignore the interrupt. A function that blocks until the test releases it stands in for SQLite's own. */
@LongRunning
class StuckReaderTests {

    private static final Duration SHORT = Duration.ofMillis(100);
    private static final Duration LONG = Duration.ofSeconds(20);

    @TempDir
    Path directory;

    private SingleNode node;
    private final Session session = new Session();
    private final CountDownLatch release = new CountDownLatch(1);
    private final AtomicInteger blockedCalls = new AtomicInteger();

    @BeforeEach
    void open() {
        node = new SingleNode(directory, 2);
        Log.run(
                node.machine,
                "CREATE TABLE t(a)",
                "INSERT INTO t VALUES('old')",
                "CREATE VIEW inner_view AS SELECT json_patch('{}', '{}') AS p",
                "CREATE VIEW outer_view AS SELECT * FROM inner_view");
    }

    @AfterEach
    void close() {
        release.countDown();
        await().until(() -> node.watchdog.stuckCount() == 0);
        node.close();
    }

    /** Makes json_patch block on the reader that the next query gets. */
    private void blockNextReader() throws IOException {
        Function blocking = new Function() {
            @Override
            protected void xFunc() throws SQLException {
                try {
                    blockedCalls.incrementAndGet();
                    release.await();
                } catch (InterruptedException e) {
                    throw new SQLException(e);
                }
            }
        };
        node.readers.read(RequestContext.ofNode(LONG, LONG), reader -> {
            Function.create(reader.connection, "json_patch", blocking, 2, 0);
            return true;
        });
    }

    private List<String> answer(String sql, Duration timeout) throws IOException {
        RecordingSink sink = new RecordingSink();
        node.database.run(session, Statement.of(sql), new ReadOptions(ReadLevel.NONE, null, timeout), sink);
        return sink.lines;
    }

    private List<String> stuckQuery() {
        return stuckQuery("SELECT json_patch(a, a) FROM t");
    }

    /** On a busy machine a query may time out before it reaches the function. It is repeated then. */
    private List<String> stuckQuery(String sql) {
        int before = blockedCalls.get();
        return await().pollInSameThread()
                .until(
                        () -> {
                            blockNextReader();
                            return answer(sql, SHORT);
                        },
                        lines -> blockedCalls.get() > before);
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(strings = {"SELECT \"JSON_PATCH\"/**/(a, a) FROM t", "SELECT p FROM outer_view"})
    void answersAtTheDeadlineAndReportsTheQuery(String sql) throws IOException {
        assertThat(stuckQuery(sql)).containsExactly("failed 9 query timeout");
        await().until(() -> node.watchdog.stuckCount() == 1);
        assertThat(answer("SELECT a FROM t", LONG)).contains("row [old]");
    }

    @Test
    void endsAReadOnlyTransactionWhoseQueryIsStuck() throws IOException {
        List<String> stuck = await().pollInSameThread()
                .until(
                        () -> {
                            answer("ROLLBACK", LONG); // of an attempt that timed out before it reached the function
                            blockNextReader();
                            answer("BEGIN READONLY", LONG);
                            return answer("SELECT p FROM outer_view", SHORT);
                        },
                        lines -> blockedCalls.get() > 0);

        assertThat(stuck).containsExactly("failed 9 query timeout");
        assertThat(answer("SELECT a FROM t", LONG)).singleElement().asString().startsWith("failed");
        answer("ROLLBACK", LONG);
        assertThat(answer("SELECT a FROM t", LONG)).contains("row [old]");
    }

    @Tag("thorough")
    @Test
    void replacesTheFileAndKeepsItsNewWritesWhenTheQueryEnds() throws IOException {
        stuckQuery();
        Log.run(node.machine, "INSERT INTO t VALUES('before')");
        Path rewritten = directory.resolve("rewritten");
        node.machine.rewriteTo(rewritten);

        node.machine.replaceWith(rewritten);
        Log.run(node.machine, "INSERT INTO t VALUES('after')");

        assertThat(node.watchdog.stuckCount()).isOne();
        release.countDown();
        await().until(() -> node.watchdog.stuckCount() == 0);
        assertThat(Path.of(node.machine.file() + "-wal")).isNotEmptyFile();
        assertThat(answer("SELECT group_concat(a) FROM t", LONG)).contains("row [old,before,after]");
        assertThat(answer("PRAGMA integrity_check", LONG)).contains("row [ok]");
    }

    @Test
    @Tag("thorough")
    void answersATransactionInTimeAndReplacesTheFileWhileItsQueryIsStuck() throws IOException {
        Log.run(
                node.machine,
                "CREATE VIRTUAL TABLE f USING fts5(b)",
                "INSERT INTO f VALUES(replace(hex(zeroblob(25000)), '00', 'w '))",
                "CREATE VIEW hits AS SELECT snippet(f, 0, '[', ']', '', 10) AS hit FROM f('w')");
        answer("BEGIN", LONG);

        assertThat(answer("SELECT hit FROM hits", SHORT))
                .singleElement()
                .asString()
                .contains("timeout");
        await().until(() -> node.watchdog.stuckCount() == 1);
        answer("ROLLBACK", LONG);
        Path rewritten = directory.resolve("rewritten");
        node.machine.rewriteTo(rewritten);
        node.machine.replaceWith(rewritten);
        Log.run(node.machine, "UPDATE t SET a = 'new'");
        await().atMost(Duration.ofMinutes(2)).until(() -> node.watchdog.stuckCount() == 0);

        assertThat(Path.of(node.machine.file() + "-wal")).isNotEmptyFile();
        answer("BEGIN", LONG);
        assertThat(answer("SELECT a FROM t", LONG)).contains("row [new]");
    }

    @Test
    void knowsOfSlowCallsThatATriggerMakesThroughAView() {
        assertThat(node.machine.analyzer().schema().hasSlowTriggers()).isFalse();

        Log.run(node.machine, "CREATE TRIGGER patch AFTER INSERT ON t BEGIN SELECT p FROM outer_view; END");

        assertThat(node.machine.analyzer().schema().hasSlowTriggers()).isTrue();
    }

    @Test
    void finishesAReplacementThatACrashHasInterrupted() throws IOException {
        Path file = node.machine.file();
        Path copy = directory.resolve("copy");
        node.machine.copyTo(copy);
        Log.run(node.machine, "UPDATE t SET a = 'discarded'");
        byte[] oldLog = Files.readAllBytes(Path.of(file + "-wal"));
        node.close();
        Files.write(Path.of(file + "-wal"), oldLog);
        Files.move(copy, Path.of(file + ".next"));

        node = new SingleNode(directory, 2);

        assertThat(answer("SELECT a FROM t", LONG)).contains("row [old]");
    }

    @Test
    @Tag("thorough")
    void refusesSuchQueriesWhileSeveralAreStuckAndAnswersOthers() throws IOException {
        for (int i = 0; i < 4; i++) {
            assertThat(stuckQuery()).containsExactly("failed 9 query timeout");
        }
        await().until(() -> node.watchdog.stuckCount() == 4);

        assertThat(answer("SELECT p FROM outer_view", LONG))
                .singleElement()
                .asString()
                .startsWith("failed 5 busy");
        assertThat(answer("SELECT a FROM t", LONG)).contains("row [old]");
    }

    @Test
    void streamsAllRowsOfAQueryInTheBackgroundAndThenItsError() throws IOException {
        List<String> lines = answer(
                "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n)"
                        + " SELECT i, json_patch('{}', iif(i > 9000, 'bad', '{}')) FROM n",
                LONG);

        assertThat(lines).hasSize(9002).endsWith("row [9000, {}]", "failed 1 malformed JSON");
    }

    @Tag("timing")
    @Test
    void interruptsALoopOfSlowInstructions() throws IOException {
        long start = System.nanoTime();

        assertThat(answer(
                        "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n)"
                                + " SELECT max(length(hex(randomblob(15000000 + i)))) FROM n",
                        SHORT))
                .containsExactly("failed 9 query timeout");
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(10));
    }

    @Test
    void stopsAQueryDuringWhichTheProcessKeepsGrowing() throws IOException {
        AtomicLong bytes = new AtomicLong();
        long step = MemoryBudget.bytes(node.machine.limits()) / 2;
        RecordingSink sink = new RecordingSink();
        String endless = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT max(i) FROM n";

        try (Watchdog watchdog = new Watchdog(node.machine, () -> bytes.addAndGet(step));
                ReaderPool growing = new ReaderPool(node.machine, watchdog, 1)) {
            growing.read(RequestContext.ofNode(LONG, LONG), reader -> {
                reader.read(Statement.of(endless), sink);
                return true;
            });
        }

        assertThat(sink.lines).singleElement().asString().contains("memory grew");
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(strings = {"hex(a)", "a || 'x'", "a", "*"})
    void limitsTheLengthOfValuesWhenAQueryHoldsMany(String column) throws IOException {
        Log.run(node.machine, "UPDATE t SET a = zeroblob(15000000)");

        assertThat(answer("SELECT " + (column + ", ").repeat(1900) + "1 FROM t", LONG))
                .singleElement()
                .asString()
                .startsWith("failed 18")
                .contains("Split the query");
        answer("BEGIN", LONG);
        assertThat(answer("SELECT " + (column + ", ").repeat(1900) + "1 FROM t", LONG))
                .singleElement()
                .asString()
                .startsWith("failed 18");
        assertThat(answer("SELECT length(hex(a)) FROM t", LONG)).contains("row [30000000]");
    }
}
