package io.lightraft.load.imports;

import java.util.HexFormat;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads numbers and blobs in the one form that Lightraft's export gives each of them. */
final class Literals {

    private static final Pattern NUMBER =
            Pattern.compile("-?Inf|-?(0|[1-9]\\d*+)(\\.(0|\\d*[1-9])(e[-+]\\d\\d\\d?)?)?");

    private static final int MAX_NUMBER_CHARS = 30;

    private Literals() {}

    /** Returns a Long, Double or byte[], or null for any other text. */
    static @Nullable Object parse(String text) {
        byte[] blob = blob(text);
        return blob != null ? blob : number(text);
    }

    static @Nullable Number number(String text) {
        return isSpelledAsNumber(text) ? NumberStyle.POINT.parse(text) : null;
    }

    static boolean isSpelledAsNumber(String text) {
        return text.length() <= MAX_NUMBER_CHARS && NUMBER.matcher(text).matches();
    }

    static byte @Nullable [] blob(String text) {
        boolean isLiteral = text.length() > 2 && text.startsWith("X'") && text.endsWith("'");
        return isLiteral ? hex(text, 2, text.length() - 1) : null;
    }

    /** Returns the bytes that a part of the text spells in hexadecimal, or null. */
    static byte @Nullable [] hex(String text, int from, int to) {
        boolean isHex =
                (to - from) % 2 == 0 && text.chars().limit(to).skip(from).allMatch(HexFormat::isHexDigit);
        return isHex ? HexFormat.of().parseHex(text, from, to) : null;
    }
}
