package io.lightraft.server.format;

import io.lightraft.common.BackslashEscapes;
import io.lightraft.common.LiteralLookalikes;
import io.lightraft.common.SpreadsheetText;
import java.math.BigDecimal;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Formats the fields of CSV and TSV, with the quoting of RFC 4180. Quotes don't keep a spreadsheet from running a formula
 * or converting a number, so in the format for spreadsheets such text also gets a leading apostrophe.
 */
final class CsvCells {

    /** Spreadsheets keep 15 significant digits. */
    private static final long MAX_SPREADSHEET_INTEGER = 999_999_999_999_999L;

    /** A separator that a spreadsheet may expect, before text that is not just a number, as in {@code 40.7,-74.0}. */
    private static final String BEFORE_INNER_CELL = "[,;\\t\\r\\n](?![ ]*+[+-][\\d.]++ *+(?:[,;\\t\\r\\n]|\\z))";

    private static final String PADDING = "[\"\\p{Z}\\uFEFF\\x0B\\f]*+";
    private static final Pattern INNER_FORMULA = Pattern.compile(BEFORE_INNER_CELL + "(?=" + PADDING + "[=+\\-@＝＋－＠])");

    /** An import could split text at these. */
    private static final Pattern DETECTED_SEPARATOR = Pattern.compile("[,;|]");

    private final String separator;
    private final boolean isTabSeparated;
    private final String nullValue;
    private final boolean spreadsheet;
    private final boolean exact;

    /**
     * Creates the formatter for one result.
     *
     * @param mode only {@code EXCEL} changes values
     * @param exact whether to change nothing, and to quote text that an import could take for another type
     */
    CsvCells(String separator, String nullValue, OutputMode mode, boolean exact) {
        this.separator = separator;
        this.isTabSeparated = separator.equals("\t");
        this.nullValue = nullValue;
        this.spreadsheet = mode == OutputMode.EXCEL;
        this.exact = exact;
    }

    String of(@Nullable Object value) {
        if (value == null) {
            return nullValue.isEmpty() ? "" : quoted(nullValue);
        }
        String text = CellText.of(value);
        if (spreadsheet && !exact) {
            text = value instanceof String ? withInnerFormulasProtected(text) : text;
            if (needsProtection(value, text)) {
                return quoted("'" + text);
            }
        }
        if (exact && value instanceof String && couldBeMisread(text)) {
            return inQuotes(text);
        }
        // Where spreadsheets expect semicolons, they expect decimal commas too.
        boolean decimalComma = spreadsheet && value instanceof Number && separator.equals(";");
        return decimalComma ? text.replace('.', ',') : quoted(text);
    }

    private static boolean couldBeMisread(String text) {
        return LiteralLookalikes.matches(text)
                || DETECTED_SEPARATOR.matcher(text).find();
    }

    /** A spreadsheet that expects another separator doesn't see where the field begins, and so ignores its quotes. */
    private String withInnerFormulasProtected(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (isSeparatorOrControl(text.charAt(i))) {
                return INNER_FORMULA.matcher(text).replaceAll(match -> protectedSeparator(match.group()));
            }
        }
        return text;
    }

    private static boolean isSeparatorOrControl(char c) {
        return c < ' ' || c == ',' || c == ';';
    }

    /** Adds an apostrophe, except after the file's own separator if that is no tab. */
    private String protectedSeparator(String inner) {
        boolean isSafe = inner.equals(separator) && !isTabSeparated;
        return isSafe ? inner : inner + "'";
    }

    private static boolean needsProtection(Object value, String text) {
        if (value instanceof Long number) {
            return number > MAX_SPREADSHEET_INTEGER || number < -MAX_SPREADSHEET_INTEGER;
        }
        if (value instanceof Double number) {
            return number == Double.NEGATIVE_INFINITY;
        }
        return !(value instanceof BigDecimal || value instanceof Boolean) && SpreadsheetText.needsApostrophe(text);
    }

    private String quoted(String text) {
        return needsQuotes(text) ? inQuotes(text) : text;
    }

    /**
     * Empty text is quoted, which tells it from NULL. So is text with any of the separators that readers guess, and text
     * that an import would take for escaped.
     */
    private boolean needsQuotes(String text) {
        int length = text.length();
        if (length == 0 || separator.isEmpty() || text.charAt(0) == ' ' || text.charAt(length - 1) == ' ') {
            return true;
        }
        char separatorStart = separator.charAt(0);
        boolean hasBackslash = false;
        for (int i = 0; i < length; i++) {
            char c = text.charAt(i);
            boolean isGuessed = isTabSeparated ? c < ' ' : isSeparatorOrControl(c);
            if (isGuessed || c == '"' || (c == separatorStart && text.startsWith(separator, i))) {
                return true;
            }
            hasBackslash |= c == '\\';
        }
        return hasBackslash && BackslashEscapes.in(text) == BackslashEscapes.POSSIBLE;
    }

    private static String inQuotes(String text) {
        return '"' + text.replace("\"", "\"\"") + '"';
    }
}
