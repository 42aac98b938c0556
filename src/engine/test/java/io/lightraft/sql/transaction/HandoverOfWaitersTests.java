package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Deadline;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.client.ClientTransaction;
import io.lightraft.sql.transaction.client.TransactionEnvironment;
import io.lightraft.sql.transaction.protocol.TransactionFates;
import io.lightraft.sql.transaction.protocol.TransactionReply;
import io.lightraft.sql.transaction.protocol.TransactionReply.Status;
import io.lightraft.sql.transaction.protocol.TransactionRequest;
import io.lightraft.sql.transaction.protocol.TransactionRequest.RowLocking;
import io.lightraft.sql.transaction.protocol.TransactionTime;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A first statement that has only waited for a lock, however long, goes to the next leader. */
class HandoverOfWaitersTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String UPDATE = "UPDATE t SET a = a + 1";
    private static final NodeId FIRST = NodeId.of(0);

    /** How the session's node learns of the handover. */
    enum Notice {
        /** It sees the new leader while the statement still waits. */
        BEFORE_THE_END,
        /** It sees the new leader while the old one's reply is on its way. */
        BEFORE_THE_REPLY,
        BY_THE_REPLY
    }

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "BEGIN ISOLATION LEVEL READ COMMITTED, BEFORE_THE_END",
        "BEGIN ISOLATION LEVEL READ COMMITTED, BEFORE_THE_REPLY",
        "BEGIN ISOLATION LEVEL READ COMMITTED, BY_THE_REPLY",
        "BEGIN IMMEDIATE, BEFORE_THE_END",
        "BEGIN IMMEDIATE, BEFORE_THE_REPLY",
        "BEGIN IMMEDIATE, BY_THE_REPLY"
    })
    void theSuccessorRunsIt(String beginOfHolder, Notice notice) {
        try (ScriptedLeader first = leader("first");
                ScriptedLeader successor = leader("successor")) {
            first.time.stop();
            first.client(beginOfHolder, UPDATE);

            assertThatSuccessorRunsIt(new Handover(first, successor, notice, first::start));
        }
    }

    @ParameterizedTest
    @EnumSource(Notice.class)
    void theSuccessorRunsItIfItNeverGotItsTurnToWrite(Notice notice) {
        try (ScriptedLeader first = leader("first");
                ScriptedLeader successor = leader("successor")) {
            first.time.stop();
            assertThat(first.machine.writeGate().enter(TIMEOUT)).isTrue();
            try {
                assertThatSuccessorRunsIt(new Handover(first, successor, notice, request -> {
                    CompletableFuture<String> answer = CompletableFuture.supplyAsync(request);
                    first.awaitUntil(() -> !first.time.waitingThreads().isEmpty());
                    return answer;
                }));
            } finally {
                first.machine.writeGate().leave();
            }
        }
    }

    private static void assertThatSuccessorRunsIt(Handover handover) {
        ClientTransaction waiter = new ClientTransaction(handover, SessionValues.NONE, () -> "");
        waiter.lockRows(RowLocking.ON);
        Deadline deadline = new Deadline(handover.time().nanoTime() + TIMEOUT.toNanos());

        TransactionReply reply = waiter.run(List.of(Statement.of(UPDATE)), true, deadline, TIMEOUT);

        assertThat(reply.status()).isEqualTo(Status.OPEN);
        assertThat(reply.results()).singleElement().isInstanceOf(StatementResult.Changed.class);
        assertThat(handover.successor.server.openTransactions()).isOne();
    }

    private ScriptedLeader leader(String name) {
        ScriptedLeader leader = new ScriptedLeader(directory.resolve(name));
        leader.create("CREATE TABLE t(a)", "INSERT INTO t VALUES(1)");
        return leader;
    }

    /** Sends a request to the first leader, and returns once it waits there. */
    private interface Starter {
        CompletableFuture<String> start(Supplier<String> request);
    }

    /** The first leader hands over after a request has waited there for some seconds. */
    private static final class Handover implements TransactionEnvironment {

        private final ScriptedLeader first;
        private final ScriptedLeader successor;
        private final Notice notice;
        private final Starter starter;
        private NodeId leader = FIRST;

        Handover(ScriptedLeader first, ScriptedLeader successor, Notice notice, Starter starter) {
            this.starter = starter;
            this.first = first;
            this.successor = successor;
            this.notice = notice;
        }

        @Override
        public TransactionReply ask(
                NodeId host, TransactionRequest request, Duration timeout, Supplier<TransactionReply> otherwise)
                throws IOException {
            if (!host.equals(FIRST) || request.kind() == TransactionRequest.Kind.CLOSE) {
                return (host.equals(FIRST) ? first : successor).server.handle(FIRST, request);
            }
            CompletableFuture<TransactionReply> reply = new CompletableFuture<>();
            CompletableFuture<String> unused =
                    starter.start(() -> String.valueOf(reply.complete(first.server.handle(FIRST, request))));
            first.time.advance(Duration.ofSeconds(4));
            leader = NodeId.of(1);
            if (notice != Notice.BEFORE_THE_END) {
                first.log.beginNextTerm();
                first.server.endOverdue();
                assertThat(reply).succeedsWithin(TIMEOUT);
            }
            if (notice == Notice.BY_THE_REPLY) {
                return reply.join();
            }
            throw new IOException("another node leads");
        }

        @Override
        public NodeId leader() {
            return leader;
        }

        @Override
        public void send(NodeId host, TransactionRequest request) {
            first.server.handle(FIRST, request);
        }

        @Override
        public TransactionTime time() {
            return first.time;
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
