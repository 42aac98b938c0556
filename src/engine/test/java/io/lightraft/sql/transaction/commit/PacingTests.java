package io.lightraft.sql.transaction.commit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PacingTests {

    private static final long MILLISECOND = 1_000_000;

    private int open = 30;
    private final Pacing pacing = new Pacing(maxIdle -> open, null);

    @Test
    void aLoneCommitNeverWaitsHoweverManyTransactionsAreIdle() {
        open = 256;
        assertThat(pacing.delayNanos(1, 0, 0)).isZero();
        pacing.completed(1, 2 * MILLISECOND);
        assertThat(pacing.delayNanos(1, 0, 0)).isZero();
    }

    @Test
    void aGroupAlsoWaitsForTheClientsOfTheLastOne() {
        Pacing commits = new Pacing(maxIdle -> open, null);
        open = 16;
        commits.completed(20, 2 * MILLISECOND);

        assertThat(commits.delayNanos(13, 0, 0)).isPositive();
        assertThat(commits.delayNanos(14, 0, 0)).isZero();
    }

    @Test
    void aGroupDoesNotWaitForTransactionsThatHaveBeenIdleForLongerThanACommitTakes() {
        long idleNanos = 10 * MILLISECOND;
        Pacing commits = new Pacing(maxIdle -> maxIdle < idleNanos ? 4 : 30, null);

        commits.completed(8, 2 * MILLISECOND);
        assertThat(commits.delayNanos(4, 0, 0)).isZero();

        commits.completed(8, 20 * MILLISECOND);
        assertThat(commits.delayNanos(4, 0, 0)).isPositive();
    }

    @Test
    void aFewClientsNeverWaitForEachOther() {
        Pacing commits = new Pacing(maxIdle -> open, null);
        open = 10;
        commits.completed(5, 2 * MILLISECOND);

        assertThat(commits.delayNanos(1, 0, 0)).isZero();
    }

    @Test
    void theWaitIsLimitedByTheTimeThatACommitTakes() {
        pacing.completed(8, 2 * MILLISECOND);
        assertThat(pacing.delayNanos(1, MILLISECOND, 0)).isEqualTo(5 * MILLISECOND);
        assertThat(pacing.delayNanos(1, 7 * MILLISECOND, 0)).isZero();

        pacing.completed(8, 5_000 * MILLISECOND);
        assertThat(pacing.delayNanos(1, 0, 0)).isEqualTo(60 * MILLISECOND);
    }

    @Test
    void aLongTransactionMayWaitForAQuarterOfItsOwnTime() {
        pacing.completed(8, 2 * MILLISECOND);
        assertThat(pacing.delayNanos(1, 0, 40 * MILLISECOND)).isEqualTo(10 * MILLISECOND);
        assertThat(pacing.delayNanos(1, 0, 5_000 * MILLISECOND)).isEqualTo(60 * MILLISECOND);

        pacing.completed(1, 2 * MILLISECOND);
        assertThat(pacing.delayNanos(1, 0, 40 * MILLISECOND)).isZero();
    }
}
