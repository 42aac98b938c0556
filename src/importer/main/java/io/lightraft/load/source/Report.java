package io.lightraft.load.source;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** What was copied, what is different now, and what was left out. */
public final class Report {

    private final Map<String, Long> sourceRows = new LinkedHashMap<>();
    private final Map<String, Long> sequences = new LinkedHashMap<>();
    private final Map<String, List<String>> differences = new LinkedHashMap<>();
    private final List<String> leftOut = new ArrayList<>();
    private final Set<String> advice = new LinkedHashSet<>();

    void addTable(String name, long rows) {
        sourceRows.put(name, rows);
    }

    void addSequence(String name, long next) {
        sequences.put(name, next);
    }

    Set<String> sequences() {
        return sequences.keySet();
    }

    /** Notes how a column or key differs from the source's. Those with the same remark share a line. */
    void remark(String subject, String remark) {
        differences.computeIfAbsent(remark, key -> new ArrayList<>()).add(subject);
    }

    /** Adds something to do that concerns the whole database, unless it is there already. */
    void advise(String sentences) {
        advice.add(sentences);
    }

    void leaveOut(String description) {
        leftOut.add(description);
    }

    void leaveOut(String table, String description) {
        leaveOut("in " + table + ": " + description);
    }

    /** Returns the number of rows of each table, as the source counted them. */
    public Map<String, Long> sourceRows() {
        return sourceRows;
    }

    /** Returns the report's text, given the number of rows that the node has imported into each table. */
    public List<String> lines(Map<String, Long> importedRows) {
        int width = sourceRows.keySet().stream().mapToInt(String::length).reduce("table".length(), Math::max);
        List<String> lines = new ArrayList<>();
        lines.add(String.format("%-" + width + "s %14s %14s", "table", "source rows", "imported"));
        sourceRows.forEach((table, rows) -> lines.add(String.format(
                Locale.ROOT, "%-" + width + "s %,14d %,14d", table, rows, importedRows.getOrDefault(table, 0L))));
        addSection(
                lines,
                "Sequences, now tables from which Hibernate draws ids:",
                sequences.entrySet().stream()
                        .map(entry -> entry.getKey() + ": next_val is " + entry.getValue())
                        .toList());
        addSection(
                lines,
                "Different from the source:",
                differences.entrySet().stream()
                        .map(entry -> entry.getKey() + ": " + String.join(", ", entry.getValue()))
                        .toList());
        List<String> omitted = new ArrayList<>(leftOut);
        omitted.add("users, privileges and comments");
        addSection(lines, "Left out:", omitted);
        List<String> steps = new ArrayList<>(advice);
        if (!leftOut.isEmpty()) {
            steps.add(
                    "Write what was left out in SQLite's SQL, as a view, trigger, index or CHECK, or move it into the application.");
        }
        addSection(lines, "What to do next:", steps);
        return lines;
    }

    private static void addSection(List<String> lines, String heading, List<String> items) {
        if (!items.isEmpty()) {
            lines.add("");
            lines.add(heading);
            items.forEach(item -> lines.add("  " + item));
        }
    }
}
