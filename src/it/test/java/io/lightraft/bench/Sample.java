package io.lightraft.bench;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** The values of one figure, in the order of the rounds. */
record Sample(List<Double> values) {

    /** Divides round by round, as the machine's speed changes less within a round than between two. */
    Sample relativeTo(Sample peer) {
        return new Sample(IntStream.range(0, values.size())
                .mapToObj(round -> values.get(round) / peer.values.get(round))
                .toList());
    }

    double median() {
        List<Double> sorted = sorted();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    String median(String format) {
        return String.format(Locale.ROOT, format, median());
    }

    /** Returns a text such as "1.10 (0.95 to 1.31)". */
    String medianAndRange(String format) {
        List<Double> sorted = sorted();
        return median(format)
                + String.format(
                        Locale.ROOT,
                        " (" + format + " to " + format + ")",
                        sorted.get(0),
                        sorted.get(sorted.size() - 1));
    }

    private List<Double> sorted() {
        return values.stream().sorted().toList();
    }
}
