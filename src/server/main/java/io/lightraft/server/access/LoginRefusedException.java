package io.lightraft.server.access;

/** A request may not go on: its login is missing or wrong, can't be checked now, or lacks the role. */
public final class LoginRefusedException extends RuntimeException {

    private final int status;
    private final String code;
    private final int retryAfterSeconds;

    LoginRefusedException(int status, String code, String message, int retryAfterSeconds) {
        super(message, null, false, false);
        this.status = status;
        this.code = code;
        this.retryAfterSeconds = retryAfterSeconds;
    }

    LoginRefusedException(int status, String code, String message) {
        this(status, code, message, 0);
    }

    /** The HTTP status. */
    public int status() {
        return status;
    }

    public String code() {
        return code;
    }

    /** How long the client has to wait after too many wrong logins; otherwise 0. */
    public int retryAfterSeconds() {
        return retryAfterSeconds;
    }
}
