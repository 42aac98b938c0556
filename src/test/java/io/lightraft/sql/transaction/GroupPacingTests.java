package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GroupPacingTests {

    private static final long MILLISECOND = 1_000_000;

    private final GroupPacing pacing = new GroupPacing();

    @Test
    void aLoneCommitNeverWaitsHoweverManyTransactionsAreIdle() {
        assertThat(pacing.delayNanos(1, 256, 0)).isZero();
        pacing.applied(1, 2 * MILLISECOND);
        assertThat(pacing.delayNanos(1, 256, 0)).isZero();
    }

    @Test
    void underLoadAGroupWaitsForAThirdOfTheOpenTransactions() {
        pacing.applied(8, 2 * MILLISECOND);

        assertThat(pacing.delayNanos(9, 30, 0)).isPositive();
        assertThat(pacing.delayNanos(10, 30, 0)).isZero();
        assertThat(pacing.delayNanos(1, 5, 0)).isZero();
    }

    @Test
    void theWaitIsLimitedByTheTimeThatACommitTakes() {
        pacing.applied(8, 2 * MILLISECOND);
        assertThat(pacing.delayNanos(1, 30, MILLISECOND)).isEqualTo(5 * MILLISECOND);
        assertThat(pacing.delayNanos(1, 30, 7 * MILLISECOND)).isZero();

        pacing.applied(8, 5_000 * MILLISECOND);
        assertThat(pacing.delayNanos(1, 30, 0)).isEqualTo(30 * MILLISECOND);
    }
}
