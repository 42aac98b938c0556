package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.connection.WriteAheadLog;
import io.lightraft.sql.watchdog.OpenSnapshot.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The write-ahead log beside readers. A report here is a query whose client takes its rows when the test says so. */
@Tag("thorough")
@Tag("timing") // nobody waits for a report that is five seconds old
class BoundedWalTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final ReadOptions PATIENT = new ReadOptions(ReadLevel.LINEARIZABLE, null, TIMEOUT, false);

    /** Its result is too large for {@link BriefReads}. */
    private static final String REPORT = "SELECT zeroblob(2000000) FROM t WHERE id = 1";

    @TempDir
    Path directory;

    private SingleNode node;
    private SqlSession writer;

    @BeforeEach
    void open() throws IOException {
        node = new SingleNode(directory, 8);
        writer = new SqlSession(node.database, PATIENT);
        writer.run("CREATE TABLE t(id INTEGER PRIMARY KEY, a); INSERT INTO t VALUES(1, 0), (2, 0)");
    }

    @AfterEach
    void close() {
        writer.close();
        node.close();
    }

    private void makeOverdue() {
        while (!node.machine.walRestart().isDue()) {
            writer.run("UPDATE t SET a = randomblob(4000000) WHERE id = 2");
        }
    }

    private void awaitHeldBack(Kind kind) {
        await().atMost(TIMEOUT).until(() -> node.watchdog.wal().holdsBack(kind));
    }

    private void assertLogStartsOver() {
        await().atMost(TIMEOUT).until(() -> !node.machine.walRestart().isDue());
        for (int i = 0; i < 4; i++) {
            writer.run("UPDATE t SET a = ? WHERE id = 1", (long) i + 1);
        }
        assertThat(node.machine.walRestart().fileBytes()).isLessThanOrEqualTo(WriteAheadLog.LONG_BYTES);
    }

    private final class Report extends RecordingSink {
        final Session session = new Session();
        final CompletableFuture<Void> began = new CompletableFuture<>();
        final CompletableFuture<Void> mayEnd = new CompletableFuture<>();
        final CompletableFuture<Void> ended = new CompletableFuture<>();
        final Thread thread;

        Report(String sql, ReadOptions options) {
            thread = new Thread(() -> {
                try {
                    node.database.run(session, Statement.of(sql), options, this);
                    ended.complete(null);
                } catch (IOException | RuntimeException e) {
                    ended.completeExceptionally(e);
                }
            });
            thread.start();
        }

        @Override
        public void row(@Nullable Object[] values) {
            began.complete(null);
            mayEnd.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
        }

        Report running() {
            assertThat(began).succeedsWithin(TIMEOUT);
            return this;
        }

        Report waiting() {
            await().atMost(TIMEOUT).until(() -> thread.getState() != Thread.State.RUNNABLE);
            assertThat(began).isNotDone();
            return this;
        }

        void end() {
            mayEnd.complete(null);
            assertThat(ended).succeedsWithin(TIMEOUT);
            assertThat(lines).noneMatch(line -> line.startsWith("failed"));
        }
    }

    @Test
    void aReportWaitsForTheOneBeforeItWhileShortQueriesTransactionsAndWritesGoOn() {
        Report first = new Report(REPORT, PATIENT).running();
        makeOverdue();
        awaitHeldBack(Kind.QUERY);
        Report second = new Report(REPORT, PATIENT).waiting();

        writer.run("UPDATE t SET a = 7 WHERE id = 1");
        assertThat(writer.rows("SELECT a FROM t WHERE id = 1")).containsExactly(List.of(7L));
        writer.run("BEGIN READONLY; SELECT a FROM t WHERE id = 1; COMMIT");

        first.end();
        second.running();
        assertLogStartsOver();
        second.end();
    }

    @ParameterizedTest
    @ValueSource(strings = {"BEGIN READONLY", "BEGIN"})
    void aTransactionWithASnapshotWaitsForTheOneBeforeIt(String begin) {
        try (SqlSession first = new SqlSession(node.database, PATIENT)) {
            first.run(begin + "; SELECT a FROM t WHERE id = 1");
            makeOverdue();
            awaitHeldBack(Kind.TRANSACTION);
            Report second = new Report(begin + "; SELECT a FROM t WHERE id = 1", PATIENT).waiting();

            first.run("SELECT a FROM t WHERE id = 1; COMMIT");
            second.running().end();
            assertLogStartsOver();
            node.database.close(second.session);
        }
    }

    @Test
    void aQueryWithATimeoutGoesAheadInTime() {
        Report first = new Report(REPORT, PATIENT).running();
        makeOverdue();
        awaitHeldBack(Kind.QUERY);

        new Report(REPORT, new ReadOptions(ReadLevel.LINEARIZABLE, null, Duration.ofSeconds(3)))
                .running()
                .end();
        first.end();
        assertLogStartsOver();
    }

    @ParameterizedTest
    @CsvSource({"BEGIN READONLY, a read-only transaction of", "BEGIN, the transaction"})
    void aReaderThatStaysIsNamedWithoutItsValuesAndHoldsNobodyBack(String begin, String name) {
        try (SqlSession staying = new SqlSession(node.database, PATIENT)) {
            staying.run(begin);
            staying.run("SELECT a FROM t WHERE id = 1");
            makeOverdue();

            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(node.watchdog.wal().alarm().orElse(""))
                            .contains(name, "SELECT a FROM t WHERE id = ?"));
            assertThat(node.watchdog.wal().holdsBack(Kind.QUERY)).isFalse();
            staying.run("SELECT 1; COMMIT");
        }
        assertLogStartsOver();
        await().atMost(TIMEOUT).until(() -> node.watchdog.wal().alarm().isEmpty());
    }

    @Test
    void anotherProgramsReaderIsReportedToo() throws SQLException {
        try (Connection other = DriverManager.getConnection("jdbc:sqlite:" + node.machine.file())) {
            other.setAutoCommit(false);
            other.createStatement().executeQuery("SELECT a FROM t").next();
            makeOverdue();

            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(node.watchdog.wal().alarm().orElse("")).contains("another program"));
        }
        assertLogStartsOver();
    }

    @Test
    void whatWasAppliedBeforeARestartIsDurableThoughNoCheckpointCompletesOnDemand() {
        Report first = new Report(REPORT, PATIENT).running();
        makeOverdue();
        node.machine.afterResults();
        long beforeRestart = node.machine.appliedIndex();
        awaitHeldBack(Kind.QUERY);
        Report second = new Report(REPORT, PATIENT).waiting();
        assertThat(node.machine.durableIndex()).isZero();

        first.end();
        second.running();
        assertLogStartsOver();
        node.machine.afterResults();

        assertThat(node.machine.makeDurable()).isFalse();
        assertThat(node.machine.durableIndex()).isEqualTo(beforeRestart);
        second.end();
    }

    @Test
    void oneLargeWriteHoldsNobodyBack() {
        writer.run("INSERT INTO t(a) SELECT randomblob(7000000) FROM json_each('[1,2,3,4,5,6,7,8,9]')");
        writer.run("UPDATE t SET a = 1 WHERE id = 1");
        assertThat(node.machine.walRestart().isDue()).isFalse();
    }
}
