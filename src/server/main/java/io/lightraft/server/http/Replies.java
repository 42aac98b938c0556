package io.lightraft.server.http;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.server.BodyReader;
import io.lightraft.server.http.result.ReplyFormat;
import io.lightraft.server.http.result.ResultWriter;
import io.lightraft.server.parameter.InvalidParameterException;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult.Failed;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes replies in their two forms: results as JSON, and a status with text. */
final class Replies {

    /** The header with the code of an error that a status reports. */
    static final String CODE_HEADER = "Lightraft-Error-Code";

    private static final String JSON = "application/json; charset=utf-8";

    private static final Logger log = LoggerFactory.getLogger(Replies.class);

    /** Runs the statements, and writes their results to a sink. */
    interface Work {
        void run(ResultSink sink) throws IOException;
    }

    private Replies() {}

    /**
     * Writes the results of a request that reads. A failure of the whole request becomes an HTTP status if nothing has
     * been sent yet; later it is reported in the body.
     */
    static void results(HttpServletResponse response, ReplyFormat format, ResultWriter.Kind kind, Work work)
            throws IOException {
        run(work, writer(response, format, kind), response);
    }

    /** Like {@link #results}, but sends them only when they are complete, with their length. */
    static void spooledResults(
            HttpServletResponse response, Path directory, ReplyFormat format, ResultWriter.Kind kind, Work work)
            throws IOException {
        response.setContentType(JSON);
        SpooledReply.send(response, directory, body -> run(work, new ResultWriter(body, format, kind), response));
    }

    private static void run(Work work, ResultWriter results, HttpServletResponse response) throws IOException {
        try {
            work.run(results);
            results.finish(null);
        } catch (ResultWriter.StopResultsException e) {
            results.finish(null);
        } catch (ReplicaException.Rejected e) {
            // A stale read, which rqlite's clients know as an error of the envelope. Nothing was read yet.
            results.finish(asResult(e));
        } catch (RuntimeException e) {
            if (!response.isCommitted()) {
                throw e;
            }
            if (!(e instanceof ReplicaException)) {
                log.error("A query failed unexpectedly", e);
            }
            results.finish(asResult(e));
        }
    }

    static ResultWriter writer(HttpServletResponse response, ReplyFormat format, ResultWriter.Kind kind)
            throws IOException {
        response.setContentType(JSON);
        return new ResultWriter(response.getOutputStream(), format, kind);
    }

    /** Answers a failure with its status, and its message as a line of text. Nothing may have been sent yet. */
    static void failure(HttpServletResponse response, RuntimeException failure) throws IOException {
        response.resetBuffer();
        int status = status(failure);
        if (status == HttpServletResponse.SC_INTERNAL_SERVER_ERROR) {
            log.error("A request failed unexpectedly", failure);
        }
        response.setHeader(CODE_HEADER, code(failure));
        if (failure instanceof ReplicaException.Busy) {
            response.setHeader("Retry-After", "1");
        }
        // The text quotes the request, so browsers must not treat it as HTML.
        response.setHeader("X-Content-Type-Options", "nosniff");
        text(response, status, message(failure) + "\n");
    }

    static void text(HttpServletResponse response, int status, String text) throws IOException {
        response.setStatus(status);
        response.setContentType("text/plain; charset=utf-8");
        response.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }

    static String message(Throwable failure) {
        String message = failure.getMessage();
        return message == null ? failure.getClass().getSimpleName() : message;
    }

    private static Failed asResult(RuntimeException failure) {
        int code = failure instanceof ReplicaException known ? ErrorCode.of(known) : SqlErrors.ERROR;
        return new Failed(code, message(failure));
    }

    static String code(RuntimeException failure) {
        if (failure instanceof HttpError error) {
            return error.code();
        } else if (failure instanceof BodyReader.BodyTooLongException) {
            return "REQUEST_TOO_LONG";
        } else if (failure instanceof ReplicaException known) {
            return ErrorCode.nameOf(ErrorCode.of(known));
        }
        return "HTTP_" + status(failure);
    }

    static int status(RuntimeException failure) {
        if (failure instanceof HttpError error) {
            return error.status();
        } else if (failure instanceof BodyReader.BodyTooLongException) {
            return HttpServletResponse.SC_REQUEST_ENTITY_TOO_LARGE;
        } else if (failure instanceof ReplicaException.Rejected || failure instanceof InvalidParameterException) {
            return HttpServletResponse.SC_BAD_REQUEST;
        } else if (failure instanceof ReplicaException) {
            // Not done, or only a read: trying again does no harm.
            return HttpServletResponse.SC_SERVICE_UNAVAILABLE;
        }
        return HttpServletResponse.SC_INTERNAL_SERVER_ERROR;
    }
}
