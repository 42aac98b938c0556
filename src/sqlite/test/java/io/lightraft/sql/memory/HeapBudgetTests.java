package io.lightraft.sql.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.node.api.ReplicaException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeapBudgetTests {
    private static final long MIB = 1 << 20;
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final HeapBudget budget = new HeapBudget(10 * MIB);
    private final HeapBudget.Claim first = budget.claim();
    private final HeapBudget.Claim second = budget.claim();

    @Test
    void claimsShareTheBudgetUntilTheyAreClosed() {
        first.add(3 * MIB);
        first.growTo(6 * MIB);
        second.add(4 * MIB);
        assertThatThrownBy(() -> second.add(MIB)).isInstanceOf(ReplicaException.Busy.class);

        first.close();

        assertThatCode(() -> second.add(6 * MIB)).doesNotThrowAnyException();
    }

    @Test
    void aClaimThatCanNeverFitIsRejectedWithoutWaiting() {
        assertThatThrownBy(() -> first.add(11 * MIB, PATIENCE)).isInstanceOf(ReplicaException.Rejected.class);
    }

    @Test
    void aClaimWithATimeoutWaitsForOthers() {
        first.add(6 * MIB);
        CompletableFuture<Void> waiting = CompletableFuture.runAsync(() -> second.add(6 * MIB, PATIENCE));
        assertThat(waiting).isNotDone();

        first.close();

        assertThat(waiting).succeedsWithin(PATIENCE);
    }

    @Test
    void requestsThatEachFitAllRunEvenIfTheyGrowAtTheSameTime() {
        int requests = 4;
        Phaser allHoldAPart = new Phaser(requests);
        List<CompletableFuture<Integer>> decoded = IntStream.range(0, requests)
                .mapToObj(i -> CompletableFuture.supplyAsync(
                        () -> decodeEightMebibytes(allHoldAPart), task -> new Thread(task).start()))
                .toList();

        assertThat(decoded)
                .allSatisfy(one -> assertThat(one).succeedsWithin(PATIENCE).isEqualTo(8));
        assertThatCode(() -> first.add(10 * MIB)).doesNotThrowAnyException();
    }

    private int decodeEightMebibytes(Phaser allHoldAPart) {
        try (HeapBudget.Claim claim = budget.claim()) {
            return claim.decode(PATIENCE, () -> {
                claim.add(2 * MIB);
                if (allHoldAPart.getPhase() == 0) {
                    allHoldAPart.arriveAndAwaitAdvance();
                }
                int mebibytes = 2;
                for (; mebibytes < 8; mebibytes++) {
                    claim.add(MIB);
                }
                return mebibytes;
            });
        }
    }

    @Test
    void aDecodingIsRefusedAfterItsTimeoutAndKeepsNothingMeanwhile() {
        first.add(6 * MIB);

        assertThatThrownBy(() -> second.decode(Duration.ofMillis(10), () -> {
                    second.add(3 * MIB);
                    second.add(3 * MIB);
                    return "decoded";
                }))
                .isInstanceOf(ReplicaException.Busy.class);

        assertThatCode(() -> first.add(4 * MIB)).doesNotThrowAnyException();
    }

    @Test
    void claimsGetWhatConnectionsLeave() {
        AtomicLong connections = new AtomicLong(6 * MIB);
        budget.countClients(connections::get);
        first.add(4 * MIB);
        assertThatThrownBy(() -> second.add(MIB)).isInstanceOf(ReplicaException.Busy.class);
        CompletableFuture<Void> waiting = CompletableFuture.runAsync(() -> second.add(MIB, PATIENCE));

        connections.set(5 * MIB);

        assertThat(waiting).succeedsWithin(PATIENCE);
    }

    @Test
    void aTransactionIsToldToRetryOnlyIfOthersAreToBlame() {
        second.add(5 * MIB);
        assertThatThrownBy(() -> first.growTo(6 * MIB)).isInstanceOf(ReplicaException.Busy.class);

        second.close();
        second.add(2 * MIB); // its own request
        assertThatThrownBy(() -> first.growTo(9 * MIB)).isInstanceOf(ReplicaException.TooLarge.class);
    }

    @Test
    void clientsThatConnectBesideALargeTransactionOverdrawTheBudget() {
        HeapBudget large = new HeapBudget(200 * MIB);
        try (HeapBudget.Claim transaction = large.claim()) {
            transaction.growTo(190 * MIB);
            assertThat(large.isOverdrawnByOneTransaction()).isFalse();
            large.countClients(() -> 30 * MIB);
            assertThat(large.isOverdrawnByOneTransaction()).isTrue();
        }
        assertThat(large.isOverdrawnByOneTransaction()).isFalse();
    }

    @Test
    void anEntryOverdrawsTheBudgetAndOnlySmallRequestsPassMeanwhile() {
        first.force(20 * MIB);

        assertThatCode(() -> second.add(10_000)).doesNotThrowAnyException();
        assertThatThrownBy(() -> second.add(MIB)).isInstanceOf(ReplicaException.Busy.class);
    }
}
