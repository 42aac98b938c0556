package io.lightraft.sql.api;

/** An idempotency key was reused with a different request. Nothing was done. */
public final class KeyReusedException extends RuntimeException {

    public KeyReusedException(String message) {
        super(message, null, false, false);
    }
}
