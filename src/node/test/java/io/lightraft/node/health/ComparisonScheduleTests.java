package io.lightraft.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ComparisonScheduleTests {

    private static final long HOUR = 3_600_000;

    private final List<CompletableFuture<Void>> started = new ArrayList<>();
    private final StateRecord record = StateRecord.inMemory();
    private long wallMillis = 1000 * HOUR;
    private long lastCompared;

    private ComparisonSchedule schedule(long intervalMillis) {
        ComparisonSchedule schedule =
                new ComparisonSchedule(intervalMillis, record, () -> wallMillis, () -> lastCompared, () -> {
                    started.add(new CompletableFuture<>());
                    return started.get(started.size() - 1);
                });
        schedule.tick(0, false, false);
        return schedule;
    }

    @Test
    void aNewLeaderStartsAnOverdueComparisonOnce() {
        ComparisonSchedule schedule = schedule(HOUR);
        schedule.tick(HOUR, false, false);
        assertThat(started).isEmpty();
        schedule.tick(HOUR + 1, true, false);
        schedule.tick(HOUR + 2, true, false);
        assertThat(started).hasSize(1);
    }

    @Test
    void anyComparisonRestartsTheInterval() {
        ComparisonSchedule schedule = schedule(HOUR);
        lastCompared = 7;
        schedule.tick(10, true, false);
        schedule.tick(HOUR + 9, true, false);
        assertThat(started).isEmpty();
        schedule.tick(HOUR + 10, true, false);
        assertThat(started).hasSize(1);
    }

    @Test
    void retriesAFailedProposalAfterAMinute() {
        ComparisonSchedule schedule = schedule(HOUR);
        schedule.tick(HOUR, true, false);
        started.get(0).completeExceptionally(new IllegalStateException("no quorum"));
        schedule.tick(HOUR + 60_000, true, false);
        assertThat(started).hasSize(2);
    }

    @Test
    void aNodeThatKeepsWantingComparisonsWaitsLongerEachTimeUntilItsStateIsReplaced() {
        ComparisonSchedule schedule = schedule(24 * HOUR);
        for (long now = 0; now < HOUR; now += 1000) {
            schedule.tick(now, /* leads= */ false, /* wanted= */ true);
            lastCompared = started.size();
        }
        assertThat(started).hasSize(9);

        schedule.stateReplaced();
        schedule.tick(HOUR, /* leads= */ false, /* wanted= */ true);
        assertThat(started).hasSize(10);
    }

    @Test
    void slowerNodesGetTimeToFinishALongComparisonBeforeTheNext() {
        ComparisonSchedule schedule = schedule(24 * HOUR);
        schedule.tick(0, /* leads= */ false, /* wanted= */ true);
        lastCompared = 7;
        schedule.tick(HOUR, /* leads= */ false, /* wanted= */ true);

        schedule.tick(4 * HOUR, /* leads= */ false, /* wanted= */ true);
        assertThat(started).hasSize(1);
        schedule.tick(6 * HOUR, /* leads= */ false, /* wanted= */ true);
        assertThat(started).hasSize(2);
    }

    @Test
    void zeroTurnsItOff() {
        schedule(0).tick(1000 * HOUR, true, false);
        assertThat(started).isEmpty();
    }

    @Test
    void aHealedFollowerStartsOneAtOnce() {
        schedule(HOUR).tick(1, false, true);
        assertThat(started).hasSize(1);
    }

    private ComparisonSchedule restartAfter(long millis) {
        wallMillis += millis;
        lastCompared = 0;
        return schedule(24 * HOUR);
    }

    @Test
    void restartsDoNotPutAComparisonOff() {
        schedule(24 * HOUR);
        restartAfter(10 * HOUR);
        ComparisonSchedule schedule = restartAfter(10 * HOUR);
        schedule.tick(4 * HOUR - 1, true, false);
        assertThat(started).isEmpty();
        schedule.tick(4 * HOUR, true, false);
        assertThat(started).hasSize(1);
    }

    @Test
    void anOverdueComparisonRunsAtEachStartUntilOneHasFinished() {
        schedule(24 * HOUR);
        restartAfter(25 * HOUR).tick(1, true, false);
        ComparisonSchedule schedule = restartAfter(1);
        schedule.tick(1, true, false);
        assertThat(started).hasSize(2);

        lastCompared = 7;
        schedule.tick(2, true, false);
        restartAfter(HOUR).tick(1, true, false);
        assertThat(started).hasSize(2);
    }

    @Test
    void aClockThatWasAheadDoesNotPutAComparisonOff() {
        schedule(24 * HOUR);
        restartAfter(-100 * HOUR).tick(1, true, false);
        assertThat(started).hasSize(1);
    }
}
