package io.lightraft.server.hrana;

import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

/** The {@code Idempotency-Key} of a request. It belongs to one write, which is done once however often it is sent. */
final class IdempotencyHeader {

    static final String NAME = "Idempotency-Key";

    private final String key;
    private boolean taken;

    IdempotencyHeader(String key) {
        this.key = key;
    }

    /** Returns the request's key, or null if it has none. */
    static @Nullable IdempotencyHeader of(HttpServletRequest request) {
        String key = request.getHeader(NAME);
        return key == null ? null : new IdempotencyHeader(key);
    }

    /**
     * Returns the key, for the one write that it belongs to.
     *
     * @throws HranaException if the key has already been taken
     */
    String take() {
        if (taken) {
            throw notOneWrite();
        }
        taken = true;
        return key;
    }

    static HranaException notOneWrite() {
        return new HranaException(
                "with an Idempotency-Key, a request has to be one write: a statement, or a batch that is a transaction."
                        + " This statement was not run; send it without the key, or by itself.",
                "BLOCKED");
    }
}
