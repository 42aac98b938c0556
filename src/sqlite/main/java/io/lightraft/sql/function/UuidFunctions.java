package io.lightraft.sql.function;

import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.sqlite.SQLiteConnection;

/** {@code uuid4()} and {@code uuid7()} of RFC 9562, as text. Used by the thread that uses the connection. */
final class UuidFunctions {

    private static final long VARIANT = Long.MIN_VALUE;
    private static final int VERSION_SHIFT = 12;

    /** Created at the first call, as seeding it takes time. */
    private static final class Entropy {
        static final SecureRandom RANDOM = new SecureRandom();
    }

    private final LongSupplier random;
    private final LongSupplier clockMillis;

    /** The last result of {@code uuid7()}, or zeros. */
    private long high;

    private long low;

    private UuidFunctions(LongSupplier random, LongSupplier clockMillis) {
        this.random = random;
        this.clockMillis = clockMillis;
    }

    static UuidFunctions define(SQLiteConnection connection, LongSupplier random, LongSupplier clockMillis)
            throws SQLException {
        UuidFunctions functions = new UuidFunctions(random, clockMillis);
        OverridingFunction.define(connection, "uuid4", 0, 0, arguments -> functions.version4());
        OverridingFunction.define(connection, "uuid7", 0, 0, arguments -> functions.version7());
        return functions;
    }

    static void defineOnReader(SQLiteConnection reader) throws SQLException {
        define(reader, () -> Entropy.RANDOM.nextLong(), System::currentTimeMillis);
    }

    /** Makes the next results independent of those of earlier statements, which a node may not have run. */
    void reset() {
        high = 0;
        low = 0;
    }

    private UUID version4() {
        long first = random.getAsLong() & ~(0xFL << VERSION_SHIFT) | 4L << VERSION_SHIFT;
        // An entry's generator has only 64 bits of state. With the clock, two entries that reach the same one differ.
        long second = random.getAsLong() ^ SplitMix64.mix(clockMillis.getAsLong());
        return new UUID(first, VARIANT | second >>> 2);
    }

    /** Within one millisecond each result is a random distance above the last, so that they sort in order. */
    private UUID version7() {
        long millis = clockMillis.getAsLong();
        low += 1 + (random.getAsLong() >>> 32);
        if (high == 0 || high >>> 16 != millis || low >>> 62 != 0) {
            high = millis << 16 | 7L << VERSION_SHIFT | random.getAsLong() >>> 52;
            low = random.getAsLong() >>> 3;
        }
        return new UUID(high, VARIANT | low);
    }
}
