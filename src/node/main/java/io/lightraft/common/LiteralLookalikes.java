package io.lightraft.common;

import java.util.regex.Pattern;

/** Text that could be taken for a number or a blob. The exact export quotes it, and the import then keeps it as text. */
public final class LiteralLookalikes {

    private static final Pattern NUMBER_OR_BLOB =
            Pattern.compile("[-+\u2212]?(?:[.,]?\\d[\\d.,'\u2019\\h]*+(?:[eE][-+]?\\d++)?|Inf)|[xX]'\\p{XDigit}*+'");

    private LiteralLookalikes() {}

    public static boolean matches(String text) {
        boolean isWord = text.length() > "Inf".length() && Character.isLetter(text.charAt(0)) && text.charAt(1) != '\'';
        return !isWord && NUMBER_OR_BLOB.matcher(text).matches();
    }
}
