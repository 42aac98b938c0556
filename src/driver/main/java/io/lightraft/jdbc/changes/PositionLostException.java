package io.lightraft.jdbc.changes;

import java.sql.SQLException;
import java.sql.SQLNonTransientException;

/** The feed can't continue at the reader's position: later changes were trimmed, or it is from another history. */
public final class PositionLostException extends SQLNonTransientException {

    PositionLostException(SQLException cause) {
        super(cause.getMessage(), "72000", cause);
    }
}
