package io.lightraft.jdbc.hrana;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A node did not answer a request. */
public final class NodeException extends IOException {

    public enum Reason {
        /** Nothing was sent, because no node could be reached or none was ready. */
        NOT_SENT,
        /** The connection broke before the answer arrived. */
        BROKEN,
        /** The deadline passed. */
        TIMED_OUT,
        /** Another thread cancelled the request. */
        CANCELLED
    }

    private final Reason reason;

    public NodeException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
