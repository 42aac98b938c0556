package io.lightraft.cli.remote;

import io.lightraft.jdbc.hrana.NodeResponse;
import io.lightraft.sql.text.Token;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Says what {@code load --replace} is about to discard. It never asks, because scripts run the command too. */
final class ReplaceWarning {

    private static final String TABLES = "SELECT name FROM pragma_table_list WHERE schema = 'main'"
            + " AND type IN ('table', 'virtual') AND name NOT GLOB 'sqlite_*' ORDER BY name";
    private static final int MAX_LISTED = 50;
    private static final Duration TIME_TO_CANCEL = Duration.ofSeconds(5);

    private ReplaceWarning() {}

    @SuppressWarnings("SystemConsoleNull") // JDK 22 to 24 have a console without a terminal; that only costs the pause
    static void print(Transfers node, PrintStream errors) throws IOException {
        JsonNode found = query(node, List.of(TABLES)).path(0);
        List<String> tables = found.path("values")
                .valueStream()
                .map(row -> row.path(0).asString())
                .toList();
        if (tables.isEmpty() && found.has("columns")) {
            return;
        }
        List<String> listed = tables.subList(0, Math.min(tables.size(), MAX_LISTED));
        errors.println("warning: --replace discards everything in the cluster, including all writes that the file"
                + " doesn't have. To reverse one statement and keep later writes, use the undo command instead.");
        if (!listed.isEmpty()) {
            JsonNode counts = query(
                    node,
                    listed.stream()
                            .map(table -> "SELECT count(*) FROM " + Token.quoted(table))
                            .toList());
            for (int i = 0; i < listed.size(); i++) {
                String rows = counts.path(i).at("/values/0/0").asString("an unknown number of");
                errors.println("  discarding table " + listed.get(i) + " with " + rows
                        + (rows.equals("1") ? " row" : " rows"));
            }
        }
        if (tables.size() > listed.size()) {
            errors.println("  discarding " + (tables.size() - listed.size()) + " more tables");
        }
        if (System.console() != null) {
            pause(errors);
        }
    }

    /** Returns no results if the node refuses the request: the load itself will report why. */
    private static JsonNode query(Transfers node, List<String> queries) throws IOException {
        try (NodeResponse response =
                node.upload("/db/query?timeout=5s", JsonMapper.shared().writeValueAsBytes(queries))) {
            return response.isOk()
                    ? JsonMapper.shared()
                            .readTree(response.body().readAllBytes())
                            .path("results")
                    : JsonMapper.shared().missingNode();
        }
    }

    private static void pause(PrintStream errors) throws InterruptedIOException {
        errors.println("Starting in " + TIME_TO_CANCEL.toSeconds() + " seconds; press Ctrl-C to cancel.");
        try {
            Thread.sleep(TIME_TO_CANCEL.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("cancelled. Nothing was changed");
        }
    }
}
