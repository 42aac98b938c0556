package io.lightraft.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/** The values of one figure, in the order of the rounds. If any round has failed, there is no figure. */
final class Sample {

    private final String name;
    private final List<Double> values = new ArrayList<>();
    private boolean hasFailed;

    Sample(String name) {
        this.name = name;
    }

    /** Adds a round. Its failure spoils only this figure, so that the rest of a long run isn't lost. */
    void measure(Callable<Double> round) {
        try {
            double value = round.call();
            values.add(value);
            System.err.printf(Locale.ROOT, "%s: %.1f%n", name, value);
        } catch (Exception e) {
            hasFailed = true;
            System.err.println(name + " failed:");
            e.printStackTrace();
        }
    }

    boolean hasFailed() {
        return hasFailed;
    }

    /** Divides round by round, as the machine's speed changes less within a round than between two. */
    Sample relativeTo(Sample peer) {
        Sample ratios = new Sample(name);
        ratios.hasFailed = hasFailed || peer.hasFailed;
        for (int round = 0; !ratios.hasFailed && round < values.size(); round++) {
            ratios.values.add(values.get(round) / peer.values.get(round));
        }
        return ratios;
    }

    /** Returns a text such as "1.10 (0.95 to 1.31)". */
    String medianAndRange(String format) {
        if (hasFailed) {
            return "failed";
        }
        List<Double> sorted = values.stream().sorted().toList();
        double median = (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
        return String.format(
                Locale.ROOT,
                format + " (" + format + " to " + format + ")",
                median,
                sorted.get(0),
                sorted.get(sorted.size() - 1));
    }
}
