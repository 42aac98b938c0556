package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Deadline;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.client.ClientTransaction;
import io.lightraft.sql.transaction.client.TransactionEnvironment;
import io.lightraft.sql.transaction.protocol.TransactionFates;
import io.lightraft.sql.transaction.protocol.TransactionReply;
import io.lightraft.sql.transaction.protocol.TransactionReply.Status;
import io.lightraft.sql.transaction.protocol.TransactionRequest;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Locking;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Purpose;
import io.lightraft.sql.transaction.protocol.TransactionTime;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** A request may be what brings its leader down, so it must not go from leader to leader until none is left. */
class SilentLeadersTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final List<NodeId> asked = new ArrayList<>();

    @Test
    void aRequestSurvivesOneFailover() {
        assertThat(sendWhileLeadersDie(1).status()).isEqualTo(Status.OPEN);
        assertThat(asked).hasSize(2);
    }

    @Test
    void aRequestThatLostTwoLeadersFailsForGood() {
        TransactionReply reply = sendWhileLeadersDie(5);

        assertThat(asked).hasSize(2);
        assertThat(reply.status()).isEqualTo(Status.ENDED);
        assertThat(reply.results())
                .singleElement()
                .isInstanceOfSatisfying(
                        StatementResult.Failed.class,
                        failed -> assertThat(failed.code()).isEqualTo(SqlErrors.TIMED_OUT));
    }

    private TransactionReply sendWhileLeadersDie(int deaths) {
        Command.Write write = new Command.Write(List.of(Statement.of("DELETE FROM t")), Command.Mode.EACH);
        return new ClientTransaction(new DyingLeaders(deaths), SessionValues.NONE, () -> "")
                .runAlone(write, Purpose.HEAVY_WRITE, Locking.WAIT, Deadline.in(TIMEOUT), TIMEOUT);
    }

    /** Each of the first leaders dies of the request, and the next node takes over. */
    private final class DyingLeaders implements TransactionEnvironment {
        private final int deaths;

        DyingLeaders(int deaths) {
            this.deaths = deaths;
        }

        @Override
        public NodeId leader() {
            return NodeId.of(asked.size());
        }

        @Override
        public TransactionReply ask(
                NodeId host, TransactionRequest request, Duration timeout, Supplier<TransactionReply> otherwise)
                throws IOException {
            if (request.kind() == TransactionRequest.Kind.RUN) {
                asked.add(host);
            }
            if (host.index() < deaths) {
                throw new IOException("connection reset");
            }
            return TransactionReply.of(Status.OPEN, "");
        }

        @Override
        public void send(NodeId host, TransactionRequest request) {}

        @Override
        public TransactionTime time() {
            return TransactionTime.SYSTEM;
        }

        @Override
        public boolean leadsStill(NodeId host, long term) {
            return false;
        }

        @Override
        public TransactionFates fates() {
            throw new AssertionError("nothing is committed");
        }

        @Override
        public void waitUntilApplied(long index, Duration timeout) {
            throw new AssertionError("nothing is committed");
        }

        @Override
        public boolean catchUp(Duration timeout) {
            throw new AssertionError("nothing is committed");
        }
    }
}
