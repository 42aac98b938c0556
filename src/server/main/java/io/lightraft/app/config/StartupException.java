package io.lightraft.app.config;

/** A node can't start. The message is one line that tells an operator what to change. */
public final class StartupException extends RuntimeException {

    public StartupException(String message) {
        super(message, null, false, false);
    }
}
