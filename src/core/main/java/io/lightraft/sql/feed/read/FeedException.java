package io.lightraft.sql.feed.read;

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

    public Reason reason() {
        return reason;
    }
}
