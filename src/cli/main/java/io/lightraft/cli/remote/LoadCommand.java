package io.lightraft.cli.remote;

import io.lightraft.backup.dump.DatabaseSnapshot;
import io.lightraft.backup.dump.SqlDump;
import io.lightraft.jdbc.hrana.NodeResponse;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The command {@code load [--replace] [URL] FILE}: loads a database or SQL text into a running cluster. */
@Command(
        name = "load",
        description = {
            "Load a SQLite database or SQL text into a running cluster.",
            "FILE may be compressed with gzip. A database may be in use by other programs."
        })
public final class LoadCommand extends FileCommand {

    @Option(
            names = "--replace",
            arity = "0",
            description = "Discard the cluster's existing tables, and list them first.")
    private boolean replace;

    @Override
    void run(Transfers node, Path file) throws IOException {
        if (replace && Files.exists(file)) {
            ReplaceWarning.print(node, errors);
        }
        if (!DatabaseSnapshot.isDatabase(file)) {
            load(node, file);
            return;
        }
        try (DatabaseSnapshot snapshot = DatabaseSnapshot.take(file)) {
            load(node, snapshot.file());
        }
    }

    private void load(Transfers node, Path file) throws IOException {
        try (NodeResponse response = upload(node, file)) {
            JsonNode results = results(Transfers.body(response));
            JsonNode error = results.at("/0/error");
            if (!error.isMissingNode()) {
                throw new IOException(error.asString());
            }
            String notes = Objects.requireNonNullElse(response.header("Lightraft-Notes"), "[]");
            JsonMapper.shared().readTree(notes).forEach(note -> errors.println("note: " + note.asString()));
            results.at("/1/values").forEach(row -> report(row.path(0).asString()));
        }
    }

    private static JsonNode results(InputStream body) throws IOException {
        try {
            JsonNode results = JsonMapper.shared().readTree(body).path("results");
            if (results.isArray()) {
                return results;
            }
            throw OutcomeUnknownException.ofForeignResponse(null);
        } catch (JacksonException e) {
            throw OutcomeUnknownException.ofForeignResponse(e);
        }
    }

    /** A warning is seen even if the output is redirected. */
    private void report(String line) {
        (line.startsWith(SqlDump.WARNING) ? errors : out).println(line);
    }

    /** Sends the file. If the connection breaks after the upload, reports that the outcome is unknown. */
    private NodeResponse upload(Transfers node, Path file) throws IOException {
        long bytes = Files.size(file);
        TransferProgress content = new TransferProgress(Files.newInputStream(file), bytes, errors);
        try (content) {
            long length = bytes == 0 ? Transfers.UNKNOWN_LENGTH : bytes; // a pipe has the size 0
            return node.upload(replace ? "/db/load?replace" : "/db/load", content, length);
        } catch (IOException e) {
            if (!content.isComplete()) {
                throw e; // a node never loads an incomplete upload
            }
            throw new OutcomeUnknownException(
                    "outcome unknown: the connection was lost before the node responded. Check whether the file was"
                            + " loaded before retrying (" + e.getMessage() + ")",
                    e);
        }
    }
}
