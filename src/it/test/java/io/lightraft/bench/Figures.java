package io.lightraft.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The measurements of both clusters, from all rounds. */
final class Figures {

    /** The values by name of the measurement, and then by cluster. */
    private final Map<String, Map<String, List<Double>>> figures = new LinkedHashMap<>();

    void record(MeasuredCluster cluster, String name, double figure) {
        System.err.printf(Locale.ROOT, "%s: %s: %.1f%n", cluster.name(), name, figure);
        figures.computeIfAbsent(name, key -> new LinkedHashMap<>())
                .computeIfAbsent(cluster.name(), key -> new ArrayList<>())
                .add(figure);
    }

    /** Prints the medians as a Markdown table, and draws them as a picture. */
    void print(Path picture) throws IOException {
        System.out.println("| | Lightraft | etcd | ratio |\n|---|---|---|---|");
        Map<String, Double> ratios = new LinkedHashMap<>();
        figures.forEach((name, by) -> {
            double ours = median(by.get("Lightraft"));
            double theirs = median(by.get("etcd"));
            double ratio = ours / theirs;
            System.out.printf(
                    "| %s | %s | %s | %s |%n",
                    name, printed("%,.0f", ours), printed("%,.0f", theirs), printed("%.2f", ratio));
            if (name.contains("/s") && !Double.isNaN(ratio)) {
                ratios.put(name, ratio);
            }
        });
        Files.writeString(picture, RatioPicture.of(ratios));
    }

    /** Formats a figure, or returns an empty string if it was not measured. */
    private static String printed(String format, double figure) {
        return Double.isNaN(figure) ? "" : String.format(Locale.ROOT, format, figure);
    }

    private static double median(@Nullable List<Double> values) {
        return values == null ? Double.NaN : values.stream().sorted().toList().get(values.size() / 2);
    }
}
