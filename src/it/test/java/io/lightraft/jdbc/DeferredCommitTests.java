package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The COMMIT of a transaction that only read travels with the next request. A program can't tell. */
@ParameterizedClass
@ValueSource(strings = {"auto", "http"})
class DeferredCommitTests {

    @Parameter
    private String protocol;

    private static OneNode node;
    private Connection connection;
    private Connection other;

    @BeforeAll
    static void start() throws IOException {
        node = OneNode.shared();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void connect() throws SQLException {
        other = node.connect();
        execute(other, "DROP TABLE IF EXISTS t");
        execute(other, "CREATE TABLE t(id INTEGER PRIMARY KEY)");
        connection = node.connect("?begin=concurrent&protocol=" + protocol);
        connection.setAutoCommit(false);
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
        other.close();
    }

    private static void execute(Connection on, String sql) throws SQLException {
        try (Statement statement = on.createStatement()) {
            statement.execute(sql);
        }
    }

    private static long number(Connection on, String sql) throws SQLException {
        try (Statement statement = on.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            rows.next();
            return rows.getLong(1);
        }
    }

    private void readAndCommit() throws SQLException {
        number(connection, "SELECT count(*) FROM t");
        connection.commit();
    }

    private static boolean hasOpenTransaction() throws IOException {
        URI metrics = URI.create(node.url.replace("jdbc:lightraft", "http") + "actuator/prometheus");
        try (InputStream in = metrics.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.matches("lightraft_sql_transactions[{ ].*"))
                    .findFirst()
                    .map(line -> !line.endsWith(" 0.0"))
                    .orElseThrow();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theNextTransactionHasANewSnapshot(boolean readOnly) throws SQLException {
        connection.setReadOnly(readOnly);
        for (int rows = 0; rows < 20; rows++) {
            assertThat(number(connection, "SELECT count(*) FROM t")).isEqualTo(rows);
            execute(other, "INSERT INTO t DEFAULT VALUES");
            connection.commit();
        }
    }

    @Test
    void aWriteInAutoCommitModeRightAfterwardsIsCommitted() throws SQLException {
        for (int rows = 1; rows < 20; rows++) {
            connection.setAutoCommit(false);
            readAndCommit();
            connection.setAutoCommit(true);
            execute(connection, "INSERT INTO t DEFAULT VALUES");

            assertThat(number(other, "SELECT count(*) FROM t")).isEqualTo(rows);
        }
    }

    @Test
    void aTransactionThatWroteAfterReadingIsReallyCommitted() throws SQLException {
        number(connection, "SELECT count(*) FROM t");
        execute(connection, "INSERT INTO t VALUES(7)");
        readAndCommit();

        assertThat(number(other, "SELECT id FROM t")).isEqualTo(7);
    }

    @Test
    void theNodeLearnsOfItWithoutAnotherStatementAndTheSessionContinues() throws Exception {
        execute(connection, "INSERT INTO t VALUES(7)");
        connection.commit();
        number(connection, "SELECT count(*) FROM t");
        assertThat(hasOpenTransaction()).isTrue();

        connection.commit();

        await().until(() -> !hasOpenTransaction());
        assertThat(number(connection, "SELECT last_insert_rowid()")).isEqualTo(7);
    }

    @Test
    void closingTheConnectionEndsItAtOnce() throws Exception {
        readAndCommit();
        connection.close();

        assertThat(hasOpenTransaction()).isFalse();
    }

    @Test
    void aSecondCommitInSqlFindsNoTransaction() throws SQLException {
        readAndCommit();

        assertThatThrownBy(() -> execute(connection, "COMMIT")).hasMessageContaining("no transaction is active");
    }
}
