package io.lightraft.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StageTests {

    private final Stage stage = new Stage();

    @Test
    void anEntryIsOverdueAfterFourTimesWhatTheReferenceNeeded() {
        stage.observe(0, 1, 0, 0);
        stage.observe(60_000, 1, 1, 0);
        stage.observe(240_000, 1, 1, 0);
        assertThat(stage.overdueMillis()).isZero();

        stage.observe(240_100, 1, 1, 0);
        assertThat(stage.overdueMillis()).isEqualTo(100);
    }

    @Test
    void quickEntriesBehindALongOneAreNotOverdueUntilTheNodeHasCaughtUp() {
        stage.observe(0, 1, 0, 0);
        stage.observe(60_000, 1, 1, 0);
        stage.observe(61_000, 2, 2, 0);
        stage.observe(80_000, 2, 2, 1);
        assertThat(stage.overdueMillis()).isZero();

        stage.observe(81_000, 3, 3, 2);
        stage.observe(85_000, 3, 3, 2);
        assertThat(stage.stalledMillis()).isEqualTo(4_000);
    }

    @Test
    void entriesThatWereCutFromTheLogAreNotWaitedFor() {
        stage.observe(0, 5, 5, 2);
        stage.observe(9_000, 2, 5, 2);

        assertThat(stage.overdueMillis()).isZero();
    }

    @Test
    void anExcusedPauseIsLagButNoStall() {
        stage.observe(0, 1, 1, 0);
        stage.observe(9_000, 1, 1, 0);
        stage.excusePause();

        assertThat(stage.stalledMillis()).isZero();
        assertThat(stage.overdueMillis()).isEqualTo(9_000);
    }
}
