package io.lightraft.bench;

import java.time.Duration;
import java.util.stream.Stream;

/**
 * Alternates load and rest until the JVMs have little left to compile. Under load, several JVMs on a few cores leave their
 * compilers no time, and are slow for minutes.
 */
final class Settling {

    private static final int MAX_ROUNDS = 8;
    private static final Duration SAMPLE = Duration.ofMillis(500);
    private static final Duration MAX_REST = Duration.ofSeconds(60);

    /** Idle nodes use less than this in a sample. */
    private static final Duration IDLE_CPU = SAMPLE.dividedBy(4);

    private static final Duration SMALL_BACKLOG = Duration.ofSeconds(1);

    interface Round {
        void load() throws Exception;
    }

    private Settling() {}

    static void settle(Round round) throws Exception {
        for (int i = 1; i <= MAX_ROUNDS; i++) {
            round.load();
            Duration backlog = rest();
            System.err.println("warm-up round " + i + " left " + backlog.toMillis() + " ms to compile");
            if (i > 1 && backlog.compareTo(SMALL_BACKLOG) < 0) {
                return;
            }
        }
    }

    /** Waits until this process and its descendants are idle. Returns the CPU time that they needed to get there. */
    private static Duration rest() throws InterruptedException {
        Duration before = cpuTime();
        Duration last = before;
        for (long i = 0; i < MAX_REST.dividedBy(SAMPLE); i++) {
            Thread.sleep(SAMPLE.toMillis());
            Duration now = cpuTime();
            if (now.minus(last).compareTo(IDLE_CPU) < 0) {
                break;
            }
            last = now;
        }
        return last.minus(before);
    }

    private static Duration cpuTime() {
        ProcessHandle self = ProcessHandle.current();
        return Stream.concat(Stream.of(self), self.descendants())
                .flatMap(process -> process.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }
}
