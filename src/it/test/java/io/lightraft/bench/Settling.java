package io.lightraft.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Alternates load and rest until the JVMs have little left to compile. Under load, several JVMs on a few cores leave their
 * compilers no time, and are slow for minutes.
 */
final class Settling {

    private static final int MAX_ROUNDS = 8;
    private static final Duration SAMPLE = Duration.ofMillis(500);
    private static final Duration MAX_REST = Duration.ofSeconds(60);

    /** The compilers are idle if they work less than this in a sample. */
    private static final Duration IDLE = SAMPLE.dividedBy(10);

    /** They are done if they work less than this in a round. An empty queue doesn't show it: more calls bring more work. */
    private static final Duration LITTLE = Duration.ofSeconds(3);

    interface Round {
        void load() throws Exception;
    }

    private Settling() {}

    static void settle(Round round) throws Exception {
        for (int i = 1; i <= MAX_ROUNDS; i++) {
            Duration before = compilerTime();
            round.load();
            rest();
            Duration compiled = compilerTime().minus(before);
            System.err.println("warm-up round " + i + " compiled for " + compiled.toMillis() + " ms");
            if (compiled.compareTo(LITTLE) < 0 && !before.isZero()) {
                return;
            }
        }
    }

    private static void rest() throws InterruptedException {
        for (long i = 0; i < MAX_REST.dividedBy(SAMPLE); i++) {
            Duration before = compilerTime();
            Thread.sleep(SAMPLE.toMillis());
            if (compilerTime().minus(before).compareTo(IDLE) < 0) {
                return;
            }
        }
    }

    /** Returns the CPU time of the compilers in this process and its descendants. Only Linux tells it; elsewhere all rounds run. */
    private static Duration compilerTime() {
        ProcessHandle self = ProcessHandle.current();
        return Stream.concat(Stream.of(self), self.descendants())
                .flatMap(process -> threadsOf(process).stream())
                .map(Settling::compilerTimeOf)
                .reduce(Duration.ZERO, Duration::plus);
    }

    private static List<Path> threadsOf(ProcessHandle process) {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(process.pid()), "task"))) {
            return threads.toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of(); // it has ended
        }
    }

    private static Duration compilerTimeOf(Path thread) {
        try {
            if (!Files.readString(thread.resolve("comm")).contains("Compiler")) {
                return Duration.ZERO;
            }
            String statistics = Files.readString(thread.resolve("schedstat"));
            return Duration.ofNanos(Long.parseLong(statistics.substring(0, statistics.indexOf(' '))));
        } catch (IOException e) {
            return Duration.ZERO; // it has ended
        }
    }
}
