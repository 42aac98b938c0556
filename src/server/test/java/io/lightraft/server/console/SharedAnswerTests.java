package io.lightraft.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SharedAnswerTests {

    @Test
    void asksOnceASecondForAll() {
        AtomicLong now = new AtomicLong();
        AtomicInteger asked = new AtomicInteger();
        SharedAnswer<Integer> answer = new SharedAnswer<>(asked::incrementAndGet, now::get);
        assertThat(answer.get()).isEqualTo(1);
        now.addAndGet(TimeUnit.MILLISECONDS.toNanos(999));
        assertThat(answer.get()).isEqualTo(1);
        now.addAndGet(TimeUnit.MILLISECONDS.toNanos(1));
        assertThat(answer.get()).isEqualTo(2);
        assertThat(asked).hasValue(2);
    }
}
