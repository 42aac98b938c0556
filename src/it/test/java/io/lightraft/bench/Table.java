package io.lightraft.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Lightraft's figures beside a peer's, with their ratios. */
final class Table {

    record Pair(Sample ours, Sample theirs) {}

    /** The name of its place in the {@link ResultsPage}. */
    final String name;

    private final String unit;
    private final String peer;
    private final Map<String, Pair> rows = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();

    Table(String name, String unit, String peer) {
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
        StringBuilder text = new StringBuilder(line(unit, "Lightraft", peer, "ratio")).append("|---|---|---|---|\n");
        rows.forEach((title, row) -> text.append(line(
                title,
                row.ours.medianAndRange("%,.0f"),
                row.theirs.medianAndRange("%,.0f"),
                row.ours.relativeTo(row.theirs).medianAndRange("%.2f"))));
        notes.forEach(note -> text.append('\n').append(note).append('\n'));
        return text.toString();
    }

    private static String line(String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
