package io.lightraft.bench;

import java.util.Locale;
import java.util.stream.Stream;

/**
 * One measurement of a workload, which travels from the trial's process to the benchmark's as a line of text.
 *
 * @param retryPercent retries per hundred commits
 * @param nodeMicros the CPU time of all servers per round trip
 * @param clientMicros the CPU time of the client per round trip; with the starter, this includes the leader
 */
record AppFigures(
        String row, double perSecond, double p99Millis, double retryPercent, double nodeMicros, double clientMicros) {

    static final String PREFIX = "measured | ";

    static AppFigures parse(String line) {
        String[] cells = line.substring(PREFIX.length()).split(" \\| ");
        double[] numbers = Stream.of(cells)
                .skip(1)
                .mapToDouble(cell -> Double.parseDouble(cell.split(" ")[0]))
                .toArray();
        return new AppFigures(cells[0], numbers[0], numbers[1], numbers[2], numbers[3], numbers[4]);
    }

    String line() {
        return String.format(
                Locale.ROOT,
                "%s%s | %.1f tx/s | %.1f ms p99 | %.2f %% retries | %.0f us in nodes | %.0f us in client",
                PREFIX,
                row,
                perSecond,
                p99Millis,
                retryPercent,
                nodeMicros,
                clientMicros);
    }
}
