package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests what the driver retries and what it reports when a node dies in the middle of its answer. */
@ParameterizedClass
@EnumSource(FakeNode.Protocol.class)
class LostAnswerTests {

    @Parameter
    private FakeNode.Protocol protocol;

    private FakeNode node;
    private Connection connection;
    private Statement statement;

    @BeforeEach
    void connect() throws Exception {
        new Driver(); // loading the class registers the driver
        node = new FakeNode(protocol);
        connect("");
    }

    @Test
    void aNodeThatLacksAFeatureIsRefused() {
        node.features = "heartbeat,concurrent";

        assertThatThrownBy(() -> connect("")).hasMessageContaining("too old for this driver");
    }

    private void connect(String properties) throws SQLException {
        // With declared types the driver first looks up the table, and that answer would be the one that is lost.
        connection = DriverManager.getConnection(node.url() + "?types=sqlite" + properties);
        statement = connection.createStatement();
    }

    @AfterEach
    void stop() throws Exception {
        connection.close();
        node.close();
    }

    private static void hasState(Throwable e, String state) {
        assertThat(((SQLException) e).getSQLState()).as("%s", e).isEqualTo(state);
    }

    @Test
    void aReadIsSentAgainIfNothingOfItHasCome() throws Exception {
        node.cutsAtOnce = true;
        node.halfAnswers.set(1);
        statement.execute("SELECT 1");
        assertThat(node.requests).hasSize(2);
    }

    @Test
    void aReadWhoseRowsHaveBegunToComeIsNot() {
        node.halfAnswers.set(1);
        assertThatThrownBy(() -> statement.execute("SELECT 1"))
                .satisfies(e -> hasState(e, "08001"))
                .hasMessageContaining("Run the query again");
        assertThat(node.requests).hasSize(1);
    }

    @Test
    void aWriteIsNotAndItsOutcomeIsUnknown() {
        node.halfAnswers.set(1);
        assertThatThrownBy(() -> statement.execute("INSERT INTO t VALUES(1)")).satisfies(e -> hasState(e, "08007"));
        assertThat(node.requests).hasSize(1);
    }

    @Test
    void aWriteWithAKeyIs() throws Exception {
        connection.close();
        connect("&once=true");
        node.halfAnswers.set(2);
        assertThat(statement.executeUpdate("INSERT INTO t VALUES(1)")).isOne();
        assertThat(node.requests).hasSize(3);
    }

    private void loseAnswerToBatch(String... thenErrors) throws SQLException {
        connection.close();
        connect("&once=true");
        node.halfAnswers.set(1);
        node.errors.addAll(List.of(thenErrors));
        statement.addBatch("INSERT INTO t VALUES(1)");
    }

    @Test
    void aKeyedBatchIsResentUntilItsResultIsKnown() throws Exception {
        loseAnswerToBatch("SQLITE_BUSY", "NO_LEADER");

        assertThat(statement.executeBatch()).containsExactly(1);
        assertThat(node.requests).hasSize(4);
    }

    @Test
    void aFailedResendDoesNotClaimThatNothingWasDone() throws Exception {
        loseAnswerToBatch("SQLITE_INTERRUPT");

        assertThatThrownBy(statement::executeBatch).satisfies(e -> hasState(e, "08007"));
    }

    @Test
    void theBeginningOfATransactionIs() throws Exception {
        node.cutsAtOnce = true;
        connection.setAutoCommit(false);
        node.halfAnswers.set(1);
        statement.execute("INSERT INTO t VALUES(1)");
        assertThat(node.requests).hasSize(2).allMatch(request -> request.contains("BEGIN IMMEDIATE"));
    }

    @Test
    void aTransactionThatHasBegunIsLostAndRefusesAllElse() throws Exception {
        connection.setAutoCommit(false);
        statement.execute("INSERT INTO t VALUES(1)");
        node.halfAnswers.set(1);
        assertThatThrownBy(() -> statement.execute("INSERT INTO t VALUES(2)")).satisfies(e -> hasState(e, "40001"));
        assertThatThrownBy(() -> statement.execute("INSERT INTO t VALUES(3)")).satisfies(e -> hasState(e, "40001"));
        assertThatThrownBy(connection::commit).satisfies(e -> hasState(e, "40001"));
        assertThat(node.requests).hasSize(2);
        connection.rollback();
        statement.execute("INSERT INTO t VALUES(4)");
        assertThat(node.requests.get(2)).contains("BEGIN", "VALUES(4)");
    }

    @Tag("thorough")
    @Test
    @Timeout(30)
    void theDeadlineHoldsWhileARequestIsSentToo() throws Exception {
        node.deaf = true;
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES(?)")) {
            insert.setBytes(1, new byte[30_000_000]);
            insert.setQueryTimeout(1);
            assertThatThrownBy(insert::executeUpdate).isInstanceOf(SQLTimeoutException.class);
        }
    }

    @Test
    void aCommitIsAskedForAgainOnANewStream() throws Exception {
        connection.setAutoCommit(false);
        statement.execute("INSERT INTO t VALUES(1)");
        node.halfAnswers.set(1);
        connection.commit();
        assertThat(node.requests).hasSize(3);
        assertThat(node.requests.subList(1, 3)).allMatch(request -> request.contains("COMMIT"));
        assertThat(node.onNewStream).containsExactly(true, false, true);
    }

    @Test
    void soIsOneWhoseOutcomeTheNodeDoesNotKnow() throws Exception {
        connection.setAutoCommit(false);
        statement.execute("INSERT INTO t VALUES(1)");
        node.failingStep = 0;
        node.errors.add("OUTCOME_UNKNOWN");
        connection.commit();
        assertThat(node.requests).hasSize(3);
    }

    @Test
    void unlessAHungDiskHasStoppedTheCluster() throws Exception {
        connection.setAutoCommit(false);
        statement.execute("INSERT INTO t VALUES(1)");
        node.failingStep = 0;
        node.errors.add("OUTCOME_UNKNOWN");
        node.diskHangs = true;
        assertThatThrownBy(connection::commit)
                .satisfies(e -> hasState(e, "08007"))
                .hasNoCause(); // the node's own answer, not a later failure to connect
        assertThat(node.requests).hasSize(2);
    }
}
