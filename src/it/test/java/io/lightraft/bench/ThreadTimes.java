package io.lightraft.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The CPU usage so far of each thread of a process, by thread id, as Linux reports it. */
record ThreadTimes(Map<String, Usage> threads) {

    /**
     * @param switches the thread's context switches, voluntary or not
     */
    record Usage(String thread, double cpuMicros, long switches) {

        Usage since(Usage before) {
            return new Usage(thread, cpuMicros - before.cpuMicros, switches - before.switches);
        }
    }

    static boolean areKnown() {
        return Files.isReadable(Path.of("/proc/self/schedstat"));
    }

    static ThreadTimes of(long pid) throws IOException {
        Map<String, Usage> threads = new HashMap<>();
        try (Stream<Path> tasks = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
            for (Path task : tasks.toList()) {
                try {
                    threads.put(task.getFileName().toString(), used(task));
                } catch (NoSuchFileException e) {
                    // The thread has just ended.
                }
            }
        }
        return new ThreadTimes(threads);
    }

    private static Usage used(Path task) throws IOException {
        double cpuNanos =
                Double.parseDouble(Files.readString(task.resolve("schedstat")).split(" ")[0]);
        long switches = Files.readAllLines(task.resolve("status")).stream()
                .filter(line -> line.contains("ctxt_switches"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
        return new Usage(Files.readString(task.resolve("comm")).trim(), cpuNanos / 1000, switches);
    }

    /** Returns the usage since the earlier sample, for the threads that still exist. */
    List<Usage> since(ThreadTimes before) {
        return threads.entrySet().stream()
                .map(thread -> before.threads.containsKey(thread.getKey())
                        ? thread.getValue().since(before.threads.get(thread.getKey()))
                        : thread.getValue())
                .toList();
    }
}
