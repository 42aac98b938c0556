package io.lightraft.cli.remote;

import io.lightraft.server.format.CellText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Puts a node's answer to an import into lines for the user. */
public final class ImportReport {

    private final JsonNode answer;

    public ImportReport(JsonNode answer) {
        this.answer = answer;
    }

    public boolean isDryRun() {
        return answer.path("dryRun").asBoolean(false);
    }

    /** Says how the file was read, and what became of its rows. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (answer.has("readAs")) {
            lines.add("Read as " + answer.path("readAs").asString());
        }
        for (JsonNode table : answer.path("tables")) {
            lines.add(summary(table));
            for (JsonNode row : table.path("firstRows")) {
                lines.add(row.valueStream().map(JsonNode::asString).collect(Collectors.joining(", ", "  ", "")));
            }
        }
        if (isDryRun()) {
            lines.add("Dry run: nothing was changed, and constraints were not checked.");
        }
        return lines.stream().map(CellText::onOneLine).toList();
    }

    public List<String> notes() {
        return answer.path("notes")
                .valueStream()
                .map(note -> CellText.onOneLine("note: " + note.asString()))
                .toList();
    }

    private String summary(JsonNode table) {
        long rows = table.path("rows").asLong();
        boolean created = table.path("created").asBoolean();
        String verb = isDryRun() ? "Would import" : "Imported";
        String noun = rows == 1 ? "row" : "rows";
        String kind = created ? "the new table" : "table";
        String name = table.path("name").asString();
        String columns = created || isDryRun() ? columns(table) : "";
        return String.format(Locale.ROOT, "%s %,d %s into %s %s%s", verb, rows, noun, kind, name, columns);
    }

    private static String columns(JsonNode table) {
        return table.path("columns")
                .valueStream()
                .map(ImportReport::nameAndType)
                .collect(Collectors.joining(", ", " (", ")"));
    }

    private static String nameAndType(JsonNode column) {
        String name = column.path("name").asString();
        String type = column.path("type").asString();
        return (name + " " + type).strip();
    }
}
