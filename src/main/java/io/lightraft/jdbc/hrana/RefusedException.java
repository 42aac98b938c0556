package io.lightraft.jdbc.hrana;

import java.io.IOException;

/**
 * A node refused a whole request, for example for lack of a login. It had no effect, unless the code says otherwise.
 */
public final class RefusedException extends IOException {

    private final int status;
    private final ServerError error;

    RefusedException(int status, ServerError error) {
        super(error.message());
        this.status = status;
        this.error = error;
    }

    /** Returns the HTTP status code. */
    public int status() {
        return status;
    }

    public ServerError error() {
        return error;
    }
}
