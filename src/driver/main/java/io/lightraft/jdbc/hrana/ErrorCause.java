package io.lightraft.jdbc.hrana;

import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** The causes of errors that the driver tells apart, named as a node names them. */
public enum ErrorCause {
    LOCK_NOT_AVAILABLE,
    POSITION_MOVED,
    POSITION_UNAVAILABLE,
    UPGRADE_PENDING,
    READ_ONLY_USER,
    DISK_FULL,
    REQUEST_TOO_LARGE,
    OUTCOME_UNKNOWN;

    static @Nullable ErrorCause of(ServerError error) {
        for (ErrorCause cause : values()) {
            if (cause.name().equals(error.specificCode())) {
                return cause;
            }
        }
        return null;
    }

    /** Notes this cause in an exception, whose class, state and chain of causes programs already rely on. */
    public void attachTo(SQLException exception) {
        exception.addSuppressed(new Note(this));
    }

    /** Whether this cause was attached to an exception of the driver. */
    public boolean explains(SQLException exception) {
        for (Throwable suppressed : exception.getSuppressed()) {
            if (suppressed instanceof Note note && note.errorCause == this) {
                return true;
            }
        }
        return false;
    }

    private static final class Note extends Exception {

        private final ErrorCause errorCause;

        Note(ErrorCause errorCause) {
            super("error code " + errorCause, null, false, false);
            this.errorCause = errorCause;
        }
    }
}
