package io.lightraft.sql.text;

import java.util.List;

/**
 * A piece of SQL text.
 *
 * @param source the whole text; a token copies from it only on demand, as a text may have millions of tokens
 * @param start the offset of its first character
 * @param end the offset after its last character
 */
public record Token(Kind kind, String source, int start, int end) {

    public enum Kind {
        /** A keyword or a plain name. */
        WORD,
        /** A name in double quotes, back quotes or brackets. */
        QUOTED,
        /** Text in single quotes. SQLite treats it as a name where only a name is allowed. */
        STRING,
        /** {@code ?}, {@code ?N}, {@code :name}, {@code @name}, {@code $name}. */
        PARAMETER,
        SEMICOLON,
        /** Numbers, blobs, operators, and whatever else. */
        OTHER
    }

    /** Returns the token's text, without the quotes for {@link Kind#QUOTED} and {@link Kind#STRING}. */
    public String text() {
        if (kind != Kind.QUOTED && kind != Kind.STRING) {
            return source.substring(start, end);
        }
        char open = source.charAt(start);
        char close = open == '[' ? ']' : open;
        boolean closed = end - start > 1 && source.charAt(end - 1) == close;
        String inner = source.substring(start + 1, closed ? end - 1 : end);
        return open == '[' ? inner : inner.replace("" + open + open, "" + open);
    }

    /** Quotes a name for use in SQL, whatever characters it contains. */
    public static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    /** Quotes a text as a string literal. */
    public static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    public boolean isWord(String keyword) {
        return kind == Kind.WORD && end - start == keyword.length() && startsWith(keyword);
    }

    public boolean isAnyWord(List<String> keywords) {
        for (int i = 0; kind == Kind.WORD && i < keywords.size(); i++) {
            if (isWord(keywords.get(i))) {
                return true;
            }
        }
        return false;
    }

    public boolean isOther(char c) {
        return kind == Kind.OTHER && end - start == 1 && source.charAt(start) == c;
    }

    public boolean isName() {
        return kind == Kind.WORD || kind == Kind.QUOTED;
    }

    /** Whether the name starts with the prefix, ignoring case and an opening quote. */
    public boolean startsWith(String prefix) {
        int at = kind == Kind.WORD ? start : start + 1;
        if (at < source.length() && !prefix.isEmpty() && areDifferentInAscii(source.charAt(at), prefix.charAt(0))) {
            return false; // nearly always, and Unicode's cases take long to compare
        }
        return source.regionMatches(true, at, prefix, 0, prefix.length());
    }

    private static boolean areDifferentInAscii(char one, char other) {
        return (one | other) < 0x80 && (one | 0x20) != (other | 0x20);
    }
}
