package io.lightraft.sql.plan;

import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.WriteOptions;

/**
 * The idempotency key of a session's current request. It belongs to the request's first write or COMMIT, which is done
 * once however often it is sent. Any further one is refused, as it would be done again. Confined to the request.
 */
public final class RequestKey {

    private final String text;
    private boolean taken;

    public RequestKey(String text) {
        this.text = text;
    }

    /** Takes the key for a COMMIT. */
    public String take() {
        if (taken) {
            throw StatementPlan.notOneWrite();
        }
        taken = true;
        return text;
    }

    /** Takes the key for a write outside of a transaction. */
    public WriteOptions take(boolean atomic, ReadOptions options) {
        return new WriteOptions(atomic, options.timeout(), options.endsWork(), take());
    }
}
