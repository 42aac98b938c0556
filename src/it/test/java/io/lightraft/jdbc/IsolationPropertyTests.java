package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.embedded.EmbeddedNode;
import io.lightraft.embedded.LightraftProperties;
import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.hrana.HranaStream;
import io.lightraft.jdbc.hrana.Step;
import io.lightraft.jdbc.transaction.BeginMode;
import io.lightraft.jdbc.url.ConnectionUrl;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.jdbc.support.incrementer.SqliteMaxValueIncrementer;
import org.springframework.transaction.support.TransactionTemplate;

/** What a program gets from {@code isolation=read-committed}, over frames, over HTTP and from the starter. */
@Timeout(120)
class IsolationPropertyTests {

    private static final String LOCK = "SELECT n FROM t WHERE id = 1 FOR UPDATE";

    private static OneNode server;
    private static EmbeddedNode embedded;

    private final List<Connection> opened = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    enum Way {
        FRAMES,
        HTTP,
        EMBEDDED
    }

    @BeforeAll
    static void start(@TempDir Path directory) {
        server = OneNode.shared();
        embedded = new EmbeddedNode(LightraftProperties.in(directory), failure -> {});
        embedded.start();
    }

    @AfterAll
    static void stop() {
        server.close();
        embedded.stop();
    }

    @BeforeEach
    void createTables() throws SQLException {
        for (Way way : List.of(Way.FRAMES, Way.EMBEDDED)) {
            on(autoCommit(way))
                    .execute(
                            "DROP TABLE IF EXISTS t; CREATE TABLE t(id INTEGER PRIMARY KEY, n); INSERT INTO t VALUES(1, 0), (2, 0), (3, 0), (4, 0)");
        }
    }

