package io.lightraft.common;

import java.util.regex.Pattern;

/** Text that could be taken for a number or a blob. The exact export quotes it, and the import then keeps it as text. */
public final class LiteralLookalikes {

    /** Includes the typographic minus. */
    private static final String SIGN = "[-+\u2212]?";

    /** Digits with the decimal marks and group separators of any locale: point, comma, apostrophe or space. */
    private static final String DIGITS = "[.,]?\\d[\\d.,'\u2019\\h]*+";

    private static final String EXPONENT = "(?:[eE][-+]?\\d++)?";
    private static final String INFINITY = "Inf";
    private static final String BLOB = "[xX]'\\p{XDigit}*+'";

    private static final Pattern NUMBER_OR_BLOB =
            Pattern.compile(SIGN + "(?:" + DIGITS + EXPONENT + "|" + INFINITY + ")|" + BLOB);

    private LiteralLookalikes() {}

    public static boolean matches(String text) {
        // Spares most texts the pattern: only infinity and blobs begin with a letter.
        boolean isWord =
                text.length() > INFINITY.length() && Character.isLetter(text.charAt(0)) && text.charAt(1) != '\'';
        return !isWord && NUMBER_OR_BLOB.matcher(text).matches();
    }
}
