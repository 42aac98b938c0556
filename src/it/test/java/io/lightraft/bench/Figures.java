package io.lightraft.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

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

    /** Prints the medians as a Markdown table. Our figures by HTTP are compared with etcd's by gRPC too. */
    void print() {
        System.out.println("| | Lightraft | etcd | ratio |\n|---|---|---|---|");
        for (String name : figures.keySet()) {
            Optional<Sample> ours = sample(name, "Lightraft");
            Optional<Sample> theirs = sample(name.replace(Work.BY_HTTP, ""), "etcd");
            Optional<Sample> ratio = ours.flatMap(sample -> theirs.map(sample::relativeTo));
            System.out.printf(
                    "| %s | %s | %s | %s |%n",
                    name,
                    ours.map(sample -> sample.medianAndRange("%,.0f")).orElse(""),
                    theirs.map(sample -> sample.median("%,.0f")).orElse(""),
                    ratio.map(sample -> sample.medianAndRange("%.2f")).orElse(""));
        }
    }

    private Optional<Sample> sample(String name, String cluster) {
        return Optional.ofNullable(figures.getOrDefault(name, Map.of()).get(cluster))
                .map(Sample::new);
    }
}
