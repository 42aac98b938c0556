package io.lightraft.raft.confchange;

/** Thrown when the current configuration does not allow a membership change. */
public final class ConfChangeException extends RuntimeException {

    ConfChangeException(String message) {
        super(message);
    }
}
