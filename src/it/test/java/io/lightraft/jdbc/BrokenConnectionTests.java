package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what happens when a node has executed a request and the connection breaks before the answer arrives. */
@ParameterizedClass
@EnumSource(
        value = LossyProxy.Upgrade.class,
        names = {"PASSES", "STRIPS"})
@Tag("thorough")
class BrokenConnectionTests {

    private interface Request {
        void send(Connection connection, Statement statement) throws SQLException;
    }

    /** Every kind of call that a program can make in a transaction, keyed by a text that occurs in its request. */
    private static final Map<String, Request> REQUESTS = Map.of(
            "VALUES(3)", (connection, statement) -> statement.execute("INSERT INTO t VALUES(3)"),
            "VALUES(4)",
                    (connection, statement) -> {
                        statement.addBatch("INSERT INTO t VALUES(4)");
                        statement.executeBatch();
                    },
            "VALUES(5)", (connection, statement) -> statement.execute("INSERT INTO t VALUES(5); SELECT 1"),
            "max(x)", (connection, statement) -> statement.executeQuery("SELECT max(x) FROM t"),
            "SAVEPOINT", (connection, statement) -> statement.execute("SAVEPOINT s"),
            "min(x)",
                    (connection, statement) ->
                            connection.prepareStatement("SELECT min(x) FROM t").getMetaData(),
            "sqlite_schema", (connection, statement) -> connection.getMetaData().getTables(null, null, "%", null));

    private static OneNode node;
    /** Decides whether the driver speaks frames or HTTP. */
    @Parameter
    private LossyProxy.Upgrade upgrade;

    private LossyProxy proxy;
    private Connection direct;
    private Connection connection;
    private Statement statement;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        // A transaction that its client has lost holds the write lock until it counts as idle.
        node = new OneNode(directory, "", "[limits]\ntransactionIdleContendedMs = 200");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void connect() throws Exception {
        direct = node.connect();
        direct.createStatement().execute("DROP TABLE IF EXISTS t; CREATE TABLE t(x)");
        proxy = new LossyProxy(node.url);
        proxy.upgrade = upgrade;
        connect("");
    }

    private void connect(String properties) throws SQLException {
        Properties withoutLookups = new Properties(); // which would take the fault that is meant for a statement
        withoutLookups.setProperty("types", "sqlite");
        connection = DriverManager.getConnection(proxy.url() + properties, withoutLookups);
        statement = connection.createStatement();
    }

    private void reconnect(LossyProxy.Upgrade how) throws SQLException {
        connection.close();
        proxy.upgrade = how;
        connect("");
    }

    @AfterEach
    void disconnect() throws Exception {
        connection.close();
        direct.close();
        proxy.close();
    }

