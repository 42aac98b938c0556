package io.lightraft.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Lightraft's figures beside a peer's, with their ratios. */
final class Table {

    record Pair(Sample ours, Sample theirs) {}

    private enum Comparison {
        RATIO("ratio"),
        SPEED("times as fast");

        final String heading;

        Comparison(String heading) {
            this.heading = heading;
        }

        Sample of(Pair row) {
            return this == RATIO ? row.ours.relativeTo(row.theirs) : row.theirs.relativeTo(row.ours);
        }
    }

    /** The name of its place in the {@link ResultsPage}. */
    final String name;

    private final String unit;
    private final String peer;
    private final Comparison comparison;
    private final Map<String, Pair> rows = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();

    Table(String name, String unit, String peer) {
        this(name, unit, peer, Comparison.RATIO);
    }

    /** Creates a table of times, whose last column says how many times as fast Lightraft is. */
    static Table ofTimes(String name, String unit, String peer) {
        return new Table(name, unit, peer, Comparison.SPEED);
    }

    private Table(String name, String unit, String peer, Comparison comparison) {
        this.comparison = comparison;
        this.name = name;
        this.unit = unit;
        this.peer = peer;
    }

    /** Returns the row with this title, which is added if it is new. */
    Pair row(String title) {
        return row(title, new Sample(peer + ": " + title));
    }

    /** The same for a row that shares the peer's figure with another. */
    Pair row(String title, Sample theirs) {
        return rows.computeIfAbsent(title, first -> new Pair(new Sample("Lightraft: " + title), theirs));
    }

    void addNote(String sentence) {
        notes.add(sentence);
    }

    boolean hasFailures() {
        return rows.values().stream().anyMatch(row -> row.ours.hasFailed() || row.theirs.hasFailed());
    }

    String markdown() {
        StringBuilder text =
                new StringBuilder(line(unit, "Lightraft", peer, comparison.heading)).append("|---|---|---|---|\n");
        rows.forEach((title, row) -> text.append(line(
                title,
                row.ours.medianAndRange("%,.0f"),
                row.theirs.medianAndRange("%,.0f"),
                comparison.of(row).medianAndRange("%.2f"))));
        notes.forEach(note -> text.append('\n').append(note).append('\n'));
        return text.toString();
    }

    private static String line(String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
