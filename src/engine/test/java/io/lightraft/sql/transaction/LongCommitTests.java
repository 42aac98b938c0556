package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Deadline;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.SessionValues;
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
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** At a follower, a COMMIT that outlasts its deadline may use all of its time for work. */
class LongCommitTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration WORK = Duration.ofSeconds(300);
    private static final Duration COMMIT_TIME = Duration.ofSeconds(200);

    private long nanos;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 40})
    void lateAnswersDoNotEndIt(int firstLate) {
        assertThat(commit(poll -> poll == firstLate || poll == firstLate + 1)).isEqualTo(Status.COMMITTED);
    }

    @Test
    void aLeaderThatStopsAnsweringIsGivenUpLongBeforeThat() {
        assertThat(commit(poll -> poll >= 5)).isEqualTo(Status.UNKNOWN);
        assertThat(Duration.ofNanos(nanos)).isLessThan(TIMEOUT.multipliedBy(2));
    }

    private Status commit(IntPredicate isLate) {
        BusyLeader leader = new BusyLeader(isLate);
        ClientTransaction transaction = new ClientTransaction(leader, SessionValues.NONE, () -> "");
        Deadline deadline = leader.deadlineIn(TIMEOUT.toNanos());
        transaction.runAlone(Command.Write.EMPTY, Purpose.HEAVY_WRITE, Locking.WAIT, deadline, WORK);
        return transaction.commit(null, deadline, WORK).status();
    }

    private final class BusyLeader implements TransactionEnvironment, TransactionTime, TransactionFates {

        private final IntPredicate isLate;
        private int polls;

        BusyLeader(IntPredicate isLate) {
            this.isLate = isLate;
        }

        @Override
        public TransactionReply ask(
                NodeId host, TransactionRequest request, Duration timeout, Supplier<TransactionReply> otherwise)
                throws IOException {
            if (request.kind() == TransactionRequest.Kind.RUN) {
                return new TransactionReply(Status.OPEN, "", List.of(), 1);
            } else if (isLate.test(polls++)) {
                nanos += timeout.toNanos();
                throw new IOException("no answer in time");
            }
            nanos += request.timeout().toNanos();
            return nanos < COMMIT_TIME.toNanos()
                    ? TransactionReply.of(Status.UNKNOWN, "").whileCommitting()
                    : TransactionReply.of(Status.COMMITTED, "");
        }

        @Override
        public NodeId leader() {
            return NodeId.of(0);
        }

        @Override
        public boolean leadsStill(NodeId host, long term) {
            return true;
        }

        @Override
        public void send(NodeId host, TransactionRequest request) {}

        @Override
        public void waitUntilApplied(long index, Duration timeout) {}

        @Override
        public boolean catchUp(Duration timeout) {
            return false;
        }

        @Override
        public TransactionTime time() {
            return this;
        }

        @Override
        public long nanoTime() {
            return nanos;
        }

        @Override
        public void pause(long pauseNanos) {
            nanos += pauseNanos;
        }

        @Override
        public <T> T await(CompletableFuture<T> future, long timeoutNanos) {
            throw new AssertionError("only the leader waits for futures");
        }

        @Override
        public TransactionFates fates() {
            return this;
        }

        @Override
        public long clockMillis() {
            return 0;
        }

        @Override
        public CommitFate of(IdempotencyKey key, long term, long sinceMillis) {
            return new CommitFate.Undecided();
        }

        @Override
        public boolean remembersSince(IdempotencyKey key, long sinceMillis) {
            return true;
        }
    }
}
