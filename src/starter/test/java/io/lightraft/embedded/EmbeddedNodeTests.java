package io.lightraft.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests a node embedded in a plain program, without Spring Boot, and the driver's connection to it. */
@Timeout(60)
@Isolated("looks at all threads")
class EmbeddedNodeTests {

    private static final String ENDLESS =
            "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT count(*) FROM n";

    private static final String MANY =
            "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 200000)"
                    + " SELECT i, 'row ' || i FROM n";

    @TempDir
    Path directory;

    private EmbeddedNode node;
    private JdbcTemplate jdbc;

    @BeforeEach
    void start() {
        node = new EmbeddedNode(LightraftProperties.in(directory), failure -> {});
        node.start();
        jdbc = new JdbcTemplate(node.dataSource());
        jdbc.execute("CREATE TABLE t(id INTEGER PRIMARY KEY, name TEXT UNIQUE, photo BLOB)");
    }

    @AfterEach
    void stop() {
        node.stop();
    }

    @Test
    void rowsGoInAndOutAsTheyAre() {
        byte[] photo = {1, 0, -1};
        jdbc.update("INSERT INTO t VALUES(?, ?, ?)", 7, "süß \0", photo);

        assertThat(jdbc.queryForMap("SELECT * FROM t WHERE id = ?", 7))
                .containsEntry("id", 7)
                .containsEntry("name", "süß \0")
                .containsEntry("photo", photo);
    }

    @Test
    void nothingRunsForAConnectionThatIsClosed() throws Exception {
        try (Connection connection = node.dataSource().getConnection()) {
            connection.createStatement().executeQuery(MANY).next();
            connection.createStatement().executeQuery("SELECT 1"); // on a second stream
        }
        await().untilAsserted(() -> assertThat(Thread.getAllStackTraces().values())
                .noneMatch(stack -> Arrays.toString(stack).contains("LocalReply")));
    }

    @Test
    void aTransactionIsDoneAsAWholeOrNotAtAll() {
        TransactionTemplate transaction = new TransactionTemplate(new DataSourceTransactionManager(node.dataSource()));

        transaction.executeWithoutResult(status -> {
            jdbc.update("INSERT INTO t(name) VALUES('gone')");
            status.setRollbackOnly();
        });
        transaction.executeWithoutResult(status -> jdbc.update("INSERT INTO t(name) VALUES('stays')"));

        assertThat(jdbc.queryForList("SELECT name FROM t", String.class)).containsExactly("stays");
    }

    @Test
    void aClosedConnectionLeavesNoTransactionBehind() throws SQLException {
        try (Connection connection = node.dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.executeUpdate("INSERT INTO t(name) VALUES('gone')");
        }
        jdbc.update("INSERT INTO t(name) VALUES('next')");

        assertThat(jdbc.queryForList("SELECT name FROM t", String.class)).containsExactly("next");
    }

    @Test
    void aLongResultIsReadWhileItComes() throws SQLException {
        try (Connection connection = node.dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            statement.setFetchSize(10);
            long sum = 0;
            try (var rows = statement.executeQuery(MANY)) {
                while (rows.next()) {
                    sum += rows.getLong(1);
                }
            }
            assertThat(sum).isEqualTo(200_000L * 200_001 / 2);
        }
    }

    /** A leftover thread would keep the old classes alive when an application is redeployed in the same process. */
    @Test
    void aStoppedNodeLeavesNoThread() {
        node.stop();

        await().until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().startsWith("n0-")));
    }

    @Test
    void whoStopsReadingKeepsNobodyFromGoingOn() throws SQLException {
        for (int i = 0; i < 40; i++) { // more than a node has readers
            try (Connection connection = node.dataSource().getConnection();
                    Statement statement = connection.createStatement()) {
                statement.setFetchSize(10);
                assertThat(statement.executeQuery(MANY).next()).isTrue();
            }
        }
        assertThat(jdbc.queryForObject("SELECT count(*) FROM t", Long.class)).isZero();
    }

    @Test
    void aStatementEndsWhenItIsCancelledAndWhenItsTimeIsOver() throws SQLException {
        try (Connection connection = node.dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            Timer timer = new Timer(true);
            timer.schedule(
                    new TimerTask() {
                        @Override
                        public void run() {
                            try {
                                statement.cancel();
                            } catch (SQLException e) {
                                throw new IllegalStateException(e);
                            }
                        }
                    },
                    300);
            assertThatThrownBy(() -> statement.executeQuery(ENDLESS)).isInstanceOf(SQLTimeoutException.class);
            statement.setQueryTimeout(1);
            assertThatThrownBy(() -> statement.executeQuery(ENDLESS)).isInstanceOf(SQLTimeoutException.class);
            assertThat(statement.executeQuery("SELECT 1").next()).isTrue();
        }
    }

    @Test
    void manyThreadsWriteAtOnce() throws Exception {
        List<CompletableFuture<Void>> writers = IntStream.range(0, 20)
                .mapToObj(writer -> CompletableFuture.runAsync(
                        () -> {
                            for (int i = 0; i < 20; i++) {
                                jdbc.update("INSERT INTO t(name) VALUES(?)", writer + " " + i);
                            }
                        },
                        task -> new Thread(task).start()))
                .toList();
        for (CompletableFuture<Void> writer : writers) {
            writer.get(30, TimeUnit.SECONDS);
        }
        assertThat(jdbc.queryForObject("SELECT count(*) FROM t", Long.class)).isEqualTo(400);
    }

    @Test
    void afterAStopItsFolderIsFreeAndItStartsAgain() {
        jdbc.update("INSERT INTO t(name) VALUES('kept')");
        node.stop();

        assertThatThrownBy(() -> node.dataSource().getConnection())
                .isInstanceOf(SQLTransientConnectionException.class)
                .hasMessageContaining("is not running");
        EmbeddedNode other = new EmbeddedNode(LightraftProperties.in(directory), failure -> {});
        other.start();
        other.stop();
        node.start();

        assertThat(jdbc.queryForList("SELECT name FROM t", String.class)).containsExactly("kept");
    }
}
