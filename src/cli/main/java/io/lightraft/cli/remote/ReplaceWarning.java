package io.lightraft.cli.remote;

import io.lightraft.jdbc.hrana.NodeResponse;
import io.lightraft.sql.schema.ClusterSchema;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.text.Token;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Says what {@code load --replace} is about to discard. It never asks, because scripts run the command too. */
final class ReplaceWarning {

    private static final String QUERY_PATH = "/db/query?timeout=5s";
    private static final int MAX_LISTED = 50;
    private static final Duration TIME_TO_CANCEL = Duration.ofSeconds(5);

    private ReplaceWarning() {}

    @SuppressWarnings("SystemConsoleNull") // Java 25 has no console without a terminal
    static void print(Transfers node, PrintStream errors) throws IOException {
        Optional<List<String>> tables = tables(node);
        boolean isKnownToBeEmpty = tables.isPresent() && tables.get().isEmpty();
        if (isKnownToBeEmpty) {
            return;
        }
        errors.println("warning: --replace discards everything in the cluster, including all writes that the file"
                + " doesn't have. To reverse one statement and keep later writes, use the undo command instead.");
        if (tables.isPresent()) {
            list(tables.get(), node, errors);
        }
        if (System.console() != null) {
            pause(errors);
        }
    }

    /** Returns empty if the node doesn't tell. The load itself will report why. */
    private static Optional<List<String>> tables(Transfers node) {
        try {
            return Optional.of(ClusterSchema.read(new HttpQueries(node, QUERY_PATH), SchemaReader::tableNames));
        } catch (IOException | JacksonException e) {
            return Optional.empty();
        }
    }

    private static void list(List<String> tables, Transfers node, PrintStream errors) throws IOException {
        List<String> listed = tables.subList(0, Math.min(tables.size(), MAX_LISTED));
        JsonNode counts = query(
                node,
                listed.stream()
                        .map(table -> "SELECT count(*) FROM " + Token.quoted(table))
                        .toList());
        for (int i = 0; i < listed.size(); i++) {
            String rows = counts.path(i).at("/values/0/0").asString("an unknown number of");
            errors.println(
                    "  discarding table " + listed.get(i) + " with " + rows + (rows.equals("1") ? " row" : " rows"));
        }
        if (tables.size() > listed.size()) {
            errors.println("  discarding " + (tables.size() - listed.size()) + " more tables");
        }
    }

    /** Returns no results if the node refuses the request: the load itself will report why. */
    private static JsonNode query(Transfers node, List<String> queries) throws IOException {
        try (NodeResponse response = node.upload(QUERY_PATH, JsonMapper.shared().writeValueAsBytes(queries))) {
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