    private long rows() throws SQLException {
        try (ResultSet count = direct.createStatement().executeQuery("SELECT count(*) FROM t")) {
            count.next();
            return count.getLong(1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingRunsOutsideOfATransactionThatIsLost(boolean begunBySql) throws Exception {
        for (Map.Entry<String, Request> request : REQUESTS.entrySet()) {
            connection.setAutoCommit(begunBySql);
            if (begunBySql) {
                statement.execute("BEGIN");
            }
            statement.execute("INSERT INTO t VALUES(1)");
            proxy.loses = request.getKey();
            assertThatCode(() -> request.getValue().send(connection, statement))
                    .satisfiesAnyOf(
                            e -> assertThat(e).as("only what tells a name").isNull(),
                            e -> assertThat(e).isInstanceOf(SQLException.class));
            assertThat(proxy.loses).as(request.getKey()).isEqualTo(LossyProxy.NOTHING);

            for (Request next : REQUESTS.values()) {
                assertThatThrownBy(() -> next.send(connection, statement))
                        .as("behind %s", request.getKey())
                        .isInstanceOfAny(SQLTransactionRollbackException.class, java.sql.BatchUpdateException.class);
            }
            if (begunBySql) {
                statement.execute("ROLLBACK");
            } else {
                connection.rollback();
            }
            assertThat(rows()).as(request.getKey()).isZero();
        }
    }

    @Test
    void aTransactionIsLostWithTheAnswerAboutTheOriginOfAColumn() throws Exception {
        connection.setAutoCommit(false);
        statement.execute("INSERT INTO t VALUES(1)");
        ResultSet result = statement.executeQuery("SELECT x FROM t");
        proxy.loses = "SELECT x FROM t";

        assertThat(result.getMetaData().getTableName(1)).isEmpty();

        assertThatThrownBy(() -> statement.execute("INSERT INTO t VALUES(2)"))
                .isInstanceOf(SQLTransactionRollbackException.class);
        connection.rollback();
        assertThat(rows()).isZero();
    }

    @Test
    void overFramesATransactionEndsWithItsSocketAndNothingRunsOutsideOfIt() throws Exception {
        reconnect(LossyProxy.Upgrade.PASSES);
        connection.setAutoCommit(false);
        statement.execute("INSERT INTO t VALUES(1)");
        proxy.loses = "P\0\0\0\0"; // the question whether the node is ready

        assertThat(connection.isValid(5)).isFalse();

        assertThatThrownBy(() -> statement.execute("INSERT INTO t VALUES(2)"))
                .isInstanceOf(SQLTransactionRollbackException.class);
        assertThatThrownBy(connection::commit).isInstanceOf(SQLTransactionRollbackException.class);
        assertThat(rows()).isZero();
    }

    @Test
    void overHttpATransactionOutlivesTheQuestionWhetherItsNodeIsReady() throws Exception {
        reconnect(LossyProxy.Upgrade.STRIPS);
        connection.setAutoCommit(false);
        statement.execute("INSERT INTO t VALUES(1)");
        proxy.loses = "GET /readyz";
        assertThat(connection.isValid(5)).isFalse();
        statement.execute("INSERT INTO t VALUES(2)");
        connection.commit();
        assertThat(rows()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", LossyProxy.BAD_GATEWAY, LossyProxy.GATEWAY_TIMEOUT})
    void aCommitIsAskedForAgainAndTheSettingsStay(String instead) throws Exception {
        connection.close();
        connect("?foreign_keys=off");
        connection.setAutoCommit(false);
        statement.execute("INSERT INTO t VALUES(1)");
        proxy.instead = instead;
        proxy.loses = "COMMIT";
        connection.commit();
        assertThat(rows()).isOne();
        ResultSet on = statement.executeQuery("PRAGMA foreign_keys");
        assertThat(on.next() && on.getInt(1) == 0).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", LossyProxy.BAD_GATEWAY, LossyProxy.GATEWAY_TIMEOUT})
    void aWriteIsDoneOnceAndItsOutcomeUnknown(String instead) throws Exception {
        proxy.instead = instead;
        proxy.loses = "INSERT";
        assertThatThrownBy(
                        () -> statement.executeUpdate("INSERT INTO t VALUES(1), (2)", Statement.RETURN_GENERATED_KEYS))
                .satisfies(e -> assertThat(((SQLException) e).getSQLState()).isEqualTo("08007"));
        assertThat(rows()).isEqualTo(2);
    }

    /** The last attempt sent nothing, but the first one did. */
    @Test
    void aWriteWithAKeyIsUnknownWhenNobodyIsLeftToAsk() throws Exception {
        connection.close();
        connect("?once=true");
        proxy.dies = true;
        proxy.loses = "INSERT";
        statement.setQueryTimeout(2);
        assertThatThrownBy(() -> statement.executeUpdate("INSERT INTO t VALUES(1)"))
                .satisfies(e -> assertThat(((SQLException) e).getSQLState()).isEqualTo("08007"));
        assertThat(rows()).isOne();
    }
}
