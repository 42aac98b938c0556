package io.lightraft.sql.function.text;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates the escapes for a code point that sqlite3, Python and PostgreSQL have, and RE2 lacks. */
public final class UnicodeEscapes {

    // The groups of ESCAPE.
    private static final int HIGH_SURROGATE = 1;
    private static final int LOW_SURROGATE = 2;
    private static final int FOUR_DIGITS = 3;
    private static final int EIGHT_DIGITS = 4;

    /** Matches quoted text and all other escapes too, so that their characters are not taken for the start of one. */
    private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\(?:Q.*?(?:\\\\E|\\z)"
            + "|u([dD][89abAB]\\p{XDigit}{2})\\\\u([dD][c-fC-F]\\p{XDigit}{2})"
            + "|u(\\p{XDigit}{4})|U(\\p{XDigit}{8})|.)");

    private UnicodeEscapes() {}

    /** Returns the pattern with RE2's {@code \x{...}} in their place. */
    public static String toHex(String pattern) {
        return ESCAPE.matcher(pattern).replaceAll(escape -> Matcher.quoteReplacement(translate(escape)));
    }

    private static String translate(MatchResult escape) {
        if (escape.group(HIGH_SURROGATE) != null) {
            char high = (char) Integer.parseInt(escape.group(HIGH_SURROGATE), 16);
            char low = (char) Integer.parseInt(escape.group(LOW_SURROGATE), 16);
            return "\\x{" + Integer.toHexString(Character.toCodePoint(high, low)) + "}";
        }
        String digits = escape.group(FOUR_DIGITS) != null ? escape.group(FOUR_DIGITS) : escape.group(EIGHT_DIGITS);
        return digits == null ? escape.group() : "\\x{" + digits + "}";
    }
}
