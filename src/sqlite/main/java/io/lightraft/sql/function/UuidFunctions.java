package io.lightraft.sql.function;

import java.sql.SQLException;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.sqlite.SQLiteConnection;

/** {@code uuid4()} and {@code uuid7()} of RFC 9562, as text. Used by the thread that uses the connection. */
final class UuidFunctions {

    private static final long VARIANT = Long.MIN_VALUE;
    private static final int VERSION_SHIFT = 12;
    private static final long COUNTER = (1 << VERSION_SHIFT) - 1;

    private final Supplier<RandomValues> source;
    private final LongSupplier clockMillis;

    /** The last result of {@code uuid7()}, or zeros. */
    private long high;

    private long low;

    private UuidFunctions(Supplier<RandomValues> source, LongSupplier clockMillis) {
        this.source = source;
        this.clockMillis = clockMillis;
    }

    static UuidFunctions define(SQLiteConnection connection, Supplier<RandomValues> source, LongSupplier clockMillis)
            throws SQLException {
        UuidFunctions functions = new UuidFunctions(source, clockMillis);
        OverridingFunction.define(connection, "uuid4", 0, 0, arguments -> functions.version4());
        OverridingFunction.define(connection, "uuid7", 0, 0, arguments -> functions.version7());
        return functions;
    }

    /** Makes the next results independent of those of earlier statements, which a node may not have run. */
    void reset() {
        high = 0;
        low = 0;
    }

    private UUID version4() {
        RandomValues random = source.get();
        long first = random.nextLong() & ~(0xFL << VERSION_SHIFT) | 4L << VERSION_SHIFT;
        // A weak seed has only 64 bits. With the clock, two entries that reach the same one differ.
        long second = random.nextLong() ^ SplitMix64.mix(clockMillis.getAsLong());
        return new UUID(first, VARIANT | second >>> 2);
    }

    /** A counter keeps the results of one millisecond in order, so that the last 62 bits of each can be new. */
    private UUID version7() {
        RandomValues random = source.get();
        if (random instanceof SplitMix64) {
            return version7OfWeakSeed(random);
        }
        long start = clockMillis.getAsLong() << 16 | 7L << VERSION_SHIFT;
        long next = (high & COUNTER) == COUNTER ? (high & ~COUNTER) + (1 << 16) : high + 1;
        high = Math.max(start, next);
        return new UUID(high, VARIANT | random.nextLong() >>> 2);
    }

    /** Within one millisecond each result is a random distance above the last. */
    private UUID version7OfWeakSeed(RandomValues random) {
        long millis = clockMillis.getAsLong();
        low += 1 + (random.nextLong() >>> 32);
        if (high == 0 || high >>> 16 != millis || low >>> 62 != 0) {
            high = millis << 16 | 7L << VERSION_SHIFT | random.nextLong() >>> 52;
            low = random.nextLong() >>> 3;
        }
        return new UUID(high, VARIANT | low);
    }
}
