package io.lightraft.cli.changes;

import java.io.IOException;

/** A failure that retrying won't cure, so it ends the command. */
final class Refusal extends IOException {

    Refusal(String message) {
        super(message);
    }

    /** Returns the exception for a node's HTTP status: a refusal, unless the failure may pass. */
    static IOException ifPermanent(int status, String message) {
        return status >= 500 || status == 408 || status == 429 ? new IOException(message) : new Refusal(message);
    }
}
