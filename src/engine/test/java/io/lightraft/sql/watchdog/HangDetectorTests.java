package io.lightraft.sql.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HangDetectorTests {

    private final HangDetector detector = new HangDetector();
    private final ExecutorService statement = Executors.newSingleThreadExecutor();

    @AfterEach
    void stop() {
        statement.shutdown();
    }

    @Test
    void aStatementThatOnlyWaitsIsHung() throws Exception {
        assertThat(isHungWhenEverySecond(() -> {})).isTrue();
    }

    @Test
    void aStatementThatTakesStepsIsNotHung() throws Exception {
        assertThat(isHungWhenEverySecond(detector::progressed)).isFalse();
    }

    @Test
    void aStatementThatComputesWithinOneStepIsNotHung() throws Exception {
        assertThat(isHungWhenEverySecond(HangDetectorTests::compute)).isFalse();
    }

    private boolean isHungWhenEverySecond(Runnable work) throws Exception {
        statement.submit(detector::progressed).get();
        boolean wasHung = false;
        for (int second = 0; second < 20; second++) {
            statement.submit(work).get();
            detector.tick(1_000);
            wasHung |= detector.isHung();
        }
        return wasHung;
    }

    private static void compute() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long end = threads.getCurrentThreadCpuTime() + TimeUnit.MILLISECONDS.toNanos(5);
        while (threads.getCurrentThreadCpuTime() < end) {
            Thread.onSpinWait();
        }
    }
}
