package io.lightraft.jdbc.resend;

import io.lightraft.jdbc.hrana.NodeException;
import io.lightraft.jdbc.hrana.ServerError;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** How one attempt to send a request ended. */
public enum Result {
    /** No node could be reached. */
    NO_NODE,
    /** The request was not sent completely. */
    NOT_SENT,
    /** The connection broke before the answer arrived. */
    BROKEN,
    /** The driver stopped waiting for the answer: the call timed out or was cancelled. */
    ABANDONED,
    /** The node refused the whole request. */
    REFUSED,
    /** The node is stopping, or knows no leader. */
    UNAVAILABLE,
    /** The node doesn't know the stream. A proxy that sends a request twice causes this too. */
    EXPIRED,
    /** The node doesn't know whether the write was applied. */
    UNCERTAIN,
    /** This attempt got no lock or no quorum, or the transaction was rolled back. */
    BUSY,
    /** This attempt failed for a reason that says nothing about earlier ones, such as a timeout or a full disk. */
    FAILED,
    /** The statement succeeded, or SQLite rejected it. The cluster keeps such a result with the idempotency key. */
    DECIDED;

    /** Classifies an answer by its first error. */
    public static Result of(@Nullable ServerError error) {
        if (error == null) {
            return DECIDED;
        } else if (error.isNodeUnavailable()) {
            return UNAVAILABLE;
        }
        return switch (error.code()) {
            case ServerError.STREAM_EXPIRED -> EXPIRED;
            case ServerError.UNKNOWN -> UNCERTAIN;
            case ServerError.BUSY, "SQLITE_LOCKED" -> BUSY;
            case "SQLITE_ERROR", "SQLITE_CONSTRAINT", "SQLITE_MISMATCH" -> DECIDED;
            default -> FAILED;
        };
    }

    /** Classifies a failure after a node was reached. */
    public static Result of(IOException failure) {
        if (!(failure instanceof NodeException unanswered)) {
            return REFUSED;
        }
        return switch (unanswered.reason()) {
            case NOT_SENT -> NOT_SENT;
            case BROKEN -> BROKEN;
            case TIMED_OUT, CANCELLED -> ABANDONED;
        };
    }
}
