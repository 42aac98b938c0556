package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lightraft.LongRunning;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;

/** Tests concurrent and nested transactions, and FOR UPDATE, as a program sees them. */
@Tag("thorough")
@Timeout(60)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("LockNotBeforeTry") // each lock serves one test
@ResourceLock("the static fields of TransactionModesTests")
@LongRunning
class TransactionModesTests {

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Connection> connections = Collections.synchronizedList(new ArrayList<>());
    private AutoCloseable node;
    private JdbcTests.Way way;

    /** Part of every statement, so that no test profits from what the driver has learned in another. */
    private int test;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        OneNode server = new OneNode(directory);
        use(server, begin -> server.connect("?begin=" + begin));
    }

    final void use(AutoCloseable newNode, JdbcTests.Way connectWithMode) {
        node = newNode;
        way = connectWithMode;
    }

    @AfterAll
    void stop() throws Exception {
        threads.shutdownNow();
        node.close();
    }

    @BeforeEach
    void createTables() throws SQLException {
        test++;
        run(autoCommit(), """
                DROP TABLE IF EXISTS account; DROP TABLE IF EXISTS audit;
                CREATE TABLE account(id INTEGER PRIMARY KEY, n INTEGER); INSERT INTO account VALUES(1, 0), (2, 0);
                CREATE TABLE audit(id INTEGER PRIMARY KEY, note TEXT)""");
    }

    @AfterEach
    void disconnect() throws SQLException {
        for (Connection connection : connections) {
            connection.close();
        }
        connections.clear();
    }

    private Connection autoCommit() throws SQLException {
        Connection connection = way.connect("auto");
        connections.add(connection);
        return connection;
    }

    private Connection transaction(String begin) throws SQLException {
        Connection connection = way.connect(begin);
        connections.add(connection);
        connection.setAutoCommit(false);
        return connection;
    }

    /** Returns the first value of a query, or 0 for another statement. */
    private long run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            if (!statement.execute("/* " + test + " */ " + sql)) {
                return 0;
            }
            ResultSet rows = statement.getResultSet();
            assertThat(rows.next()).isTrue();
            return rows.getLong(1);
        }
    }

    private long committed(String query) throws SQLException {
        return run(autoCommit(), query);
    }

    /** Increments a row from four threads, 50 times each, and returns how many attempts failed. */
    private int incrementInParallel(String begin, String query, boolean nests) throws Exception {
        AtomicInteger failures = new AtomicInteger();
        Callable<Void> user = () -> {
            Connection connection = transaction(begin);
            Connection inner = autoCommit();
            for (int done = 0; done < 50; ) {
                try {
                    long n = run(connection, query);
                    if (nests) {
                        run(inner, "INSERT INTO audit(note) VALUES('inner')");
                    }
                    run(connection, "UPDATE account SET n = " + (n + 1) + " WHERE id = 1");
                    connection.commit();
                    done++;
                } catch (SQLTransactionRollbackException e) {
                    failures.incrementAndGet();
                    connection.rollback();
                }
            }
            return null;
        };
        for (Future<Void> done : threads.invokeAll(Collections.nCopies(4, user))) {
            done.get();
        }
        assertThat(committed("SELECT n FROM account WHERE id = 1")).isEqualTo(200);
        return failures.get();
    }

    @Test
    void concurrentTransactionsWriteSideBySide() throws Exception {
        Connection first = transaction("concurrent");
        Connection second = transaction("concurrent");
        run(first, "UPDATE account SET n = 1 WHERE id = 1");
        threads.submit(() -> run(second, "UPDATE account SET n = 2 WHERE id = 2"))
                .get();
        second.commit();
        first.commit();

        assertThat(committed("SELECT sum(n) FROM account")).isEqualTo(3);
    }

    @Test
    void aConflictAtCommitIsRetriedWithTheLock() throws Exception {
        Connection connection = transaction("concurrent");
        run(connection, "SELECT n FROM account WHERE id = 1");
        run(connection, "UPDATE account SET n = 1 WHERE id = 1");
        run(autoCommit(), "UPDATE account SET n = 10 WHERE id = 1");
        assertThatThrownBy(connection::commit)
                .isInstanceOfSatisfying(
                        SQLTransactionRollbackException.class,
                        e -> assertThat(e.getSQLState()).isEqualTo("40001"));
        connection.rollback();

        assertThat(run(connection, "SELECT n FROM account WHERE id = 1")).isEqualTo(10);
        Future<Long> rival = threads.submit(() -> run(autoCommit(), "UPDATE account SET n = n * 2 WHERE id = 1"));
        run(connection, "UPDATE account SET n = 11 WHERE id = 1");
        connection.commit();
        rival.get();
        assertThat(committed("SELECT n FROM account WHERE id = 1")).isEqualTo(22);
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "concurrent", "deferred"})
    void noWaitFailsWithLockNotAvailableAndTheTransactionContinues(String begin) throws Exception {
        Connection holder = transaction("immediate");
        run(holder, "UPDATE account SET n = 5 WHERE id = 1");
        Connection connection = transaction(begin);
        String lock = "SELECT n FROM account WHERE id = 2 FOR UPDATE NOWAIT";

        for (int attempt = 0; attempt < 2; attempt++) { // a retry doesn't wait either
            connection.rollback();
            assertThatThrownBy(() -> run(connection, lock)).isInstanceOfSatisfying(SQLException.class, e -> {
                assertThat(e.getSQLState()).isEqualTo("55P03");
                assertThat(new SQLExceptionSubclassTranslator().translate("", lock, e))
                        .isInstanceOf(PessimisticLockingFailureException.class);
            });
        }

        holder.commit();
        run(connection, lock);
        run(connection, "UPDATE account SET n = 1 WHERE id = 2");
        connection.commit();
        assertThat(committed("SELECT sum(n) FROM account")).isEqualTo(6);
    }

    @Test
    void transactionsOnAHotRowLearnToQueue() throws Exception {
        assertThat(incrementInParallel("concurrent", "SELECT n FROM account WHERE id = 1", false))
                .isLessThan(40);
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "concurrent", "deferred"})
    void forUpdatePreventsConflicts(String begin) throws Exception {
        assertThat(incrementInParallel(begin, "SELECT n FROM account WHERE id = 1 FOR UPDATE", false))
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({"auto, FOR UPDATE, 10", "concurrent, FOR UPDATE, 10", "auto, '', 40", "concurrent, '', 40"})
    void nestingTransactionsOnAHotRowLearnToTakeTurns(String begin, String clause, int limit) throws Exception {
        assertThat(incrementInParallel(begin, "SELECT n FROM account WHERE id = 1 " + clause, true))
                .isLessThan(limit);
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "concurrent"})
    void commitReleasesTheLockOfATransactionThatOnlyLocked(String begin) throws Exception {
        Connection connection = transaction(begin);
        run(connection, "SELECT n FROM account FOR UPDATE");
        connection.commit();

        Statement other = autoCommit().createStatement();
        other.setQueryTimeout(3);
        assertThat(other.executeUpdate("DELETE FROM account")).isEqualTo(2);
    }

    @Test
    void aReadOnlyConnectionIgnoresForUpdate() throws Exception {
        Connection connection = transaction("auto");
        connection.setReadOnly(true);
        assertThat(run(connection, "SELECT id FROM account FOR UPDATE")).isOne();
    }

    @ParameterizedTest
    @CsvSource({
        "auto, SELECT n FROM account",
        "auto, UPDATE account SET n = 5",
        "auto, SELECT n FROM account FOR UPDATE",
        "deferred, UPDATE account SET n = 5",
        "concurrent, SELECT n FROM account",
        "concurrent, UPDATE account SET n = 5",
        "concurrent, INSERT OR IGNORE INTO account(n) SELECT 1 WHERE 0", // takes the lock, as SQLite would choose
        // rowids
        "concurrent, SELECT n FROM account FOR UPDATE"
    })
    void nestedWritesCommitIndependentlyOfTheOuterTransaction(String begin, String first) throws Exception {
        Connection outer = transaction(begin);
        Connection inner = transaction(begin);
        Connection single = autoCommit();
        for (int round = 1; round <= 3; round++) { // later rounds begin as the driver has learned
            run(outer, first);
            run(inner, "INSERT INTO audit(note) VALUES('inner')");
            inner.commit();
            run(outer, "UPDATE account SET n = " + round);
            run(single, "INSERT INTO audit(note) VALUES('single')");
            if (round < 3) {
                outer.commit();
            } else {
                outer.rollback();
            }
        }

        assertThat(committed("SELECT count(*) FROM audit")).isEqualTo(6);
        assertThat(committed("SELECT n FROM account")).isEqualTo(2);
    }

    @Test
    void outerAndInnerTransactionsInsertIntoTheSameTable() throws Exception {
        Connection outer = transaction("auto");
        long outerKey = run(outer, "INSERT INTO audit(note) VALUES('outer') RETURNING id");
        Connection inner = transaction("auto");
        run(inner, "INSERT INTO audit(note) VALUES('inner')");
        inner.commit();
        outer.commit();

        assertThat(committed("SELECT id FROM audit WHERE note = 'outer'")).isEqualTo(outerKey);
        assertThat(committed("SELECT count(*) FROM audit")).isEqualTo(2);
    }

    @Test
    void aTransactionBegunBySqlMayNestToo() throws Exception {
        Connection outer = autoCommit();
        run(outer, "BEGIN");
        run(outer, "UPDATE account SET n = 1");
        run(autoCommit(), "INSERT INTO audit(note) VALUES('inner')");
        run(outer, "COMMIT");

        assertThat(committed("SELECT sum(n) FROM account")).isEqualTo(2);
    }

    @Test
    void anOuterTransactionFailsIfTheInnerOneChangesWhatItHasRead() throws Exception {
        Connection outer = transaction("auto");
        run(outer, "SELECT n FROM account WHERE id = 1 FOR UPDATE");
        run(outer, "UPDATE account SET n = 1 WHERE id = 2");
        run(autoCommit(), "UPDATE account SET n = 7 WHERE id = 1");

        assertThatThrownBy(outer::commit).isInstanceOf(SQLTransactionRollbackException.class);
        assertThat(committed("SELECT sum(n) FROM account")).isEqualTo(7);
    }

    @Test
    void aTransactionThatAskedForImmediateKeepsItsLock() throws Exception {
        Connection outer = transaction("immediate");
        run(outer, "UPDATE account SET n = 1");
        Statement inner = autoCommit().createStatement();
        inner.setQueryTimeout(1);

        assertThatThrownBy(() -> inner.execute("DELETE FROM audit")).isInstanceOf(SQLException.class);
        outer.commit();
    }

    @Test
    void aHolderThatWaitsForAnUnrelatedJavaLockKeepsTheWriteLock() throws Exception {
        ReentrantLock lock = new ReentrantLock();
        lock.lock();
        Future<?> holder = threads.submit(() -> {
            Connection connection = transaction("auto");
            run(connection, "SELECT n FROM account FOR UPDATE");
            lock.lock();
            connection.commit();
            return null;
        });
        await().until(lock::hasQueuedThreads);
        Statement rival = autoCommit().createStatement();
        rival.setQueryTimeout(1);

        assertThatThrownBy(() ->
                        threads.submit(() -> rival.execute("DELETE FROM audit")).get())
                .hasCauseInstanceOf(SQLException.class);
        lock.unlock();
        holder.get();
    }

    @Test
    void aHolderThatWaitsForTheJavaLockOfAWriterLetsItPass() throws Exception {
        ReentrantLock lock = new ReentrantLock();
        lock.lock();
        Future<?> holder = threads.submit(() -> {
            Connection connection = transaction("auto");
            run(connection, "UPDATE account SET n = 1");
            lock.lock();
            connection.commit();
            return null;
        });
        await().until(lock::hasQueuedThreads);
        run(autoCommit(), "INSERT INTO audit(note) VALUES('inside the Java lock')");
        lock.unlock();
        holder.get();

        assertThat(committed("SELECT sum(n) FROM account")).isEqualTo(2);
    }
}
