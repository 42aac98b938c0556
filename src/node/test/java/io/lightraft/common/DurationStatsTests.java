package io.lightraft.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class DurationStatsTests {

    private final AtomicLong clock = new AtomicLong();
    private final DurationStats durations = new DurationStats(clock::get);

    @Test
    void theyAreCountedAndAddedUp() {
        durations.add(30);
        durations.add(10);

        assertThat(durations.count()).isEqualTo(2);
        assertThat(durations.totalNanos()).isEqualTo(40);
    }

    @Test
    void theLongestIsRememberedForAMinuteAndThenForgotten() {
        durations.add(30);
        durations.add(10);
        assertThat(durations.longestNanos()).isEqualTo(30);

        clock.addAndGet(TimeUnit.MINUTES.toNanos(1));
        assertThat(durations.longestNanos()).isEqualTo(30);
        durations.add(20);

        clock.addAndGet(TimeUnit.MINUTES.toNanos(1));
        assertThat(durations.longestNanos()).isEqualTo(20);
    }
}
