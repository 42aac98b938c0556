package io.lightraft.sql.text;

import java.util.List;
import org.springframework.util.ConcurrentLruCache;

/** A cache of parsed SQL texts: clients send the same few a million times. Thread-safe. */
public final class SqlTexts {

    private static final int MAX_KNOWN = 500;

    /** The longest text that is cached. Longer ones contain literal values, and are rarely sent twice. */
    private static final int MAX_KNOWN_CHARS = 4_000;

    private final ConcurrentLruCache<String, List<SqlText>> known =
            new ConcurrentLruCache<>(MAX_KNOWN, SqlTexts::parse);

    /** Returns the statements in a client's SQL string. The list is empty if there is nothing to run. */
    public List<SqlText> statements(String text) {
        return text.length() <= MAX_KNOWN_CHARS ? known.get(text) : parse(text);
    }

    private static List<SqlText> parse(String text) {
        return StatementScanner.split(text).stream().map(SqlText::parse).toList();
    }
}
