package io.lightraft.sql.transaction;

import io.lightraft.sql.text.TextCache;
import java.util.concurrent.atomic.AtomicInteger;

/** Predicts from a transaction's first statement whether it will write, by what the last such ones did. Thread-safe. */
final class LikelyWriters {

    static final int MIN_STREAK = 8;

    /** By their first statement, how many transactions in a row have written. */
    private final TextCache<AtomicInteger> streaks = new TextCache<>();

    boolean willWrite(String firstStatement) {
        AtomicInteger streak = streaks.get(firstStatement);
        return streak != null && streak.get() >= MIN_STREAK;
    }

    void ended(String firstStatement, boolean hasWritten) {
        AtomicInteger streak = streaks.get(firstStatement);
        if (streak != null) {
            streak.updateAndGet(count -> hasWritten ? Math.min(count + 1, MIN_STREAK) : 0);
        } else if (hasWritten) {
            streaks.put(firstStatement, new AtomicInteger(1));
        }
    }
}
