package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.state.StateMachine.AppliedPosition;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.table.IdempotencyStore;
import io.lightraft.sql.transaction.TransactionClient;
import io.lightraft.sql.transaction.client.ClientTransaction;
import io.lightraft.sql.transaction.protocol.TransactionFates.CommitFate;
import io.lightraft.sql.transaction.protocol.TransactionReply;
import io.lightraft.sql.transaction.protocol.TransactionReply.Status;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client that has lost its session uses the key of its COMMIT to find out whether it committed. */
class CommitKeyTests {

    private static final Duration LONG = Duration.ofSeconds(30);
    private static final IdempotencyKey KEY = IdempotencyKey.ofCommit("jdbc:1");

    @TempDir
    Path directory;

    private SingleNode node;
    private TransactionClient client;

    @BeforeEach
    void open() {
        node = new SingleNode(directory, 2);
        client = new TransactionClient(
                NodeId.of(0),
                node,
                node.transactions,
                (peer, json, timeout) -> new byte[0],
                Runnable::run,
                new LocalTransactionFates(NodeId.of(0), node.readers));
        node.commitElsewhere("CREATE TABLE t(a)");
        node.catchUp();
    }

    @AfterEach
    void close() {
        node.close();
    }

    private ClientTransaction begun() {
        ClientTransaction transaction = client.open(SessionValues.NONE, () -> "");
        transaction.run(List.of(Statement.of("INSERT INTO t VALUES(1)")), true, Deadline.in(LONG), LONG);
        return transaction;
    }

    private TransactionReply ask() {
        return client.settle(KEY, Deadline.in(LONG));
    }

    private String rows() {
        Command count = new Command.Write(List.of(Statement.of("SELECT count(*) FROM t")), Command.Mode.EACH);
        StatementResult result =
                node.propose(CommandCodec.encode(count), LONG).join().get(0);
        return ((StatementResult.Rows) result).rows().toString();
    }

    @Test
    void aCommitThatIsThereIsToldHoweverOftenItIsAskedFor() {
        assertThat(begun().commit(KEY, Deadline.in(LONG), LONG).status()).isEqualTo(Status.COMMITTED);
        assertThat(ask().status()).isEqualTo(Status.COMMITTED);
        assertThat(ask().status()).isEqualTo(Status.COMMITTED);
        assertThat(rows()).isEqualTo("[[1]]");
    }

    @Test
    void aCommitThatComesAfterItsClientHasAskedForItIsNotDone() {
        ClientTransaction late = begun();
        assertThat(ask().status()).isEqualTo(Status.GONE);
        assertThat(late.commit(KEY, Deadline.in(LONG), LONG).status()).isEqualTo(Status.GONE);
        assertThat(ask().status()).isEqualTo(Status.GONE);
        assertThat(rows()).isEqualTo("[[0]]");
    }

    @Test
    void theStateOfANodeThatIsNoMemberProvesNoCommit() {
        node.machine.bootstrap(new AppliedPosition(node.machine.appliedIndex(), 1, ConfState.ofVoters(List.of(1L))));
        begun().commit(KEY, Deadline.in(LONG), LONG);

        assertThat(new LocalTransactionFates(NodeId.of(0), node.readers).of(KEY, 1, 0))
                .isInstanceOf(CommitFate.Applied.class);
        assertThat(new LocalTransactionFates(NodeId.of(1), node.readers).of(KEY, 1, 0))
                .isInstanceOf(CommitFate.Undecided.class);
    }

    @Test
    void whereOthersHavePushedItOutItIsUnknown() throws SQLException {
        begun().commit(KEY, Deadline.in(LONG), LONG);
        begun().commit(IdempotencyKey.ofCommit("jdbc:2"), Deadline.in(LONG), LONG);
        try (WriteConnection writer = new WriteConnection(node.machine.file(), ClusterLimits.DEFAULT)) {
            writer.execute("DELETE FROM _lightraft_recent_keys WHERE key = 'jdbc:1'");
        }
        assertThat(ask().status()).isEqualTo(Status.UNKNOWN);
    }

    /**
     * When there are many keys, those past their lifetime are dropped. So the oldest remaining key is a little younger
     * than that lifetime.
     */
    @Test
    void oneThatNeverCameIsKnownNotToHaveOnABusyClusterToo() throws SQLException {
        begun().commit(IdempotencyKey.ofCommit("jdbc:2"), Deadline.in(LONG), LONG);
        try (WriteConnection writer = new WriteConnection(node.machine.file(), ClusterLimits.DEFAULT)) {
            writer.execute("UPDATE _lightraft_recent_keys SET number = 20000, clock_millis = clock_millis - "
                    + (IdempotencyStore.SHORT_LIFETIME_MILLIS - 1_000));
        }
        assertThat(ask().status()).isEqualTo(Status.GONE);
    }

    @Test
    void withoutAMajorityItIsUnknown() {
        node.quorum = false;
        assertThat(ask().status()).isEqualTo(Status.UNKNOWN);
    }

    @Test
    void aKeyThatIsNoneIsRefused() {
        assertThatThrownBy(() -> IdempotencyKey.ofCommit(" ")).hasMessageContaining("the idempotency key is empty");
    }

    private void write(IdempotencyKey key) {
        node.propose(
                CommandCodec.encode(new Command.Write(
                        List.of(Statement.of("INSERT INTO t VALUES(1)")), Command.Mode.EACH, SessionValues.NONE, key)),
                LONG);
    }

    @Test
    void theKeysOfDriversPushOutNobodysAndAreFewAgainAfterARush() throws SQLException {
        List<Statement> any = List.of();
        write(IdempotencyKey.of("order-17", any, false));
        try (WriteConnection writer = new WriteConnection(node.machine.file(), ClusterLimits.DEFAULT)) {
            writer.execute(
                    "INSERT INTO _lightraft_recent_keys WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n"
                            + " WHERE i < 70000) SELECT 'jdbc:' || i, i, '', 1, x'', NULL FROM n");
            write(IdempotencyKey.of("jdbc:a", any, false));
            write(IdempotencyKey.of("order-17", any, false));
            write(IdempotencyKey.of("jdbc:a", any, false));
            assertThat(rows()).isEqualTo("[[2]]");
            assertThat(writer.number("SELECT min(number) FROM _lightraft_recent_keys"))
                    .as("two that are old go when one comes")
                    .isEqualTo(3);
        }
    }
}
