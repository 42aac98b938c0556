package io.lightraft.sql.transaction.commit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PacingTests {

    private static final long MILLISECOND = 1_000_000;

    private int open = 30;
    private final Pacing pacing = new Pacing(maxIdle -> open, null);

    @BeforeEach
    void beginCongested() {
        pacing.completed(1, MILLISECOND / 100);
    }

    @Test
    void aLoneCommitNeverWaitsHoweverManyTransactionsAreIdle() {
        open = 256;
        assertThat(pacing.delayNanos(1, 0, 0, 0)).isZero();
        pacing.completed(1, 2 * MILLISECOND);
        assertThat(pacing.delayNanos(1, 0, 0, 0)).isZero();
    }

    @Test
    void aGroupAlsoWaitsForTheClientsOfTheLastOne() {
        open = 16;
        pacing.completed(20, 2 * MILLISECOND);

        assertThat(pacing.delayNanos(13, 0, 0, 0)).isPositive();
        assertThat(pacing.delayNanos(14, 0, 0, 0)).isZero();
    }

    @Test
    void aGroupDoesNotWaitForTransactionsThatHaveBeenIdleForLongerThanACommitTakes() {
        long idleNanos = 10 * MILLISECOND;
        Pacing commits = new Pacing(maxIdle -> maxIdle < idleNanos ? 4 : 30, null);
        commits.completed(1, MILLISECOND / 100);

        commits.completed(8, 2 * MILLISECOND);
        assertThat(commits.delayNanos(4, 0, 0, 0)).isZero();

        commits.completed(8, 20 * MILLISECOND);
        assertThat(commits.delayNanos(4, 0, 0, 0)).isPositive();
    }

    @Test
    void twoClientsNeverWaitForEachOther() {
        open = 2;
        pacing.completed(2, 2 * MILLISECOND);

        assertThat(pacing.delayNanos(1, 0, 0, 0)).isZero();
    }

    @Test
    void nobodyWaitsUntilRoundsSlowEachOtherDown() {
        Pacing distant = new Pacing(maxIdle -> open, null);

        complete(distant, 20, 2 * MILLISECOND);
        assertThat(distant.delayNanos(1, 0, 0, 0)).isZero();

        complete(distant, 20, 5 * MILLISECOND);
        assertThat(distant.delayNanos(1, 0, 0, 0)).isPositive();

        complete(distant, 20, 2 * MILLISECOND);
        assertThat(distant.delayNanos(1, 0, 0, 0)).isZero();
    }

    @Test
    void underLoadARoundOverlapsOthersOnlyWithHalfOfTheClients() {
        open = 5;
        complete(pacing, 20, 5 * MILLISECOND);

        assertThat(pacing.delayNanos(5, 5, 0, 0)).isZero();
        assertThat(pacing.delayNanos(4, 6, 0, 0)).isPositive();
        assertThat(pacing.delayNanos(4, 0, 0, 0)).isZero();
    }

    @Test
    void aNetworkThatStaysSlowerStopsCountingAsCongestion() {
        complete(pacing, 20, 5 * MILLISECOND);
        assertThat(pacing.isCongested()).isTrue();

        complete(pacing, 50_000, 5 * MILLISECOND);
        assertThat(pacing.isCongested()).isFalse();
    }

    private static void complete(Pacing pacing, int rounds, long nanos) {
        for (int i = 0; i < rounds; i++) {
            pacing.completed(5, nanos);
        }
    }

    @Test
    void theWaitIsLimitedByTheTimeThatACommitTakes() {
        pacing.completed(8, 2 * MILLISECOND);
        assertThat(pacing.delayNanos(1, 0, MILLISECOND, 0)).isEqualTo(5 * MILLISECOND);
        assertThat(pacing.delayNanos(1, 0, 7 * MILLISECOND, 0)).isZero();

        pacing.completed(8, 5_000 * MILLISECOND);
        assertThat(pacing.delayNanos(1, 0, 0, 0)).isEqualTo(60 * MILLISECOND);
    }

    @Test
    void aLongTransactionMayWaitForAQuarterOfItsOwnTime() {
        pacing.completed(8, 2 * MILLISECOND);
        assertThat(pacing.delayNanos(1, 0, 0, 40 * MILLISECOND)).isEqualTo(10 * MILLISECOND);
        assertThat(pacing.delayNanos(1, 0, 0, 5_000 * MILLISECOND)).isEqualTo(60 * MILLISECOND);

        pacing.completed(1, 2 * MILLISECOND);
        assertThat(pacing.delayNanos(1, 0, 0, 40 * MILLISECOND)).isZero();
    }
}