    @AfterEach
    void disconnect() throws SQLException {
        threads.shutdownNow();
        for (Connection connection : opened) {
            connection.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aLockStopsOnlyThoseWhoWantItsRow(Way way) throws Exception {
        number(transaction(way), LOCK);
        Connection other = transaction(way);

        assertThatThrownBy(() -> number(other, LOCK + " NOWAIT"))
                .isInstanceOf(PessimisticLockingFailureException.class)
                .satisfies(e -> hasState(e, "55P03"));
        assertThat(number(other, "SELECT id FROM t ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED"))
                .isEqualTo(2);
        other.commit();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("thorough")
    void autoCommitWritesAndBatchesWaitUntilTheirTimeout(Way way) throws Exception {
        Connection holder = transaction(way);
        number(holder, LOCK);
        Connection connection = autoCommit(way);
        connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
        number(connection, "SELECT 1");
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        JdbcTemplate writer = on(connection);
        writer.setQueryTimeout(1);
        String update = "UPDATE t SET n = 1 WHERE id = ?";

        assertThatThrownBy(() -> writer.update(update, 1)).isInstanceOf(QueryTimeoutException.class);
        assertThatThrownBy(() -> writer.batchUpdate(update, List.of(new Object[] {2}, new Object[] {1})))
                .isInstanceOf(QueryTimeoutException.class);

        holder.commit();
        assertThat(number(connection, "SELECT sum(n) FROM t")).isZero();
    }

    @ParameterizedTest
    @CsvSource({"FRAMES, script", "HTTP, batch", "EMBEDDED, statement"})
    @Tag("thorough")
    void aNestedAutoCommitWritePassesATableLockOfItsOuterTransaction(Way way, String form) throws Exception {
        Connection outer = transaction(way);
        number(outer, "SELECT sum(n) FROM t WHERE id = 1 FOR UPDATE");
        on(outer).update("UPDATE t SET n = 1 WHERE id = 1");
        JdbcTemplate nested = on(autoCommit(way));
        String update = "UPDATE t SET n = 10 WHERE id = ?; -- another row";

        switch (form) {
            case "script" -> nested.execute("UPDATE t SET n = 10 WHERE id = 2; UPDATE t SET n = 10 WHERE id = 9");
            case "batch" -> nested.batchUpdate(update, List.of(new Object[] {2}, new Object[] {9}));
            default -> nested.update(update, 2);
        }
        outer.commit();

        assertThat(number(outer, "SELECT sum(n) FROM t")).isEqualTo(11);
    }

    @ParameterizedTest
    @EnumSource
    void aDeadlockRollsOneSideBack(Way way) throws Exception {
        List<Callable<String>> sides = new ArrayList<>();
        for (int id : List.of(1, 2)) {
            Connection side = transaction(way);
            on(side).update("UPDATE t SET n = n + 1 WHERE id = ?", id);
            sides.add(() -> {
                try {
                    on(side).update("UPDATE t SET n = n + 1 WHERE id = ?", 3 - id);
                    side.commit();
                    return "committed";
                } catch (PessimisticLockingFailureException e) {
                    side.rollback();
                    return ((SQLException) e.getCause()).getSQLState();
                }
            });
        }

        assertThat(threads.invokeAll(sides)).extracting(Future::get).containsExactlyInAnyOrder("committed", "40P01");
        assertThat(number(autoCommit(way), "SELECT sum(n) FROM t")).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource
    void eachQuerySeesTheLatestCommitUnlessTheLevelIsRaised(Way way) throws Exception {
        Connection reader = transaction(way);
        assertThat(reader.getTransactionIsolation())
                .isEqualTo(reader.getMetaData().getDefaultTransactionIsolation())
                .isEqualTo(Connection.TRANSACTION_READ_COMMITTED);
        for (boolean readOnly : List.of(false, true)) {
            reader.setReadOnly(readOnly);
            reader.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            assertThat(seesCommit(reader, autoCommit(way))).isTrue();
            reader.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            assertThat(seesCommit(reader, autoCommit(way))).isFalse();
        }
    }

    @Test
    void withoutThePropertyEveryLevelIsSerializable() throws Exception {
        try (Connection reader = server.connect("?begin=deferred")) {
            reader.setAutoCommit(false);
            reader.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);

            assertThat(seesCommit(reader, autoCommit(Way.FRAMES))).isFalse();
        }
    }

    @Test
    void theLevelCannotChangeInsideATransaction() throws Exception {
        Connection connection = transaction(Way.FRAMES);
        number(connection, LOCK);

        assertThatThrownBy(() -> connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE))
                .hasMessageContaining("inside a transaction");
    }

    @Test
    void aReadOnlyTransactionRefusesToLock() throws Exception {
        Connection reader = transaction(Way.FRAMES);
        reader.setReadOnly(true);

        assertThatThrownBy(() -> number(reader, LOCK)).satisfies(e -> hasState(e, "25006"));
    }

    @Test
    void springsIncrementerDrawsDistinctIds() throws Exception {
        DataSource source = embedded.dataSource(Map.of("isolation", "read-committed"));
        new JdbcTemplate(source).execute("CREATE TABLE seq(id INTEGER PRIMARY KEY AUTOINCREMENT)");
        TransactionTemplate transaction = new TransactionTemplate(new JdbcTransactionManager(source));
        Callable<Long> draw =
                () -> transaction.execute(status -> new SqliteMaxValueIncrementer(source, "seq", "id").nextLongValue());

        assertThat(threads.invokeAll(Collections.nCopies(12, draw)))
                .extracting(Future::get)
                .doesNotHaveDuplicates();
    }

    @Test
    @Tag("thorough")
    void theDriverRenewsALeaseEvenWhileRowsAreUnread() throws Exception {
        List<ResultSet> jobs = new ArrayList<>();
        for (Way way : Way.values()) {
            Statement claim = transaction(way).createStatement();
            claim.setFetchSize(1);
            jobs.add(claim.executeQuery("SELECT id FROM t WHERE id = " + (way.ordinal() + 2) + " FOR UPDATE"));
        }
        // The driver doesn't renew this later lease, so its end shows that the others would have ended too.
        try (HranaStream dead =
                HranaStream.to(new ConnectionUrl(server.url, new Properties()).cluster(), "linearizable")) {
            Call call = new Call(Deadline.NONE);
            dead.connect(false, call);
            dead.run(
                    List.of(new Step(Step.When.ALWAYS, BeginMode.READ_COMMITTED.sql), new Step(Step.When.ALWAYS, LOCK)),
                    true,
                    null,
                    call);
            Connection waiter = transaction(Way.FRAMES);
            assertThatThrownBy(() -> number(waiter, LOCK + " NOWAIT")).satisfies(e -> hasState(e, "55P03"));
            number(waiter, LOCK);
        }

        for (ResultSet job : jobs) {
            Connection worker = job.getStatement().getConnection();
            assertThat(job.next()).isTrue();
            assertThat(on(worker).update("DELETE FROM t WHERE id = ?", job.getInt(1)))
                    .isOne();
            worker.commit();
        }
    }

    @Tag("thorough")
    @ParameterizedTest
    @EnumSource
    void aQueryTimeoutEndsAWaitForARowAndTheTransactionContinues(Way way) throws Exception {
        number(transaction(way), LOCK);
        Connection connection = transaction(way);
        JdbcTemplate waiter = on(connection);
        waiter.update("UPDATE t SET n = 7 WHERE id = 2");
        waiter.setQueryTimeout(1);

        assertThatThrownBy(() -> waiter.queryForList(LOCK + " WAIT 30"))
                .isInstanceOf(QueryTimeoutException.class)
                .satisfies(e -> hasState(e, "57014"));
        waiter.setQueryTimeout(60);
        assertThatThrownBy(() -> waiter.queryForList(LOCK + " WAIT 0.01")).satisfies(e -> hasState(e, "55P03"));

        connection.commit();
        assertThat(number(connection, "SELECT sum(n) FROM t")).isEqualTo(7);
    }

    @Test
    void theMetadataSupportsTheLevelsThatTheUrlAllows() throws SQLException {
        DatabaseMetaData about = autoCommit(Way.FRAMES).getMetaData();
        assertThat(about.supportsTransactionIsolationLevel(about.getDefaultTransactionIsolation()))
                .isTrue();
        assertThat(about.supportsTransactionIsolationLevel(Connection.TRANSACTION_SERIALIZABLE))
                .isTrue();
        assertThat(about.supportsTransactionIsolationLevel(Connection.TRANSACTION_NONE))
                .isFalse();
        try (Connection plain = server.connect()) {
            assertThat(plain.getMetaData().supportsTransactionIsolationLevel(Connection.TRANSACTION_READ_COMMITTED))
                    .isFalse();
        }
    }

    private static boolean seesCommit(Connection reader, Connection writer) throws SQLException {
        long before = number(reader, "SELECT sum(n) FROM t");
        on(writer).update("UPDATE t SET n = n + 1 WHERE id = 1");
        long after = number(reader, "SELECT sum(n) FROM t");
        reader.commit();
        return after > before;
    }

    private Connection autoCommit(Way way) throws SQLException {
        Connection connection = switch (way) {
            case FRAMES -> server.connect("?isolation=read-committed");
            case HTTP -> server.connect("?isolation=read-committed&protocol=http&once=true");
            case EMBEDDED ->
                embedded.dataSource(Map.of("isolation", "read-committed")).getConnection();
        };
        opened.add(connection);
        return connection;
    }

    private Connection transaction(Way way) throws SQLException {
        Connection connection = autoCommit(way);
        connection.setAutoCommit(false);
        return connection;
    }

    private static JdbcTemplate on(Connection connection) {
        return new JdbcTemplate(new SingleConnectionDataSource(connection, true));
    }

    private static long number(Connection connection, String query) {
        return on(connection).queryForObject(query, Long.class);
    }

    private static void hasState(Throwable translated, String state) {
        assertThat(((SQLException) translated.getCause()).getSQLState())
                .as("%s", translated)
                .isEqualTo(state);
    }
}
