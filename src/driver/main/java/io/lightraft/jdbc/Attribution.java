package io.lightraft.jdbc;

import io.lightraft.jdbc.syntax.SqlScanner;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/**
 * Whose statement the driver sends. Where the text alone doesn't show that, a comment tells operators; see
 * docs/driver-protocol.md. A comment passes unchanged through nodes and logs of every release.
 *
 * @param written the program's statement; empty for one of the driver's own
 */
record Attribution(Kind kind, String written) {

    enum Kind {
        /** The program's statement, or the first of several that it takes. */
        WRITTEN,
        /** One of the further ones. */
        STEP,
        /** The driver's own, such as a look at the schema or a draw from a sequence. */
        DRIVER
    }

    static final Attribution DRIVER = new Attribution(Kind.DRIVER, "");

    /** As much as a node shows of a statement. */
    private static final int MAX_CHARS = 4_000;

    private static final int MAX_CACHED_CHARS = 16 << 10;
    private static final long MAX_CACHE_CHARS = 2 << 20;

    private static final Pattern SCHEMA_COMMENT = Pattern.compile("( /\\*(schema|zone) [^/]*\\*/)+");

    private record Key(Attribution attribution, String sql) {}

    /** Programs send the same statements again and again. A node in this process finds the same string faster, too. */
    private static final Map<Key, String> NOTED = new ConcurrentHashMap<>();

    private static final AtomicLong CACHE_CHARS = new AtomicLong();

    static Attribution of(String written) {
        return new Attribution(Kind.WRITTEN, written);
    }

    /** Returns that of the statements that follow for the same one of the program's. */
    Attribution next() {
        return kind == Kind.WRITTEN ? new Attribution(Kind.STEP, written) : this;
    }

    /** Returns the text to send. */
    String noteIn(String sql) {
        if (kind == Kind.WRITTEN && written.equals(sql)) {
            return sql;
        } else if (sql.length() + written.length() > MAX_CACHED_CHARS) {
            return withNote(sql);
        }
        Key key = new Key(this, sql);
        String noted = NOTED.get(key);
        if (noted == null) {
            noted = withNote(sql);
            if (CACHE_CHARS.addAndGet(2L * noted.length()) > MAX_CACHE_CHARS) {
                CACHE_CHARS.set(0);
                NOTED.clear();
            }
            NOTED.put(key, noted);
        }
        return noted;
    }

    /** The comment comes right before the second word, since a node looks for the others right after the first. */
    private String withNote(String sql) {
        if (kind == Kind.WRITTEN && SCHEMA_COMMENT.matcher(sql).replaceFirst("").equals(written)) {
            return sql;
        }
        SqlScanner words = new SqlScanner(sql);
        boolean hasWord = words.next();
        while (hasWord && words.first() == ';') {
            hasWord = words.next();
        }
        if (!hasWord || !words.next()) {
            return sql;
        }
        String comment = switch (kind) {
            case WRITTEN -> "/*written " + escaped() + " */";
            case STEP -> "/*step of " + escaped() + " */";
            case DRIVER -> "/*driver*/";
        };
        return sql.substring(0, words.start()) + comment + sql.substring(words.start());
    }

    /** Returns the statement from its first word on, so that it neither ends the comment nor seems to hold another. */
    private String escaped() {
        SqlScanner words = new SqlScanner(written);
        int start = words.next() ? words.start() : 0;
        int end = Math.min(written.length(), start + MAX_CHARS);
        StringBuilder text = new StringBuilder();
        written.substring(start, end).codePoints().forEach(c -> {
            char last = text.isEmpty() ? ' ' : text.charAt(text.length() - 1);
            if (c == '\\' || (c == '/' && last == '*') || (c == '*' && last == '/')) {
                text.append('\\');
            }
            boolean isSendable = c != 0 && Character.getType(c) != Character.SURROGATE;
            text.appendCodePoint(isSendable ? c : '?');
        });
        return end < written.length() ? text + "…" : text.toString();
    }
}
