package io.lightraft.sql.connection;

import io.lightraft.sql.command.SqlErrors;
import java.sql.SQLException;
import org.springframework.core.NestedExceptionUtils;

/**
 * A fault that stops this node, while others may continue: its disk, file or memory failed, or it doesn't understand an
 * entry. It is never the result of a statement. The transaction was rolled back.
 */
public final class NodeFault extends RuntimeException {

    public NodeFault(String message) {
        super(message);
    }

    public NodeFault(String message, Throwable cause) {
        super(message, cause);
    }

    /** Returns the message of the root cause, without the driver's wrapping if it is SQLite's. */
    public static String reason(Exception e) {
        Throwable cause = NestedExceptionUtils.getMostSpecificCause(e);
        return cause instanceof SQLException sql ? SqlErrors.message(sql) : String.valueOf(cause.getMessage());
    }
}
