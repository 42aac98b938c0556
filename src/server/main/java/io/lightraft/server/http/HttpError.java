package io.lightraft.server.http;

import io.lightraft.sql.command.ErrorCode;

/** Ends a request with a status and a line of text. */
final class HttpError extends RuntimeException {

    /** The status for a full disk: 507, Insufficient Storage. */
    static final int INSUFFICIENT_STORAGE = 507;

    private final int status;
    private final String code;

    HttpError(int status, String message) {
        this(status, "HTTP_" + status, message);
    }

    /** Reports a statement's failure by a status. */
    HttpError(int status, int code, String message) {
        this(status, ErrorCode.nameOf(code), message);
    }

    private HttpError(int status, String code, String message) {
        super(message, null, false, false);
        this.code = code;
        this.status = status;
    }

    static HttpError badRequest(String message) {
        return new HttpError(400, message);
    }

    int status() {
        return status;
    }

    String code() {
        return code;
    }

    /** The line of text. */
    String text() {
        return String.valueOf(getMessage());
    }
}
