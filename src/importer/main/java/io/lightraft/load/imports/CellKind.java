package io.lightraft.load.imports;

import java.util.regex.Pattern;

/** What a field looks like. This tells a header from data, and never decides how a value is stored. */
enum CellKind {
    /** Empty, or a word for a missing value. */
    BLANK,
    /** A year or a small number, which may also name a column. */
    LABEL,
    AMOUNT,
    DATE,
    /** An email address, a URL, a UUID or an account number. */
    IDENTIFIER,
    TEXT;

    /** Longer fields are text, and are not examined. */
    static final int MAX_CHARS = 100;

    private static final Pattern NULL_WORD = Pattern.compile("(?i)null|\\\\N|#?n/?a|nan|none|nil|-+");

    private static final Pattern SMALL_NUMBER = Pattern.compile("\\d{1,4}");

    private static final Pattern DATE_OR_TIME = Pattern.compile(
            "(\\d{1,4}([-./])\\d\\d?\\2\\d{1,4}" // 31.1.2024
                    + "|\\d{4}[年년].*\\d[日일]" // 2024年1月31日
                    + "|\\d\\d?\\.?[ -/]?\\p{L}{3,9}\\.?[ -/]?(\\d\\d){1,2}" // 31-Jan-24
                    + "|\\p{L}{3,9}\\.? \\d\\d?,? \\d{4}" // Jan 31, 2024
                    + "|\\d\\d?:\\d\\d)" // 12:00
                    + "([ T:,].*)?");

    private static final Pattern NUMBER = Pattern.compile(
            "[-+\u2212(]?\\h?\\p{Sc}?\\h?[-+]?" // sign and currency
                    + "[.,]?\\d[\\d.,'\u2019\\h]*+([eE][-+]?\\d+)?" // digits with any separators
                    + "[\\p{Sc}%円元]?[-)]?" // unit and trailing sign
                    + "|([A-Z]{3} ?)?[-+]?\\d[\\d.,]*[.,]\\d\\d( ?[A-Z]{1,3})?"); // EUR 4,20 or 4.20 CR

    private static final Pattern ADDRESS = Pattern.compile(
            "[^\\s@]+@[^\\s@]+\\.\\w+" // email
                    + "|https?://\\S+"
                    + "|\\p{XDigit}{8}(-\\p{XDigit}{4}){4}\\p{XDigit}{8}" // UUID
                    + "|[A-Z]{2}\\d\\d[A-Z]{0,4}[\\d ]{10,}"); // IBAN

    static CellKind of(String field) {
        String text = field.strip();
        if (text.isEmpty() || NULL_WORD.matcher(text).matches()) {
            return BLANK;
        } else if (text.length() > MAX_CHARS) {
            return TEXT;
        } else if (SMALL_NUMBER.matcher(text).matches()) {
            return LABEL;
        } else if (DATE_OR_TIME.matcher(text).matches()) {
            return DATE;
        } else if (NUMBER.matcher(text).matches()) {
            return AMOUNT;
        }
        return ADDRESS.matcher(text).matches() ? IDENTIFIER : TEXT;
    }

    boolean isValue() {
        return this != BLANK && this != TEXT;
    }

    /** Returns the kind of a column with such values. */
    CellKind ofColumn() {
        return this == LABEL ? AMOUNT : this;
    }
}
