package io.lightraft.sql.latency;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LatenciesTests {

    private final Latencies latencies = new Latencies();

    @Test
    void tellsTheSlowestHundredthOfWhatCameBetweenTwoMoments() {
        latencies.add(TimeUnit.SECONDS.toNanos(100));
        long[] before = latencies.counts();
        for (int i = 0; i < 980; i++) {
            latencies.add(TimeUnit.MILLISECONDS.toNanos(1));
        }
        for (int i = 0; i < 20; i++) {
            latencies.add(TimeUnit.MILLISECONDS.toNanos(50));
        }
        long[] after = latencies.counts();
        assertThat(Latencies.quantileNanos(before, after, 0.99)).isBetween(50_000_000L, 62_500_000L);
        assertThat(Latencies.quantileNanos(before, after, 0.9)).isBetween(1_000_000L, 1_250_000L);
        assertThat(Latencies.quantileNanos(after, after, 0.99)).isZero();
    }

    @Test
    void isAtMostAQuarterTooLongForAnyDuration() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 10_000; i++) {
            long nanos = random.nextLong(2_000, Long.MAX_VALUE >> random.nextInt(0, 52));
            long[] before = latencies.counts();
            latencies.add(nanos);
            long told = Latencies.quantileNanos(before, latencies.counts(), 1);
            assertThat(told / (double) nanos).as("%d ns", nanos).isBetween(1.0, 1.26);
        }
    }

    @Test
    void countsWhatTookNoTimeAndWhatNeverEnded() {
        latencies.add(0);
        latencies.add(Long.MAX_VALUE);
        assertThat(latencies.counts()).startsWith(1).endsWith(1);
    }
}
