package io.lightraft.server.http;

import static io.lightraft.server.http.CommonParameters.FORMAT;
import static io.lightraft.server.http.CommonParameters.REDIRECT;
import static io.lightraft.server.http.CommonParameters.TIMEOUT;

import io.lightraft.backup.dump.SqlDump;
import io.lightraft.load.Loads;
import io.lightraft.load.Loads.ReceivedDatabase;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.server.ClientWatch;
import io.lightraft.server.access.User;
import io.lightraft.server.http.result.ResultWriter;
import io.lightraft.server.parameter.Arguments;
import io.lightraft.server.parameter.Parameter;
import io.lightraft.server.parameter.Parameters;
import io.lightraft.sql.Session;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.coyote.BadRequestException;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@code POST /db/load}: loads a SQLite file, or SQL text, of any length. With {@code replace} it replaces the existing
 * tables.
 */
final class LoadEndpoint implements ApiHandler.Endpoint {

    /**
     * The header that reports what was repaired in the database, and which parts of it can't be used. It is a header
     * because the body must keep the form that clients know.
     */
    static final String NOTES = "Lightraft-Notes";

    private static final Parameter<Boolean> REPLACE = Parameter.consent("replace");
    static final Parameters PARAMETERS =
            Parameters.of(REPLACE, TIMEOUT, REDIRECT).and(FORMAT);

    private static final int MAX_HEADER_CHARS = 4_000;
    private static final ObjectWriter JSON = JsonMapper.shared().writer().with(JsonWriteFeature.ESCAPE_NON_ASCII);

    private final Loads loads;
    private final ClientWatch clients;

    LoadEndpoint(Loads loads, ClientWatch clients) {
        this.loads = loads;
        this.clients = clients;
    }

    @Override
    public void handle(HttpServletRequest request, Arguments query, HttpServletResponse response) throws IOException {
        ReadOptions options = CommonParameters.linearizable(query);
        Replies.Work answer = load(request, query.isOn(REPLACE), options, response);
        Replies.results(response, CommonParameters.format(query), ResultWriter.Kind.READ, answer);
    }

    /**
     * Loads the body, and returns what writes the answer. An unknown outcome is reported in the result, not by a status:
     * after an error status some clients would repeat the request.
     */
    private Replies.Work load(
            HttpServletRequest request, boolean replace, ReadOptions options, HttpServletResponse response)
            throws BadRequestException {
        clients.checkCapacity();
        Session session = new Session();
        User.applyTo(session, request);
        try (ReceivedDatabase received = loads.receive(request.getInputStream(), request.getContentLengthLong())) {
            Runnable answered = clients.watch(request, session::cancel);
            try {
                Optional<StatementResult.Changed> last = received.load(session, replace, options);
                if (!received.notes().isEmpty()) {
                    response.setHeader(NOTES, inHeader(received.notes()));
                }
                List<String> report = received.report();
                return sink -> {
                    if (last.isPresent()) {
                        sink.changed(last.get().rowsAffected(), last.get().lastInsertRowid());
                    }
                    writeReport(report, sink);
                };
            } catch (SqlFailure e) {
                return sink -> sink.failed(e.code(), Replies.message(e));
            } catch (ReplicaException.OutcomeUnknown e) {
                return sink -> sink.failed(SqlErrors.OUTCOME_UNKNOWN, Replies.message(e));
            } catch (OutOfMemoryError e) {
                return sink -> sink.failed(SqlErrors.OUTCOME_UNKNOWN, "outcome unknown: " + e.getMessage());
            } finally {
                answered.run();
            }
        } catch (BadRequestException e) {
            throw e; // the client is gone, or its body ends too early
        } catch (IOException e) {
            throw new HttpError(HttpError.INSUFFICIENT_STORAGE, "not loaded: " + e.getMessage());
        }
    }

    /** Writes the notes as JSON in plain ASCII, for a header. */
    private static String inHeader(List<String> notes) {
        List<String> first = new ArrayList<>();
        int characters = 0;
        for (String note : notes) {
            String escaped = JSON.writeValueAsString(note);
            characters += escaped.length() + 1;
            if (characters > MAX_HEADER_CHARS) {
                first.add(JSON.writeValueAsString(
                        (notes.size() - first.size()) + " more; see the log of the node that received the request"));
                break;
            }
            first.add(escaped);
        }
        return "[" + String.join(",", first) + "]";
    }

    private static void writeReport(List<String> report, ResultSink sink) throws IOException {
        if (!report.isEmpty()) {
            sink.columns(List.of(new Column(SqlDump.REPORT_COLUMN, null)));
            for (String line : report) {
                sink.row(new Object[] {line});
            }
            sink.endOfRows();
        }
    }
}
