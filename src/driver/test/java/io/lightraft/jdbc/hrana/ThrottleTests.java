package io.lightraft.jdbc.hrana;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ThrottleTests {

    private final Throttle throttle = new Throttle(2);

    @Test
    void doublesThePauseUpToTheMaximum() {
        assertThat(attemptsBetween(0, 8_000)).containsExactly(0L, 250L, 750L, 1_750L, 3_750L, 5_750L, 7_750L);
    }

    @Test
    void startsOverAfterAQuietTime() {
        attemptsBetween(0, 8_000);

        assertThat(attemptsBetween(20_000, 21_000)).containsExactly(20_000L, 20_250L, 20_750L);
    }

    /** Tries once per millisecond, and returns the times at which an attempt was allowed. */
    private List<Long> attemptsBetween(long fromMillis, long toMillis) {
        return LongStream.range(fromMillis, toMillis)
                .filter(millis -> throttle.tryAcquire(MILLISECONDS.toNanos(millis)))
                .boxed()
                .toList();
    }
}
