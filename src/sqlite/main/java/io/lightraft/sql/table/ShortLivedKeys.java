package io.lightraft.sql.table;

import io.lightraft.sql.connection.WriteConnection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * Numbers and expires the short-lived keys of the {@link IdempotencyStore}. Nearly every entry adds one, so the two ends
 * of their table are read only once in a SQLite transaction. Used on the apply thread.
 */
final class ShortLivedKeys {

    static final String TABLE = "_lightraft_recent_keys";

    private static final int MAX_KEYS = 250_000;

    /** This many keys are kept whatever their age, so that one wrong clock can't expire them all. */
    private static final int MIN_KEYS = 10_000;

    /** More than one, so that the table shrinks again after a burst. */
    private static final int MAX_EXPIRED_PER_KEY = 2;

    private static final String NEWEST = "SELECT max(number) FROM " + TABLE;
    private static final String OLDEST = "SELECT number, clock_millis FROM " + TABLE + " ORDER BY number LIMIT 1";
    private static final String DELETE = "DELETE FROM " + TABLE + " WHERE number = ?";

    private record Oldest(long number, long clockMillis) {}

    private final WriteConnection writer;
    private long readInTransaction = -1;
    private long newest;

    /** Null if it must be read again. */
    private @Nullable Oldest oldest;

    ShortLivedKeys(WriteConnection writer) {
        this.writer = writer;
    }

    /** Returns the number of a new key. The caller must insert it. */
    long nextNumber() throws SQLException {
        if (!writer.isWriting() || readInTransaction != writer.transactions()) {
            newest = writer.number(NEWEST);
            oldest = null;
            readInTransaction = writer.transactions();
        }
        return ++newest;
    }

    /** Deletes the oldest keys if they have expired. Call it after each insert. */
    void expire(long logClockMillis) throws SQLException {
        for (int i = 0; i < MAX_EXPIRED_PER_KEY && newest > MIN_KEYS; i++) {
            Oldest key = oldest();
            if (key == null || !hasExpired(key, logClockMillis)) {
                return;
            }
            writer.execute(DELETE, key.number);
            oldest = null;
        }
    }

    private @Nullable Oldest oldest() throws SQLException {
        if (oldest == null) {
            oldest = writer.cache()
                    .firstRow(
                            OLDEST,
                            (database, row) -> new Oldest(database.column_long(row, 0), database.column_long(row, 1)));
        }
        return oldest;
    }

    private boolean hasExpired(Oldest key, long logClockMillis) {
        long newerKeys = newest - key.number;
        boolean isOld = key.clockMillis <= logClockMillis - IdempotencyStore.SHORT_LIFETIME_MILLIS;
        return newerKeys >= (isOld ? MIN_KEYS : MAX_KEYS);
    }
}
