package io.lightraft.server.hrana;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.server.BodyReader;
import io.lightraft.sql.api.KeyReusedException;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.command.SqlErrors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JsonGenerator;

/**
 * An error in the form that Hrana's clients read.
 *
 * @param code what programs tell errors apart by: the name of SQLite's primary result code, or one of our own
 * @param extendedCode the name of SQLite's extended result code; null if there is none
 */
public record HranaError(
        String message, String code, @Nullable String extendedCode) {

    /** The code for requests of which nothing was done, so that they can be repeated. */
    private static final String BUSY = "SQLITE_BUSY";

    private static final String UNKNOWN = "OUTCOME_UNKNOWN";
    private static final String BLOCKED = "BLOCKED";
    private static final Logger log = LoggerFactory.getLogger(HranaError.class);

    HranaError(String message, String code) {
        this(message, code, null);
    }

    static HranaError busy(String message) {
        return new HranaError(message, BUSY);
    }

    static HranaError unknown(String message) {
        return new HranaError(message, UNKNOWN);
    }

    static HranaError blocked(String message) {
        return new HranaError(message, BLOCKED);
    }

    static HranaError tooLong(BodyReader.BodyTooLongException failure) {
        return new HranaError(String.valueOf(failure.getMessage()), "REQUEST_TOO_LONG");
    }

    static HranaError ofArguments(String message) {
        return new HranaError(message, "ARGS_INVALID");
    }

    /** Converts an error code of the engine, with its message. */
    static HranaError of(int code, String message) {
        return switch (code) {
            case SqlErrors.REFUSED -> blocked(message);
            case SqlErrors.NOT_DONE -> busy(message);
            case SqlErrors.OUTCOME_UNKNOWN -> unknown(message);
            case SqlErrors.TIMED_OUT -> new HranaError(message, SqlErrors.name(SqlErrors.INTERRUPT));
            case SqlErrors.RANGE -> ofArguments(message);
            default ->
                code > 0xFF
                        ? new HranaError(message, SqlErrors.name(code & 0xFF), SqlErrors.name(code))
                        : new HranaError(message, SqlErrors.name(code));
        };
    }

    /** Converts an exception of the engine. */
    static HranaError of(RuntimeException failure) {
        String message = String.valueOf(failure.getMessage());
        if (failure instanceof HranaException known) {
            return known.error();
        } else if (failure instanceof SqlFailure statement) {
            return of(statement.code(), message);
        } else if (failure instanceof ReplicaException.OutcomeUnknown) {
            return unknown(message);
        } else if (failure instanceof ReplicaException.Rejected) {
            return blocked(message);
        } else if (failure instanceof ReplicaException) {
            return busy(message);
        } else if (failure instanceof KeyReusedException) {
            return new HranaError(message, "IDEMPOTENCY_KEY_REUSED");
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
