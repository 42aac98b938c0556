package io.lightraft.jdbc.transaction;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Counts the open transactions that each thread has begun. Thread-safe, as another thread may end them. */
public final class ThreadTransactions {

    /** Tells the leader that an open transaction may be waiting for this one, so that it isn't held back behind that. */
    public static final String NESTED = "/* nested */";

    private static final Map<Long, Integer> BY_THREAD_ID = new ConcurrentHashMap<>();

    private ThreadTransactions() {}

    /** Whether a transaction that this thread begins now is a nested one. */
    public static boolean isAnyOpen() {
        return BY_THREAD_ID.containsKey(Thread.currentThread().threadId());
    }

    /** Returns what to run, once, when the transaction has ended. */
    static Runnable begin() {
        long thread = Thread.currentThread().threadId();
        BY_THREAD_ID.merge(thread, 1, Integer::sum);
        return () -> BY_THREAD_ID.computeIfPresent(thread, (id, count) -> count == 1 ? null : count - 1);
    }
}
