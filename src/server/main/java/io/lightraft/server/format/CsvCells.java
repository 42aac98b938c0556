package io.lightraft.server.format;

import io.lightraft.common.LiteralLookalikes;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Formats the fields of CSV and TSV, with the quoting of RFC 4180. Quotes don't keep a spreadsheet from running a formula
 * or converting a number, so such text also gets a leading apostrophe.
 */
final class CsvCells {

    /** Spreadsheets keep 15 significant digits. */
    private static final long MAX_SPREADSHEET_INTEGER = 999_999_999_999_999L;

    private static final Pattern FORMULA = Pattern.compile("[\\t\\r\\n]|[\\s\\p{Z}\\uFEFF]*+[=+\\-@＝＋－＠]");

    /** A separator that a spreadsheet may expect, before text that is not just a number, as in {@code 40.7,-74.0}. */
    private static final String BEFORE_INNER_CELL = "[,;\\t\\r\\n](?![ ]*+[+-][\\d.]++ *+(?:[,;\\t\\r\\n]|\\z))";

    private static final String PADDING = "[\"\\p{Z}\\uFEFF\\x0B\\f]*+";
    private static final Pattern INNER_FORMULA = Pattern.compile(BEFORE_INNER_CELL + "(?=" + PADDING + "[=+\\-@＝＋－＠])");

    /** What a spreadsheet converts: numbers, amounts, times, dates such as 1-2 and MARCH1, truth values and errors. */
    private static final Pattern CONVERTED = Pattern.compile("(?i)\\s*+(true|false|#[a-z/0]++[!?]?|(?=\\D*+\\d)"
            + "(?:[\\d\\s\\p{Z}\\p{Sc}.,:/%()+-]|(?<=\\d)e(?=[\\d+-])|[ap]m|jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?"
            + "|may|june?|july?|aug(?:ust)?|sep(?:tember|t)?|oct(?:ober)?|nov(?:ember)?|dec(?:ember)?)++)\\s*+");

    /** SQLite stores dates as such text, and a spreadsheet reads them correctly. */
    private static final Pattern ISO_DATE =
            Pattern.compile("(19|[2-9]\\d)\\d\\d-\\d\\d-\\d\\d( \\d\\d:\\d\\d(:\\d\\d)?)?");

    /** An import could split text at these. */
    private static final Pattern DETECTED_SEPARATOR = Pattern.compile("[,;|]");

    private final String separator;
    private final String nullValue;
    private final boolean spreadsheet;
    private final boolean exact;

    /**
     * Creates the formatter for one result.
     *
     * @param mode {@code EXCEL} also protects formulas within a text, and text that looks like a number. Otherwise a
     *     program may be reading, and only text that begins like a formula changes
     * @param exact whether to protect nothing
     */
    CsvCells(String separator, String nullValue, OutputMode mode, boolean exact) {
        this.separator = separator;
        this.nullValue = nullValue;
        this.spreadsheet = mode == OutputMode.EXCEL;
        this.exact = exact;
    }

    String of(@Nullable Object value) {
        if (value == null) {
            return nullValue.isEmpty() ? "" : quoted(nullValue);
        }
        String text = CellText.of(value);
        if (spreadsheet && !exact && value instanceof String) {
            text = withInnerFormulasProtected(text);
        }
        if (!exact && needsProtection(value, text)) {
            return quoted("'" + text);
        }
        if (exact && value instanceof String && couldBeMisread(text)) {
            return inQuotes(text);
        }
        // Where spreadsheets expect semicolons, they expect decimal commas too.
        boolean decimalComma = spreadsheet && value instanceof Double && separator.equals(";");
        return decimalComma ? text.replace('.', ',') : quoted(text);
    }

    private static boolean couldBeMisread(String text) {
        return LiteralLookalikes.matches(text)
                || DETECTED_SEPARATOR.matcher(text).find();
    }

    /** A spreadsheet that expects another separator doesn't see where the field begins, and so ignores its quotes. */
    private String withInnerFormulasProtected(String text) {
        return INNER_FORMULA.matcher(text).replaceAll(match -> protectedSeparator(match.group()));
    }

    /** Adds an apostrophe, except after the file's own separator if that is no tab. */
    private String protectedSeparator(String inner) {
        boolean isSafe = inner.equals(separator) && !separator.equals("\t");
        return isSafe ? inner : inner + "'";
    }

    private boolean needsProtection(Object value, String text) {
        if (value instanceof Long number) {
            return spreadsheet && (number > MAX_SPREADSHEET_INTEGER || number < -MAX_SPREADSHEET_INTEGER);
        }
        if (value instanceof Double number) {
            return number == Double.NEGATIVE_INFINITY;
        }
        if (FORMULA.matcher(text).lookingAt()) {
            return true;
        }
        return spreadsheet
                && CONVERTED.matcher(text).matches()
                && !ISO_DATE.matcher(text).matches();
    }

    private String quoted(String text) {
        return needsQuotes(text) ? inQuotes(text) : text;
    }

    /** Empty text is quoted, which tells it from NULL. So is text with any of the separators that readers guess. */
    private boolean needsQuotes(String text) {
        if (text.isEmpty() || text.startsWith(" ") || text.endsWith(" ") || text.contains(separator)) {
            return true;
        }
        String special = separator.equals("\t") ? "\"" : "\",;";
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || special.indexOf(text.charAt(i)) >= 0) {
                return true;
            }
        }
        return false;
    }

    private static String inQuotes(String text) {
        return '"' + text.replace("\"", "\"\"") + '"';
    }
}
