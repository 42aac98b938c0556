package io.lightraft.sql.text;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The process's cache of parsed SQL texts: clients send the same few a million times. Thread-safe. */
public final class SqlTexts {

    private static final TextCache<List<SqlText>> KNOWN = new TextCache<>();

    private SqlTexts() {}

    /** Returns the statements in a client's SQL string. The list is empty if there is nothing to run. */
    public static List<SqlText> statements(String text) {
        List<SqlText> known = KNOWN.get(text);
        return known != null ? known : KNOWN.put(text, parse(text));
    }

    /** Returns the one statement in a client's SQL string, if the string was parsed before. Otherwise returns null. */
    public static @Nullable SqlText cached(String text) {
        List<SqlText> known = KNOWN.get(text);
        return known != null && known.size() == 1 ? known.get(0) : null;
    }

    /** Returns a statement that was split from its client's string before, such as one in a command. */
    public static SqlText one(String sql) {
        List<SqlText> texts = TextCache.accepts(sql) ? statements(sql) : List.of();
        return texts.size() == 1 ? texts.get(0) : SqlText.parse(sql);
    }

    private static List<SqlText> parse(String text) {
        return StatementScanner.split(text).stream().map(SqlText::parse).toList();
    }
}
