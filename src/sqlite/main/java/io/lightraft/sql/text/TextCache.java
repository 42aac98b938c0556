package io.lightraft.sql.text;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A bounded cache of what is known about SQL texts. A hit is one hash lookup that writes nothing, so threads don't slow
 * each other down. A full cache is emptied: the texts that matter are sent again at once. Thread-safe.
 */
public final class TextCache<V> {

    /** The longest text that is cached. Longer ones contain literal values, and are rarely sent twice. */
    public static final int MAX_TEXT_CHARS = 16_000;

    private static final int MAX_TOTAL_CHARS = 1_000_000;

    /** What an entry takes besides its text, roughly. */
    private static final int ENTRY_CHARS = 200;

    private final Map<String, V> values = new ConcurrentHashMap<>();
    private final AtomicInteger totalChars = new AtomicInteger();

    public static boolean accepts(String sql) {
        return sql.length() <= MAX_TEXT_CHARS;
    }

    public @Nullable V get(String sql) {
        return accepts(sql) ? values.get(sql) : null;
    }

    /** Remembers a value unless its text is too long, and returns it. */
    public V put(String sql, V value) {
        if (accepts(sql)) {
            int chars = sql.length() + ENTRY_CHARS;
            if (totalChars.addAndGet(chars) > MAX_TOTAL_CHARS) {
                totalChars.set(chars);
                values.clear();
            }
            values.put(sql, value);
        }
        return value;
    }
}
