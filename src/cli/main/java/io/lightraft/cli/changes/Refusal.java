package io.lightraft.cli.changes;

import static java.net.HttpURLConnection.HTTP_CLIENT_TIMEOUT;
import static java.net.HttpURLConnection.HTTP_GONE;
import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;

import java.io.IOException;

/** A failure that retrying won't cure, so it ends the command. */
class Refusal extends IOException {

    private static final int HTTP_TOO_MANY_REQUESTS = 429;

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
        if (status == HTTP_GONE) {
            return new PositionLost(message);
        }
        boolean mayPass =
                status >= HTTP_INTERNAL_ERROR || status == HTTP_CLIENT_TIMEOUT || status == HTTP_TOO_MANY_REQUESTS;
        return mayPass ? new IOException(message) : new Refusal(message);
    }
}
