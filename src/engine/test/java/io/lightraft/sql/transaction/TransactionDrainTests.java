package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a planned handover waits for, and whom it holds back. The tests play the raft loop, on a clock that they move. */
class TransactionDrainTests {

    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";
    private static final String WRITE = "INSERT INTO t VALUES(1)";

    private ScriptedLeader leader;
    private TransactionDrain drain;

    @BeforeEach
    void beginDrain(@TempDir Path directory) {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        leader.time.stop();
        leader.create("CREATE TABLE t(a)");
        drain = leader.server.newDrain(TransactionDrain.LIMIT);
    }

    @AfterEach
    void close() {
        drain.close();
        leader.close();
    }

    private boolean isDoneAfter(Duration time) {
        leader.time.advance(time);
        return drain.proceed(/* isLastObstacle= */ true);
    }

    private boolean isDone() {
        return isDoneAfter(Duration.ofMillis(1));
    }

    /** Returns a transaction that has begun after the drain, and for which the drain holds others back. */
    private Client awaitedWhileHolding() {
        leader.time.advance(Duration.ofMillis(1));
        Client awaited = leader.client(BEGIN, WRITE);
        assertThat(isDone()).isFalse();
        leader.time.advance(Duration.ofMillis(1));
        return awaited;
    }

    private CompletableFuture<String> held(Client client) {
        CompletableFuture<String> answer = leader.enqueue(() -> client.ask(WRITE));
        assertThat(answer).isNotDone();
        return answer;
    }

    private static void assertSucceeds(CompletableFuture<String> answer) {
        assertThat(answer.join()).doesNotStartWith(Answer.FAILED);
    }

    @Test
    void nobodyIsHeldWhileLeasesRunOut() {
        assertThat(drain.proceed(/* isLastObstacle= */ false)).isFalse();

        leader.client(BEGIN, WRITE, "COMMIT");
        assertThat(isDone()).isTrue();
    }

    @Test
    void aTransactionThatWasOpenAtTheStartIsAwaitedAndDelaysNoOther() {
        Client slow = leader.client(BEGIN, WRITE);

        assertThat(isDoneAfter(Duration.ofSeconds(2))).isFalse();
        leader.client(BEGIN, WRITE, "COMMIT");
        slow.run("COMMIT");
        assertThat(isDone()).isTrue();
    }

    @Test
    void anIdleTransactionIsGivenUp() {
        leader.client(BEGIN, WRITE);

        assertThat(isDoneAfter(TransactionDrain.GRACE)).isTrue();
    }

    @Test
    void newTransactionsAreHeldUntilTheHandoverHasEnded() {
        Client awaited = awaitedWhileHolding();
        CompletableFuture<String> local = held(leader.client(BEGIN));
        CompletableFuture<String> remote = held(new Client(leader.follower).run("BEGIN CONCURRENT"));

        awaited.run(WRITE, "COMMIT");
        assertThat(isDone()).isTrue();
        assertThat(leader.server.openTransactions()).isZero();
        drain.close();
        assertSucceeds(local);
        assertSucceeds(remote);
    }

    @Test
    void whatAnOpenTransactionMayBeWaitingForIsHeldOnlyOnceThatHasEnded() {
        Client outer = awaitedWhileHolding();
        Client autoCommit = leader.client("SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL READ COMMITTED");

        autoCommit.run(WRITE);
        Client nested = new Client(leader.follower).run(BEGIN + " /* nested */", WRITE);
        outer.run("COMMIT");
        assertThat(isDone()).isFalse();
        CompletableFuture<String> lateWrite = held(autoCommit);
        CompletableFuture<String> lateNested = held(leader.client(BEGIN + " /* nested */"));
        nested.run("COMMIT");
        assertThat(isDone()).isTrue();
        drain.close();
        assertSucceeds(lateWrite);
        assertSucceeds(lateNested);
    }

    @Test
    void aNestedTransactionWithoutAMarkBeginsWithinASecond() {
        Client outer = awaitedWhileHolding();
        Client nested = leader.client(BEGIN);
        CompletableFuture<String> write = held(nested);

        assertThat(isDoneAfter(Duration.ofMillis(700))).isFalse();
        assertSucceeds(write);
        nested.run("COMMIT");
        outer.run("COMMIT");
        assertThat(isDone()).isTrue();
    }

    @Test
    void aSteadyStreamOfLongTransactionsDoesNotPreventTheHandover() {
        awaitedWhileHolding();
        assertThat(isDoneAfter(Duration.ofMillis(700))).isFalse();
        leader.client(BEGIN, WRITE);

        assertThat(isDoneAfter(Duration.ofSeconds(1))).isFalse();
        CompletableFuture<String> write = held(leader.client(BEGIN));
        assertThat(isDoneAfter(Duration.ofSeconds(2))).isTrue();
        drain.close();
        assertSucceeds(write);
    }

    @Test
    void aDrainWithoutTimeWaitsForNobody() {
        leader.client(BEGIN, WRITE);
        drain = leader.server.newDrain(Duration.ZERO);

        assertThat(isDone()).isTrue();
    }

    @Test
    void aRefusedSecondHandoverReleasesNobody() {
        awaitedWhileHolding();

        leader.server.newDrain(TransactionDrain.LIMIT).close();
        CompletableFuture<String> write = held(leader.client(BEGIN));
        drain.close();
        assertSucceeds(write);
    }
}
