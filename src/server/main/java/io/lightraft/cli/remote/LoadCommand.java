package io.lightraft.cli.remote;

import io.lightraft.backup.dump.DatabaseSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The command {@code load [--replace] [URL] FILE}: loads a database or SQL text into a running cluster. */
public final class LoadCommand {

    public static final String NAME = "load";

    private static final String REPLACE = "--replace";

    public static final String USAGE = """
            load [--replace] [URL] FILE    loads FILE into a running cluster: a SQLite database, which others may be using, or
                                           SQL text; either may be packed with gzip
            --replace                      gives up the tables that are there for it
            """ + RemoteCommand.OPTIONS;

    private final PrintStream errors;

    public LoadCommand(PrintStream errors) {
        this.errors = errors;
    }

    /**
     * Runs the command.
     *
     * @param properties looks up system properties, as for a node's start
     * @return the exit code: 0 if the cluster has loaded the file, or 1 with the reason printed if it has not or the
     *     outcome is unknown
     */
    public int run(List<String> arguments, UnaryOperator<@Nullable String> properties) {
        return new RemoteCommand(NAME, USAGE, Set.of(REPLACE), errors)
                .run(arguments, properties, (node, file, flags) -> load(node, file, flags.contains(REPLACE)));
    }

    private void load(RemoteNode node, Path file, boolean replace) throws IOException, InterruptedException {
        if (!DatabaseSnapshot.isDatabase(file)) {
            send(node, file, replace);
            return;
        }
        try (DatabaseSnapshot snapshot = DatabaseSnapshot.take(file)) {
            send(node, snapshot.file(), replace);
        }
    }

    private void send(RemoteNode node, Path file, boolean replace) throws IOException, InterruptedException {
        long bytes = Files.size(file);
        AtomicReference<@Nullable TransferProgress> sent = new AtomicReference<>();
        BodyPublisher body = BodyPublishers.ofInputStream(() -> {
            TransferProgress progress = open(file, bytes);
            sent.set(progress);
            return progress;
        });
        HttpRequest.Builder request = node.request("/db/load" + (replace ? "?replace" : ""))
                .POST(bytes == 0 ? body : BodyPublishers.fromPublisher(body, bytes));
        HttpResponse<InputStream> response = RemoteNode.checked(answer(node, request, sent::get));
        try (InputStream answer = response.body()) {
            JsonNode error = new JsonMapper().readTree(answer).at("/results/0/error");
            if (!error.isMissingNode()) {
                throw new IOException(error.asString());
            }
        }
        String notes = response.headers().firstValue("Lightraft-Notes").orElse("[]");
        new JsonMapper().readTree(notes).forEach(note -> errors.println("note: " + note.asString()));
    }

    /**
     * Sends the request. If the connection breaks after the upload, reports that the outcome is unknown.
     *
     * @param sent supplies the upload's progress, or null if the upload hasn't started
     */
    private static HttpResponse<InputStream> answer(
            RemoteNode node, HttpRequest.Builder request, Supplier<@Nullable TransferProgress> sent)
            throws IOException, InterruptedException {
        try {
            return node.exchange(request);
        } catch (IOException e) {
            TransferProgress progress = sent.get();
            if (progress == null || !progress.isComplete()) {
                throw e; // a node never loads an incomplete upload
            }
            throw new IOException(
                    "the node was lost before it answered, so it is not known whether it loaded the file. Look at the"
                            + " tables before you try again (" + e.getMessage() + ")",
                    e);
        }
    }

    private TransferProgress open(Path file, long bytes) {
        try {
            return new TransferProgress(Files.newInputStream(file), bytes, errors);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
