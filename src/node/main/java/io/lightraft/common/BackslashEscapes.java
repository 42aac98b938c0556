package io.lightraft.common;

/** What the backslashes of a text say about its origin: MySQL and PostgreSQL's COPY write a line break as {@code \n}. */
public enum BackslashEscapes {
    /** It has no backslash. */
    ABSENT,
    /** Each backslash begins an escape that those programs write. */
    POSSIBLE,
    /** It has a backslash that they would have doubled. */
    IMPOSSIBLE;

    /** How they write NULL. */
    public static final String NULL = "\\N";

    private static final String ESCAPED = "\\'\"0bfnrtvZ\t\n";

    public static BackslashEscapes in(String text) {
        if (text.equals(NULL)) {
            return POSSIBLE;
        }
        BackslashEscapes found = ABSENT;
        for (int at = text.indexOf('\\'); at >= 0; at = text.indexOf('\\', at + 2)) {
            // A backslash at the end may escape the quote or delimiter that seemed to end the text.
            if (at + 1 < text.length() && ESCAPED.indexOf(text.charAt(at + 1)) < 0) {
                return IMPOSSIBLE;
            }
            found = POSSIBLE;
        }
        return found;
    }
}
