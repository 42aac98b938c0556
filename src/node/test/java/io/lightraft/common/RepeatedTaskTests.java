package io.lightraft.common;

import static org.awaitility.Awaitility.await;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RepeatedTaskTests {

    @Test
    void goesOnAfterAFailure() {
        AtomicInteger times = new AtomicInteger();
        ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
        try {
            RepeatedTask.start(
                    executor,
                    () -> {
                        if (times.incrementAndGet() < 3) {
                            throw new IllegalStateException("on purpose");
                        }
                    },
                    0,
                    1);
            await().until(() -> times.get() > 3);
        } finally {
            executor.shutdownNow();
        }
    }
}
