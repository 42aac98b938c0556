package io.lightraft.node.transport.frame;

import java.io.IOException;

/** A peer sent a line that is not a valid frame. Only the stream with that line is closed. */
public final class ProtocolException extends IOException {

    public ProtocolException(String message) {
        super(message);
    }

    ProtocolException(String message, Throwable cause) {
        super(message, cause);
    }
}
