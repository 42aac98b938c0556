package io.lightraft.sql;

import io.lightraft.node.api.Deadline;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The statements that have exceeded an entry's budget lately, and so needn't try that again. Thread-safe. */
final class RecentlyHeavy {

    /** After this time a statement tries again, as its data or its parameters may have changed. */
    private static final Duration LIFETIME = Duration.ofSeconds(2);

    private static final int MAX_STATEMENTS = 100;
    private static final int MAX_CHARS = 4_000;

    private final Map<String, Deadline> until = new ConcurrentHashMap<>();

    void add(String sql) {
        until.values().removeIf(Deadline::hasPassed);
        if (until.size() < MAX_STATEMENTS && sql.length() <= MAX_CHARS) {
            until.put(sql, Deadline.in(LIFETIME));
        }
    }

    boolean contains(String sql) {
        Deadline end = sql.length() <= MAX_CHARS ? until.get(sql) : null;
        return end != null && !end.hasPassed();
    }
}
