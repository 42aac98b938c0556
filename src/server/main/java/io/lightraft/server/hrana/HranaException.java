package io.lightraft.server.hrana;

import jakarta.servlet.http.HttpServletResponse;

/** A request, or one of its statements, can't be run. Nothing of it was done. */
final class HranaException extends RuntimeException {

    private final int status;
    private final HranaError error;

    /**
     * @param status the HTTP status, used if the whole request fails
     */
    HranaException(int status, HranaError error) {
        super(error.message(), null, false, false);
        this.status = status;
        this.error = error;
    }

    HranaException(String message, String code) {
        this(HttpServletResponse.SC_BAD_REQUEST, new HranaError(message, code));
    }

    int status() {
        return status;
    }

    HranaError error() {
        return error;
    }
}
