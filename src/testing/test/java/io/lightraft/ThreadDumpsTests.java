package io.lightraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ThreadDumpsTests {

    @Test
    void aTimeoutCountsEvenAsTheCauseOfAnotherFailure() {
        assertThat(ThreadDumps.isTimeout(new AssertionError(new HttpTimeoutException("late"))))
                .isTrue();
        assertThat(ThreadDumps.isTimeout(new AssertionError(new IOException("refused"))))
                .isFalse();
    }

    @Tag("thorough")
    @Test
    void aDumpHasNamesAndStacks() {
        assertThat(ThreadDumps.dump())
                .containsSubsequence(Thread.currentThread().getName(), "aDumpHasNamesAndStacks");
    }
}
