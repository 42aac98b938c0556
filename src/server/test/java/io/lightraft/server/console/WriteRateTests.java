package io.lightraft.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.Latencies;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WriteRateTests {

    private final AtomicLong now = new AtomicLong();
    private final Latencies writes = new Latencies();
    private final WriteRate rate = new WriteRate(writes, now::get);

    private void pass(long millis, int written) {
        for (int i = 0; i < written; i++) {
            writes.add(TimeUnit.MILLISECONDS.toNanos(2));
        }
        now.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    @Test
    void isThatOfTheLastSecondHoweverManyNodesAsk() {
        assertThat(rate.sample()).as("nobody has looked before").isNull();
        pass(500, 100);
        assertThat(rate.sample()).isNull();
        pass(500, 100);
        assertThat(rate.sample()).extracting(WriteRate.Rate::perSecond).isEqualTo(200.0);
        pass(500, 0);
        assertThat(rate.sample()).extracting(WriteRate.Rate::perSecond).isEqualTo(100.0);
        pass(1_000, 0);
        assertThat(rate.sample()).isEqualTo(new WriteRate.Rate(0, null));
    }

    @Test
    void reportsThe99thPercentileOfRecentWritesOnly() {
        writes.add(Long.MAX_VALUE);
        rate.sample();
        for (int i = 0; i < 20; i++) {
            writes.add(TimeUnit.MILLISECONDS.toNanos(50));
        }
        writes.add(0);
        pass(1_000, 979);

        assertThat(rate.sample()).satisfies(last -> {
            assertThat(last.perSecond()).isEqualTo(1_000);
            assertThat(last.slowestMillis()).isBetween(50.0, 50.5);
        });
    }

    @Test
    void isNoMeanOfTheTimeInWhichNobodyLooked() {
        rate.sample();
        pass(3_600_000, 5_000);
        assertThat(rate.sample()).isNull();
        pass(1_000, 50);
        assertThat(rate.sample()).satisfies(last -> {
            assertThat(last.perSecond()).isEqualTo(50);
            assertThat(last.slowestMillis()).isBetween(2.0, 2.5);
        });
    }
}
