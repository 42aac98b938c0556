package io.lightraft.common;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** The answer to a request that has been sent. Used by one thread, which must close it. */
public interface PendingAnswer<T> extends AutoCloseable {

    /**
     * Waits for the answer. Empty if it has not arrived in that time; the caller may then wait again.
     *
     * @throws IOException if it never will; the request may have been carried out
     */
    Optional<T> await(Duration time) throws IOException, InterruptedException;

    /** Stops waiting. That doesn't cancel the request. */
    @Override
    void close();
}
