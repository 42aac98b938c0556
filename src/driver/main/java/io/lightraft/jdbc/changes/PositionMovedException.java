package io.lightraft.jdbc.changes;

import java.sql.SQLException;
import java.sql.SQLNonTransientException;

/** Another reader with the same name has consumed the batch already. Roll back, and poll again. */
public final class PositionMovedException extends SQLNonTransientException {

    PositionMovedException(SQLException cause) {
        super(cause.getMessage(), "55000", cause);
    }
}
