package io.lightraft.server.console;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Caches an answer for a second, and shares it among all who ask meanwhile. Thread-safe. */
final class SharedAnswer<T> implements Supplier<T> {

    private static final long LIFETIME_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Supplier<T> source;
    private final LongSupplier nanoTime;
    private @Nullable T last;
    private long askedNanos;

    SharedAnswer(Supplier<T> source, LongSupplier nanoTime) {
        this.source = source;
        this.nanoTime = nanoTime;
    }

    /** Returns the answer. Calls that come while it is being computed wait for the same answer. */
    @Override
    public synchronized T get() {
        long now = nanoTime.getAsLong();
        T known = last;
        if (known == null || now - askedNanos >= LIFETIME_NANOS) {
            known = source.get();
            last = known;
            askedNanos = nanoTime.getAsLong(); // not "now": computing may take longer than the answer is cached
        }
        return known;
    }
}
