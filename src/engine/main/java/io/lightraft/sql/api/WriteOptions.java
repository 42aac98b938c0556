package io.lightraft.sql.api;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How a write is to be done.
 *
 * @param atomic whether the first failure undoes all statements and ends the request; otherwise each stands alone
 * @param timeout how long to wait for a leader or for other writers
 * @param endsWork whether the timeout is the client's own deadline, and so also stops a running statement
 * @param idempotencyKey up to 255 bytes. A write with a known key is not repeated, but gets the first write's result.
 *     If null, the write is done as often as it is sent
 */
public record WriteOptions(
        boolean atomic,
        Duration timeout,
        boolean endsWork,
        @Nullable String idempotencyKey) {

    public WriteOptions(boolean atomic, Duration timeout) {
        this(atomic, timeout, false, null);
    }

    public WriteOptions(boolean atomic, Duration timeout, @Nullable String idempotencyKey) {
        this(atomic, timeout, false, idempotencyKey);
    }
}
