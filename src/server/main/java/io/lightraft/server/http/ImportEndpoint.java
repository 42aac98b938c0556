package io.lightraft.server.http;

import io.lightraft.load.Loads;
import io.lightraft.load.Loads.ReceivedDatabase;
import io.lightraft.load.imports.ImportOptions;
import io.lightraft.load.imports.ImportResult;
import io.lightraft.load.imports.Importer;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.server.ClientWatch;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.function.Consumer;
import org.apache.coyote.BadRequestException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@code POST /db/import}: imports the body into a table. With {@code progress}, a long import is answered with lines
 * of JSON, the last of which is the result or the error.
 */
final class ImportEndpoint implements ApiHandler.Endpoint {

    private record Progress(String progress) {}

    private record Failure(String error, String code) {}

    private final Loads loads;
    private final ClientWatch clients;
    private final boolean onlyPreviews;

    /** @param onlyPreviews whether every request is a dry run */
    ImportEndpoint(Loads loads, ClientWatch clients, boolean onlyPreviews) {
        this.loads = loads;
        this.clients = clients;
        this.onlyPreviews = onlyPreviews;
    }

    @Override
    public void handle(HttpServletRequest request, QueryString query, HttpServletResponse response) throws IOException {
        response.setContentType("application/json; charset=utf-8");
        try {
            writeLine(response, run(request, query, response));
        } catch (ReplicaException | HttpError e) {
            if (!response.isCommitted()) {
                // Not 503 for an unknown outcome, after which clients would send the rows again.
                response.setStatus(
                        e instanceof ReplicaException.OutcomeUnknown
                                ? HttpServletResponse.SC_INTERNAL_SERVER_ERROR
                                : Replies.status(e));
            }
            writeLine(response, new Failure(Replies.message(e), Replies.code(e)));
        }
    }

    private ImportResult run(HttpServletRequest request, QueryString query, HttpServletResponse response)
            throws BadRequestException {
        clients.checkCapacity();
        // The body comes first: a client that is still sending would not read an error.
        try (ReceivedDatabase upload = loads.receive(request.getInputStream(), request.getContentLengthLong())) {
            Importer importer = importer(query, response);
            Runnable answered = clients.watch(request, importer::cancel);
            try {
                return importer.run(upload.file());
            } finally {
                answered.run();
            }
        } catch (BadRequestException e) {
            throw e; // the client is gone, or its body ends too early
        } catch (IOException e) {
            throw new HttpError(HttpError.INSUFFICIENT_STORAGE, "not imported: " + e.getMessage());
        }
    }

    private Importer importer(QueryString query, HttpServletResponse response) {
        ImportOptions options = ImportOptions.of(name -> option(query, name));
        ReadOptions reading = new ReadOptions(ReadLevel.LINEARIZABLE, null, query.timeout(), query.hasTimeout());
        Consumer<String> progress = query.has("progress") ? message -> report(response, message) : message -> {};
        return new Importer(loads, options, reading, progress);
    }

    private @Nullable String option(QueryString query, String name) {
        return onlyPreviews && name.equals("dry-run") ? "true" : query.get(name);
    }

    private static void report(HttpServletResponse response, String message) {
        try {
            writeLine(response, new Progress(message));
            response.flushBuffer();
        } catch (IOException e) {
            throw new ReplicaException.Rejected("the client has disconnected. Nothing was imported.");
        }
    }

    private static void writeLine(HttpServletResponse response, Object value) throws IOException {
        response.getOutputStream().write(JsonMapper.shared().writeValueAsBytes(value));
        response.getOutputStream().write('\n');
    }
}
