package io.lightraft.server.hrana;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.server.BodyReader;
import io.lightraft.sql.api.KeyReusedException;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.SqlErrors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JsonGenerator;

/**
 * An error in the form that Hrana's clients read.
 *
 * @param code what programs tell errors apart by: the name of SQLite's primary result code, or one of our own
 * @param extendedCode the name of SQLite's extended result code, or of an {@link ErrorCode}; null if there is none
 */
public record HranaError(
        String message, String code, @Nullable String extendedCode) {

    private static final Logger log = LoggerFactory.getLogger(HranaError.class);

    HranaError(String message, String code) {
        this(message, code, null);
    }

    static HranaError busy(String message) {
        return of(SqlErrors.NOT_DONE, message);
    }

    static HranaError unknown(String message) {
        return of(SqlErrors.OUTCOME_UNKNOWN, message);
    }

    static HranaError tooLong(BodyReader.BodyTooLongException failure) {
        return new HranaError(String.valueOf(failure.getMessage()), "REQUEST_TOO_LONG");
    }

    /** Converts an error code of the engine, with its message. */
    static HranaError of(int code, String message) {
        String general = ErrorCode.generalNameOf(code);
        String specific = ErrorCode.nameOf(code);
        return new HranaError(message, general, specific.equals(general) ? null : specific);
    }

    /** Converts an exception of the engine. An unexpected one is logged, and the client is referred to the log. */
    static HranaError of(RuntimeException failure) {
        String message = String.valueOf(failure.getMessage());
        if (failure instanceof HranaException known) {
            return known.error();
        } else if (failure instanceof SqlFailure statement) {
            return of(statement.code(), message);
        } else if (failure instanceof ReplicaException.TooLarge) {
            return new HranaError(message, ErrorCode.nameOf(SqlErrors.REFUSED), "REQUEST_TOO_LARGE");
        } else if (failure instanceof ReplicaException replica) {
            return of(ErrorCode.of(replica), message);
        } else if (failure instanceof KeyReusedException) {
            return new HranaError(message, ErrorCode.nameOf(SqlErrors.KEY_REUSED));
        }
        log.error("A statement failed unexpectedly", failure);
        return unknown("outcome unknown: internal error while running the statement. See the node's log.");
    }

    void writeTo(JsonGenerator json) {
        json.writeStartObject();
        json.writeStringProperty("message", message);
        json.writeStringProperty("code", code);
        if (extendedCode != null) {
            json.writeStringProperty("extended_code", extendedCode);
        }
        json.writeEndObject();
    }
}
