package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.jdbc.OneNode;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How JDBC's own methods meet PostgreSQL's rules for transactions. */
class PostgresTransactionsTests {
    private static final String OPTION = "?compatibility=postgresql-15";

    private OneNode node;
    private Connection connection;

    interface Failure {
        void cause(Connection connection) throws SQLException;
    }

    @BeforeEach
    void connect() throws SQLException {
        node = OneNode.shared();
        connection = node.connect(OPTION);
        run(connection, "CREATE TABLE t(n int CHECK (n >= 0), due date); INSERT INTO t(n) VALUES (1), (1)");
        connection.setAutoCommit(false);
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
        node.close();
    }

    private static void run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static long sum(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT sum(n) FROM t")) {
            assertThat(row.next()).isTrue();
            return row.getLong(1);
        }
    }

    private static void assertFails(String state, ThrowingCallable work) {
        assertThatThrownBy(work)
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(state));
    }

    static List<Named<Failure>> failures() {
        return List.of(
                Named.of("a constraint", own -> run(own, "UPDATE t SET n = -1")),
                Named.of("a refusal of the driver", own -> run(own, "CALL p()")),
                Named.of("a parameter", own -> {
                    try (PreparedStatement update = own.prepareStatement("UPDATE t SET due = ?")) {
                        update.setString(1, "no date");
                        update.execute();
                    }
                }),
                Named.of("a batch", own -> {
                    try (Statement batch = own.createStatement()) {
                        batch.addBatch("UPDATE t SET n = 7");
                        batch.addBatch("UPDATE t SET n = -1");
                        batch.executeBatch();
                    }
                }),
                Named.of("a late row", own -> {
                    try (Statement query = own.createStatement()) {
                        query.setFetchSize(1);
                        ResultSet rows = query.executeQuery("SELECT 1 / (3 - i) FROM generate_series(1, 3) AS i");
                        while (rows.next()) {
                            assertThat(rows.getInt(1)).isNotNegative();
                        }
                    }
                }));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void afterAFailureNothingRunsAndNothingIsCommitted(Failure failure) throws SQLException {
        run(connection, "UPDATE t SET n = 5");
        assertThatThrownBy(() -> failure.cause(connection)).isInstanceOf(SQLException.class);

        assertFails("25P02", () -> sum(connection));
        assertFails("25P02", connection::setSavepoint);
        assertFails("25P02", connection::commit);

        assertThat(sum(connection)).isEqualTo(2);
    }

    @ParameterizedTest
    @MethodSource("failures")
    void aCommitThatWouldLoseAWriteFails(Failure failure) throws SQLException {
        run(connection, "UPDATE t SET n = 5");
        assertThatThrownBy(() -> failure.cause(connection)).isInstanceOf(SQLException.class);

        assertFails("25P02", connection::commit);
    }

    @Test
    void aCommitIsQuietOnlyIfTheFailedStatementWasAllThatCouldWrite() throws SQLException {
        sum(connection);
        assertFails("23514", () -> run(connection, "UPDATE t SET n = -1"));
        connection.commit();
        assertFails("42S02", () -> run(connection, "DROP TABLE missing"));
        connection.commit();

        assertFails("23514", () -> run(connection, "UPDATE t SET n = -1"));
        assertFails("25P02", () -> run(connection, "UPDATE t SET n = 5"));
        assertFails("25P02", connection::commit);

        try (Statement batch = connection.createStatement()) {
            batch.addBatch("UPDATE t SET n = 7");
            batch.addBatch("UPDATE t SET n = -1");
            assertFails("23514", batch::executeBatch);
        }
        assertFails("25P02", connection::commit);

        run(connection, "CREATE TABLE other(n int)");
        assertFails("23514", () -> run(connection, "UPDATE t SET n = -1"));
        assertFails("25P02", connection::commit);
        assertThat(sum(connection)).isEqualTo(2);
    }

    @ParameterizedTest
    @MethodSource("failures")
    void aSavepointKeepsTheWorkBeforeIt(Failure failure) throws SQLException {
        run(connection, "UPDATE t SET n = 5");
        Savepoint savepoint = connection.setSavepoint();
        assertThatThrownBy(() -> failure.cause(connection)).isInstanceOf(SQLException.class);

        assertFails("25P02", () -> connection.releaseSavepoint(savepoint));
        connection.rollback(savepoint);
        connection.commit();

        assertThat(sum(connection)).isEqualTo(10);
    }

    @Test
    void turningAutoCommitOnCommitsNoFailedTransaction() throws SQLException {
        assertFails("23514", () -> run(connection, "UPDATE t SET n = 5; UPDATE t SET n = -1"));

        assertFails("25P02", () -> connection.setAutoCommit(true));

        assertThat(sum(connection)).isEqualTo(2);
    }

    @Test
    void aFailedCommitAbortsNoLaterTransaction() throws SQLException {
        run(connection, "CREATE TABLE node(id int PRIMARY KEY, up int REFERENCES node DEFERRABLE INITIALLY DEFERRED)");
        connection.commit();

        assertFails("23503", () -> run(connection, "INSERT INTO node VALUES (1, 2); COMMIT"));

        assertThat(sum(connection)).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL SERIALIZABLE",
                "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE",
                "BEGIN ISOLATION LEVEL REPEATABLE READ"
            })
    void aLevelThatSqlChoosesStopsAWriteSkew(String choice) throws SQLException {
        try (Connection other = node.connect(OPTION)) {
            other.setAutoCommit(false);
            for (Connection each : List.of(connection, other)) {
                run(each, choice);
                assertThat(sum(each)).isEqualTo(2);
            }
            run(connection, "UPDATE t SET n = 0 WHERE rowid = 1");
            connection.commit();

            assertFails("40001", () -> run(other, "UPDATE t SET n = 0 WHERE rowid = 2; COMMIT"));
            assertThat(connection.getTransactionIsolation())
                    .isEqualTo(
                            choice.contains("SESSION")
                                    ? Connection.TRANSACTION_SERIALIZABLE
                                    : Connection.TRANSACTION_READ_COMMITTED);
        }
    }

    @Test
    void aReadOnlySessionOutlastsJdbcsFlag() throws SQLException {
        run(connection, "SET SESSION CHARACTERISTICS AS TRANSACTION READ ONLY");
        connection.commit();
        connection.setReadOnly(false);

        assertFails("25006", () -> run(connection, "DELETE FROM t"));
        connection.rollback();
        run(connection, "SET TRANSACTION READ WRITE; UPDATE t SET n = 3; COMMIT");

        assertThat(sum(connection)).isEqualTo(6);
    }

    @Test
    void noStatementOfABatchsEntryIsLeftOut() throws SQLException {
        try (Statement batch = connection.createStatement()) {
            batch.addBatch("COMMIT; DELETE FROM t");

            assertThatThrownBy(batch::executeBatch).hasMessageContaining("several statements");
        }
    }

    @Test
    void aLevelMustBeChosenFirst() throws SQLException {
        sum(connection);

        assertFails("25001", () -> run(connection, "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE"));
    }
}
