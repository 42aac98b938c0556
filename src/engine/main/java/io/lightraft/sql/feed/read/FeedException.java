package io.lightraft.sql.feed.read;

import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.SqlErrors;

/** A read of the feed can't succeed as it was asked for, on any node. */
public final class FeedException extends RuntimeException {

    public enum Reason {
        INVALID,
        /** The position was trimmed, or belongs to another history. */
        GONE,
        FORBIDDEN,
        CANCELLED
    }

    private final Reason reason;

    public FeedException(Reason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    static FeedException invalid(String message) {
        return new FeedException(Reason.INVALID, message);
    }

    /** Returns the code that clients get. */
    public int code() {
        return switch (reason) {
            case INVALID -> SqlErrors.ERROR;
            case GONE -> ErrorCode.POSITION_UNAVAILABLE.refine(SqlErrors.ERROR);
            case FORBIDDEN -> ErrorCode.READ_ONLY_USER.refine(SqlErrors.READONLY);
            case CANCELLED -> SqlErrors.INTERRUPT;
        };
    }

    public Reason reason() {
        return reason;
    }
}
