package io.lightraft.jdbc.hrana;

import java.io.IOException;

/**
 * A node refused a whole request, for example for lack of a login. It had no effect, unless the code says otherwise.
 */
public final class RefusedException extends IOException {

    private final ServerError error;

    public RefusedException(ServerError error) {
        super(error.message());
        this.error = error;
    }

    public ServerError error() {
        return error;
    }
}
