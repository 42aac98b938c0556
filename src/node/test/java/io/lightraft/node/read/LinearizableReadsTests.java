package io.lightraft.node.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.LoopDeadline;
import io.lightraft.raft.api.ReadState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** All waiting reads share one request for a read point, which is repeated until it is answered. */
class LinearizableReadsTests {

    private final List<String> asked = new ArrayList<>();
    private final LinearizableReads rounds =
            new LinearizableReads(new UUID(0, 1), 10, 0, asked::add, this::askWithoutHoldingALease, () -> "no quorum");

    private Optional<ReadState> askWithoutHoldingALease(String context) {
        asked.add(context);
        return Optional.empty();
    }

    @Test
    void aReadDoesNotWaitForARoundThatEverybodyHasGivenUp() {
        rounds.await(new CompletableFuture<>(), new LoopDeadline(100));
        rounds.flush();
        rounds.expire(100);
        CompletableFuture<Long> read = new CompletableFuture<>();
        rounds.await(read, new LoopDeadline(1000));
        rounds.flush();
        assertThat(asked).hasSize(2);
        rounds.confirmed(asked.get(0), 5);
        rounds.applied(5);
        assertThat(read).as("answered by a question from before it").isNotDone();
        rounds.confirmed(asked.get(1), 5);
        assertThat(read).isCompletedWithValue(5L);
    }

    @Test
    void aReadDoesNotJoinARoundThatIsUnderWay() {
        CompletableFuture<Long> early = new CompletableFuture<>();
        CompletableFuture<Long> late = new CompletableFuture<>();
        rounds.applied(6);
        rounds.await(early, new LoopDeadline(1000));
        rounds.flush();
        rounds.await(late, new LoopDeadline(1000));

        rounds.confirmed(asked.get(0), 5);
        assertThat(early).isCompleted();
        assertThat(late).isNotDone();

        rounds.flush();
        rounds.confirmed(asked.get(1), 6);
        assertThat(late).isCompletedWithValue(6L);
    }

    @Test
    void aNewStreamToTheLeaderIsAReasonToAskAtOnce() {
        rounds.await(new CompletableFuture<>(), new LoopDeadline(100));
        rounds.flush();
        rounds.askAnew();
        assertThat(asked).hasSize(2);
    }

    @Test
    void whereNothingIsAppliedForAWhileOnlyTheNodeItselfGoesOnWaiting() {
        CompletableFuture<Long> client = new CompletableFuture<>();
        CompletableFuture<Long> self = new CompletableFuture<>();
        rounds.await(client, new LoopDeadline(30_000));
        rounds.await(self, LoopDeadline.NEVER);
        rounds.flush();
        rounds.confirmed(asked.get(0), 5);
        rounds.refuseBehind();
        assertThat(client).isCompletedExceptionally();
        rounds.applied(5);
        assertThat(self).isCompletedWithValue(5L);
    }

    @Test
    void aReadThatWaitsForeverIsNoReasonToPutOffTheEndOfTheNode() {
        rounds.await(new CompletableFuture<>(), LoopDeadline.NEVER);
        rounds.flush();
        assertThat(rounds.isIdle()).isTrue();
        rounds.await(new CompletableFuture<>(), new LoopDeadline(100));
        assertThat(rounds.isIdle()).isFalse();
    }
}
