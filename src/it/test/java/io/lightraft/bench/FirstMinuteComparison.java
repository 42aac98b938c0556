package io.lightraft.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** Three new instances with the starter, under full load: with options for the JIT compiler, and without. */
final class FirstMinuteComparison {

    private static final Duration ROUND_TRIP = Duration.ofMillis(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final Options options;

    FirstMinuteComparison(Options options) {
        this.options = options;
    }

    /** @param choices one row for each, with the JVM's options between spaces */
    List<Table> measure(List<String> choices) {
        Table table = Table.ofTimes("first-minute", "µs per `buy` in the first minute", "without options");
        Sample plain = new Sample("without options");
        for (int round = 0; round < options.rounds(); round++) {
            plain.measure(() -> meanMicros(List.of()));
            for (String choice : choices) {
                table.row("`" + choice + "`", plain).ours().measure(() -> meanMicros(List.of(choice.split(" +"))));
            }
        }
        return List.of(table);
    }

    private static double meanMicros(List<String> jvmOptions) throws IOException {
        try (Network network = new Network(ROUND_TRIP);
                Instances instances = new Instances(jvmOptions)) {
            instances.startWithNodes(network);
            return Arrays.stream(instances.measure(WebRequest.BUY, MINUTE, /* perSecond= */ 0))
                    .average()
                    .orElseThrow();
        }
    }
}
