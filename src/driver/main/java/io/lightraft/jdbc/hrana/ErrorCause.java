package io.lightraft.jdbc.hrana;

import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The causes of errors that the driver tells apart, named as a node names them. Older nodes, and writes under older
 * rules, report only the general code. Their messages can't change any more, so this table has them: it is the only
 * place where a client reads one of Lightraft's messages.
 */
public enum ErrorCause {
    LOCK_NOT_AVAILABLE("database is locked: another transaction holds the write lock (NOWAIT)", "SQLITE_BUSY"),
    POSITION_MOVED("consumer position has moved", "BLOCKED"),
    POSITION_UNAVAILABLE("position is no longer available", "BLOCKED", "SQLITE_ERROR"),
    UPGRADE_PENDING("the change feed needs version 5 of the rules", "BLOCKED", "SQLITE_ERROR"),
    READ_ONLY_USER("this user may only read", "SQLITE_READONLY", "BLOCKED"),
    REQUEST_TOO_LARGE("this request needs more memory", "BLOCKED"),
    OUTCOME_UNKNOWN("outcome unknown");

    /** What precedes the phrase of {@link #READ_ONLY_USER} if a write was refused. */
    private static final String READ_ONLY = "attempt to write a readonly database: ";

    private final String oldBeginning;
    private final List<String> oldCodes;

    ErrorCause(String oldBeginning, String... oldCodes) {
        this.oldBeginning = oldBeginning;
        this.oldCodes = List.of(oldCodes);
    }

    static @Nullable ErrorCause of(ServerError error) {
        for (ErrorCause cause : values()) {
            if (cause.name().equals(error.specificCode())) {
                return cause;
            }
        }
        for (ErrorCause cause : values()) {
            boolean codeFits = error.code().isEmpty() || cause.oldCodes.contains(error.code());
            if (codeFits && cause.begins(error.message())) {
                return cause;
            }
        }
        return null;
    }

    private boolean begins(String message) {
        return message.startsWith(oldBeginning, message.startsWith(READ_ONLY) ? READ_ONLY.length() : 0);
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
