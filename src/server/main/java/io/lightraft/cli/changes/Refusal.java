package io.lightraft.cli.changes;

import java.io.IOException;

/** A failure that retrying won't cure, so it ends the command. */
class Refusal extends IOException {

    /** Changes were trimmed before they were read. Only a new snapshot helps. */
    static final class PositionLost extends Refusal {
        PositionLost(String message) {
            super(message);
        }
    }

    Refusal(String message) {
        super(message);
    }

    /** Returns the exception for a node's HTTP status: a refusal, unless the failure may pass. */
    static IOException ifPermanent(int status, String message) {
        if (status == 410) {
            return new PositionLost(message);
        }
        return status >= 500 || status == 408 || status == 429 ? new IOException(message) : new Refusal(message);
    }
}
