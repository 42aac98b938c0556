package io.lightraft.load.imports;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rewrites the ways in which accounts write numbers. Only a numeric column proves that such text is a number. */
final class LedgerNumbers {

    private static final String DIGITS = "[.,]?\\d[\\d.,'\u2019\\h]*?";

    private static final Pattern SIGNED = Pattern.compile("\\h*+(?:\\((?<enclosed>" + DIGITS + ")\\)"
            + "|(?<before>[-+\u2212]?)\\h?(?<digits>" + DIGITS + ")\\h?(?<after>[-+]?))\\h*+");

    private static final Pattern LEADING_ZEROS = Pattern.compile("^0+(?=\\d)");

    /** As in India: 12,34,567.5. */
    private static final Pattern PAIRED_GROUPS = Pattern.compile("\\d\\d?(,\\d\\d){1,8},\\d{3}(\\.\\d+)?");

    private static final int MAX_CHARS = 60;

    private LedgerNumbers() {}

    /** Returns {@code (3.50)}, {@code 3.50-} and {@code -003.50} as {@code -3.50}, and other text as it is. */
    static String normalize(String text) {
        if (text.length() > MAX_CHARS || isOrdinary(text)) {
            return text;
        }
        Matcher number = SIGNED.matcher(text);
        if (!number.matches()) {
            return text;
        }
        boolean isEnclosed = number.group("enclosed") != null;
        String sign = isEnclosed ? "-" : number.group("before") + number.group("after");
        String digits = LEADING_ZEROS
                .matcher(number.group(isEnclosed ? "enclosed" : "digits"))
                .replaceFirst("");
        if (PAIRED_GROUPS.matcher(digits).matches()) {
            digits = digits.replace(",", "");
        }
        return digits.equals("0") ? digits : sign + digits;
    }

    /** Recognizes numbers like -12.5 without a pattern, as most files have no others. */
    private static boolean isOrdinary(String text) {
        int start = text.startsWith("-") ? 1 : 0;
        boolean beginsPlainly = start < text.length() && text.charAt(start) >= '1' && text.charAt(start) <= '9';
        return beginsPlainly
                && Character.isDigit(text.charAt(text.length() - 1))
                && text.indexOf(',') == text.lastIndexOf(',');
    }
}
