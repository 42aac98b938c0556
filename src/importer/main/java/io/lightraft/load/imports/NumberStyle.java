package io.lightraft.load.imports;

import java.math.BigDecimal;
import java.math.MathContext;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.io.NumberInput;
import tools.jackson.core.io.NumberOutput;

/** How a file writes numbers. Only text that a number can stand for without loss is read as one. */
enum NumberStyle {
    /** 1,234.5 */
    POINT('.', ','),
    /** 1.234,5 */
    COMMA(',', '.');

    /** A double keeps this many digits of any decimal number. */
    private static final int SAFE_DIGITS = 15;

    /** Spaces and apostrophes group digits in both styles. */
    private static final String GROUPING = " \u00A0\u202F\u2009'\u2019";

    private static final char MINUS_SIGN = '\u2212';
    private static final String SIGNS = "+-" + MINUS_SIGN;
    private static final int MAX_CHARS = 400;
    private static final int GROUP_DIGITS = 3;
    private static final int MAX_EXPONENT_DIGITS = 3;

    final char mark;
    private final String grouping;

    NumberStyle(char mark, char group) {
        this.mark = mark;
        grouping = group + GROUPING;
    }

    /** Returns the Long or Double that the text stands for, or null if there is none. */
    @Nullable
    Number parse(String text) {
        String number = text.strip();
        int length = number.length();
        if (length == 0 || length > MAX_CHARS) {
            return null;
        }
        if (number.equals("Inf") || number.equals("-Inf")) { // as SQLite writes it
            return number.equals("Inf") ? Double.POSITIVE_INFINITY : Double.NEGATIVE_INFINITY;
        }
        int start = SIGNS.indexOf(number.charAt(0)) >= 0 ? 1 : 0;
        int firstGroupEnd = skipDigits(number, start);
        boolean mayBeGrouped = firstGroupEnd > start && firstGroupEnd - start <= GROUP_DIGITS;
        int wholeEnd = mayBeGrouped ? skipGroups(number, firstGroupEnd) : firstGroupEnd;
        boolean hasFraction = isAt(number, wholeEnd, mark) && skipDigits(number, wholeEnd + 1) > wholeEnd + 1;
        int fractionEnd = hasFraction ? skipDigits(number, wholeEnd + 1) : wholeEnd;
        boolean hasLeadingZero = wholeEnd - start > 1 && number.charAt(start) == '0';
        boolean hasTrailingText = fractionEnd < length && !isExponent(number, fractionEnd, hasFraction);
        if (fractionEnd == start || hasLeadingZero || hasTrailingText) {
            return null;
        }
        String ungrouped =
                wholeEnd > firstGroupEnd ? number.replace(String.valueOf(number.charAt(firstGroupEnd)), "") : number;
        String plain = inJavaSyntax(ungrouped);
        if (wholeEnd == length) {
            return exactLong(plain);
        }
        return exactDouble(plain);
    }

    private String inJavaSyntax(String number) {
        return number.substring(isAt(number, 0, '+') ? 1 : 0)
                .replace(MINUS_SIGN, '-')
                .replace(mark, '.');
    }

    NumberStyle opposite() {
        return this == POINT ? COMMA : POINT;
    }

    /** Whether the text is an integer as SQLite would write it, and small enough for any numeric column. */
    static boolean isShortInteger(String text) {
        int start = isAt(text, 0, '-') ? 1 : 0;
        int length = text.length();
        boolean hasLeadingZero = isAt(text, start, '0') && length > 1;
        return length > start && length <= SAFE_DIGITS && !hasLeadingZero && skipDigits(text, start) == length;
    }

    /** Skips groups of three digits, each after the same separator as the first. */
    private int skipGroups(String number, int from) {
        int at = from;
        if (at < number.length() && grouping.indexOf(number.charAt(at)) >= 0) {
            while (isAt(number, at, number.charAt(from)) && skipDigits(number, at + 1) == at + 1 + GROUP_DIGITS) {
                at += 1 + GROUP_DIGITS;
            }
        }
        return at;
    }

    /** An exponent needs a fraction or a sign, since 12E3 is more often a code. */
    private static boolean isExponent(String number, int at, boolean hasFraction) {
        boolean hasSign = isAt(number, at + 1, '-') || isAt(number, at + 1, '+');
        int digits = at + (hasSign ? 2 : 1);
        boolean hasLetter = isAt(number, at, 'e') || isAt(number, at, 'E');
        return hasLetter
                && (hasFraction || hasSign)
                && digits < number.length()
                && number.length() - digits <= MAX_EXPONENT_DIGITS
                && skipDigits(number, digits) == number.length();
    }

    private static boolean isAt(String text, int at, char expected) {
        return at < text.length() && text.charAt(at) == expected;
    }

    private static int skipDigits(String text, int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
            at++;
        }
        return at;
    }

    /** Whether a number has thousands separators. */
    boolean isGrouped(String text) {
        String number = text.strip();
        int at = skipDigits(number, 1); // the first character may be a sign
        return number.charAt(0) != mark && at < number.length() && grouping.indexOf(number.charAt(at)) >= 0;
    }

    /** Whether the text is an integer beyond 64 bits. */
    static boolean isOversized(String text) {
        if (text.length() <= SAFE_DIGITS) {
            return false;
        }
        String number = text.strip();
        int start = isAt(number, 0, '-') || isAt(number, 0, '+') ? 1 : 0;
        return skipDigits(number, start) == number.length()
                && !NumberInput.inLongRange(number.substring(start).replaceFirst("^0+", ""), isAt(number, 0, '-'));
    }

    /** Returns null if the integer has more than 64 bits, or is -0. */
    private static @Nullable Long exactLong(String digits) {
        boolean isNegative = digits.charAt(0) == '-';
        boolean fits = NumberInput.inLongRange(digits.substring(isNegative ? 1 : 0), isNegative);
        return fits && !digits.equals("-0") ? Long.valueOf(digits) : null;
    }

    /** Returns null if the nearest double would be printed with other digits. */
    static @Nullable Double exactDouble(String decimal) {
        try {
            double value = NumberInput.parseDouble(decimal, true);
            if (!Double.isFinite(value)) {
                return null;
            }
            boolean isSurelyExact = decimal.length() <= SAFE_DIGITS && Math.abs(value) > Double.MIN_NORMAL;
            return isSurelyExact || printsAs(value, decimal) ? value : null;
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /** Whether the decimal is the double's shortest form, or the double rounded to as many digits as it has. */
    private static boolean printsAs(double value, String decimal) {
        String shortest = NumberOutput.toString(value, true);
        if (shortest.equals(decimal)) {
            return true;
        }
        BigDecimal written = new BigDecimal(decimal);
        if (new BigDecimal(shortest).compareTo(written) == 0) {
            return true;
        }
        BigDecimal rounded = new BigDecimal(value).round(new MathContext(written.precision()));
        return rounded.compareTo(written) == 0;
    }
}
