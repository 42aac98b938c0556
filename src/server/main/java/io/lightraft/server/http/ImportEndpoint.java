package io.lightraft.server.http;

import static io.lightraft.server.http.CommonParameters.TIMEOUT;

import io.lightraft.load.Loads;
import io.lightraft.load.Loads.ReceivedDatabase;
import io.lightraft.load.imports.ImportOptions;
import io.lightraft.load.imports.ImportResult;
import io.lightraft.load.imports.Importer;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.server.ClientWatch;
import io.lightraft.server.parameter.Arguments;
import io.lightraft.server.parameter.InvalidParameterException;
import io.lightraft.server.parameter.Parameter;
import io.lightraft.server.parameter.Parameters;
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

    private static final Parameter<Boolean> PROGRESS = Parameter.flag("progress");

    /** The name alone means true, as {@code --header} does. */
    private static final Parameter<String> HEADER = Parameter.choice("header", "true", "false", "match", "");

    private static final Parameter<Boolean> NO_HEADER = Parameter.flag("no-header");

    /** {@link ImportOptions} gives most of them their meaning. */
    static final Parameters PARAMETERS = Parameters.of(
                    Parameter.text("table"),
                    Parameter.text("name"),
                    Parameter.choice("format", "csv", "tsv", "json", "ndjson", "sqlite"),
                    Parameter.text("encoding"),
                    Parameter.text("delimiter"),
                    Parameter.text("quote"),
                    Parameter.count("skip"),
                    Parameter.count("skip-last"),
                    HEADER,
                    NO_HEADER,
                    Parameter.flag("ragged"),
                    Parameter.flag("exact"),
                    Parameter.flag("dry-run"),
                    Parameter.choice("decimal", "point", "comma", ".", ","),
                    Parameter.text("null"),
                    Parameter.text("text"),
                    Parameter.text("key"),
                    Parameter.flag("ignore-unknown"),
                    PROGRESS,
                    RunningImports.ID,
                    TIMEOUT)
            .and(ImportOptions.SESSION_SETTINGS.stream()
                    .map(setting -> Parameter.flag(setting.pragma()))
                    .toList());

    private static final String JSON = "application/json; charset=utf-8";

    private record Progress(String progress) {}

    private record Failure(String error, String code) {}

    private final Loads loads;
    private final ClientWatch clients;
    private final RunningImports imports;
    private final boolean onlyPreviews;

    /** @param onlyPreviews whether every request is a dry run */
    ImportEndpoint(Loads loads, ClientWatch clients, RunningImports imports, boolean onlyPreviews) {
        this.loads = loads;
        this.clients = clients;
        this.imports = imports;
        this.onlyPreviews = onlyPreviews;
    }

    @Override
    public void handle(HttpServletRequest request, Arguments query, HttpServletResponse response) throws IOException {
        response.setContentType(JSON);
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

    @Override
    public void refuse(HttpServletResponse response, RuntimeException failure) throws IOException {
        if (failure instanceof InvalidParameterException) {
            response.setStatus(HttpServletResponse.SC_BAD_REQUEST);
            response.setContentType(JSON);
            writeLine(response, new Failure(Replies.message(failure), Replies.code(failure)));
        } else {
            Replies.failure(response, failure);
        }
    }

    private ImportResult run(HttpServletRequest request, Arguments query, HttpServletResponse response)
            throws BadRequestException {
        clients.checkCapacity();
        // The body comes first: a client that is still sending would not read an error.
        try (RunningImports.Registration running = imports.register(query.get(RunningImports.ID));
                ReceivedDatabase upload = loads.receive(request.getInputStream(), request.getContentLengthLong())) {
            Importer importer = importer(query, response);
            running.continuesWith(importer);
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

    private Importer importer(Arguments query, HttpServletResponse response) {
        ImportOptions options = ImportOptions.of(name -> option(query, name));
        ReadOptions reading = CommonParameters.linearizable(query);
        Consumer<String> progress = query.isOn(PROGRESS) ? message -> report(response, message) : message -> {};
        return new Importer(loads, options, reading, progress);
    }

    private @Nullable String option(Arguments query, String name) {
        if (name.equals(HEADER.name())) {
            return header(query);
        }
        return onlyPreviews && name.equals("dry-run") ? "true" : query.text(name);
    }

    private static @Nullable String header(Arguments query) {
        String header = query.get(HEADER);
        Boolean none = query.get(NO_HEADER);
        if (none == null) {
            return "".equals(header) ? "true" : header;
        } else if (header != null) {
            throw HttpError.badRequest("header and no-header are both given. Give one of them.");
        }
        return String.valueOf(!none);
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
