package io.lightraft.sql.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.node.api.ReplicaException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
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
    void anEntryOverdrawsTheBudgetAndOnlySmallRequestsPassMeanwhile() {
        first.force(20 * MIB);

        assertThatCode(() -> second.add(10_000)).doesNotThrowAnyException();
        assertThatThrownBy(() -> second.add(MIB)).isInstanceOf(ReplicaException.Busy.class);
    }
}
