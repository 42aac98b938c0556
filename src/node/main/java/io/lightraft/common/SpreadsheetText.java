package io.lightraft.common;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Text that a spreadsheet would run or convert. The export for spreadsheets puts an apostrophe before it. Each cell is
 * checked, so the common cases do without regular expressions.
 */
public final class SpreadsheetText {

    private static final Pattern TRUTH_OR_ERROR = Pattern.compile("(?i)(true|false|#[a-z/0]++[!?]?)\\s*+");

    /** The words in times and dates. A longer one comes before those that it begins with. */
    private static final List<String> WORDS = List.of(("am pm january jan february feb march mar april apr may june jun"
                    + " july jul august aug september sept sep october oct november nov december dec")
            .split(" "));

    /** SQLite stores dates as such text, and a spreadsheet reads them correctly. */
    private static final Pattern ISO_DATE =
            Pattern.compile("(19|[2-9]\\d)\\d\\d-\\d\\d-\\d\\d( \\d\\d:\\d\\d(:\\d\\d)?)?");

    private SpreadsheetText() {}

    public static boolean needsApostrophe(String text) {
        return isFormula(text)
                || isTruthOrError(text)
                || (isNumeric(text) && !ISO_DATE.matcher(text).matches());
    }

    private static boolean isFormula(String text) {
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            if (at == 0 && (c == '\t' || c == '\r' || c == '\n')) {
                return true;
            } else if (!isAsciiSpace(c) && !Character.isSpaceChar(c) && c != '\uFEFF') {
                return "=+-@＝＋－＠".indexOf(c) >= 0;
            }
        }
        return false;
    }

    private static boolean isTruthOrError(String text) {
        int at = 0;
        while (at < text.length() && isAsciiSpace(text.charAt(at))) {
            at++;
        }
        return at < text.length()
                && "tTfF#".indexOf(text.charAt(at)) >= 0
                && TRUTH_OR_ERROR.matcher(text).region(at, text.length()).matches();
    }

    /** Whether it looks like a number, an amount, a time, or a date such as 1-2 and MARCH1. */
    private static boolean isNumeric(String text) {
        boolean hasDigit = false;
        int at = 0;
        while (at < text.length()) {
            int length = lengthOfPart(text, at);
            if (length == 0) {
                return false;
            }
            hasDigit |= isDigit(text.charAt(at));
            at += length;
        }
        return hasDigit;
    }

    /** Returns the length of the digit, sign or word at a position, or 0 if no numeric text has what stands there. */
    private static int lengthOfPart(String text, int at) {
        int c = text.codePointAt(at);
        if (isDigit(c)
                || isAsciiSpace(c)
                || ".,:/%()+-".indexOf(c) >= 0
                || Character.isSpaceChar(c)
                || Character.getType(c) == Character.CURRENCY_SYMBOL
                || isExponent(text, at)) {
            return Character.charCount(c);
        }
        for (String word : WORDS) {
            if (word.charAt(0) == Character.toLowerCase(c) && text.regionMatches(true, at, word, 0, word.length())) {
                return word.length();
            }
        }
        return 0;
    }

    private static boolean isExponent(String text, int at) {
        return (text.charAt(at) == 'e' || text.charAt(at) == 'E')
                && at > 0
                && isDigit(text.charAt(at - 1))
                && at + 1 < text.length()
                && "0123456789+-".indexOf(text.charAt(at + 1)) >= 0;
    }

    private static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    private static boolean isAsciiSpace(int c) {
        return c == ' ' || (c >= '\t' && c <= '\r');
    }
}
