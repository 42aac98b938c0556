package io.lightraft.common;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackoffTests {

    @ParameterizedTest
    @CsvSource({"1, 30", "2, 60", "4, 240", "5, 400", "2147483647, 400"})
    void doublesThePauseUpToTheLimit(int failures, long millis) {
        assertThat(Backoff.ofMillis(30, 400).pauseAfter(failures)).hasMillis(millis);
    }
}
