package io.lightraft.server.parameter;

/** A URL has a parameter that its route doesn't take, or a wrong value. Every route answers it with status 400. */
public final class InvalidParameterException extends RuntimeException {

    InvalidParameterException(String problem) {
        super(problem, null, false, false);
    }

    /** Returns the message for the client. */
    public String text() {
        return String.valueOf(getMessage());
    }
}
