package io.lightraft.load.imports;

import static io.lightraft.load.imports.ImportException.shown;

import org.jspecify.annotations.Nullable;

/** What the values of one column have in common: whether they are numbers, and in which {@link NumberStyle}. */
final class ColumnProfile {

    private static final long MAX_EXACT_INTEGER = 1L << 53;

    /** A value and where it was found. */
    record Sample(long line, String text) {
        @Override
        public String toString() {
            return "line " + line + " has " + shown(text);
        }
    }

    /** The values as read in one style. */
    static final class Reading {
        long numbers;
        boolean hasReals;
        boolean hasFractions;
        boolean hasLargeIntegers;

        /** The first value that is no number. */
        @Nullable
        Sample other;

        /** The first number with thousands separators. */
        @Nullable
        Sample grouped;

        void add(@Nullable Number number) {
            numbers += number == null ? 0 : 1;
            hasReals |= number instanceof Double;
            hasLargeIntegers |=
                    number instanceof Long whole && (whole > MAX_EXACT_INTEGER || whole < -MAX_EXACT_INTEGER);
        }

        /** Returns the column type that holds all the numbers exactly, or null if there is none. */
        @Nullable
        String type() {
            return !hasReals ? "INTEGER" : hasLargeIntegers ? null : "REAL";
        }
    }

    private final Reading point = new Reading();
    private final Reading comma = new Reading();

    /** The number of values that are not NULL or empty. */
    long values;

    /** Whether SQLite's column affinity would turn each value that is a number into the right one. */
    boolean isPlain = true;

    @Nullable
    Sample first;

    /** The first value that is a number in both styles, but not the same, such as 1.234. */
    @Nullable
    Sample ambiguous;

    /** The first integer beyond 64 bits. */
    @Nullable
    Sample oversized;

    /** The first value like 1.10, and whether there is one like 1.1. Together they suggest version numbers. */
    private @Nullable Sample paddedDecimal;

    private boolean hasOneDecimal;

    Reading in(NumberStyle style) {
        return style == NumberStyle.POINT ? point : comma;
    }

    /** Adds a value that has its own type. */
    void addTyped(long line, Object value) {
        values++;
        point.add(value instanceof Number number ? number : null);
        if (value instanceof String text) {
            checkSize(line, text);
            if (point.other == null) {
                point.other = new Sample(line, text);
                first = point.other;
            }
        }
    }

    private void checkSize(long line, String text) {
        if (oversized == null && NumberStyle.isOversized(text)) {
            oversized = new Sample(line, text);
        }
    }

    /**
     * Adds text that may stand for a number.
     *
     * @param conversion the style in which the caller needs the number, if it does
     * @return that number, or null
     */
    @Nullable
    Number addText(long line, String text, @Nullable NumberStyle conversion) {
        if (text.isBlank()) {
            isPlain = false;
            return null;
        }
        if (values++ == 0) {
            first = new Sample(line, text);
        }
        // This runs for each value of a file, so the usual cases are recognized without parsing them.
        int length = text.length();
        int start = text.charAt(0) == '-' ? 1 : 0;
        int end = NumberStyle.skipDigits(text, start);
        boolean isShort =
                end > start && length <= NumberStyle.SAFE_DIGITS && (text.charAt(start) != '0' || end == start + 1);
        if (isShort && end == length && !text.equals("-0")) {
            point.numbers++;
            comma.numbers++;
            return conversion == null ? null : Long.valueOf(text);
        }
        boolean isDecimal = isShort
                && end < length - 1
                && text.charAt(end) == '.'
                && NumberStyle.skipDigits(text, end + 1) == length;
        if (isDecimal) {
            hasOneDecimal |= length == end + 2;
            if (paddedDecimal == null && length == end + 3 && text.endsWith("0")) {
                paddedDecimal = new Sample(line, text);
            }
        }
        // The profile must not depend on the conversion, which is chosen from it. Three decimals may be thousands.
        if (isDecimal && conversion == null && comma.other != null && length != end + 4) {
            point.numbers++;
            point.hasReals = true;
            point.hasFractions = true;
            return null;
        }
        checkSize(line, text);
        Number withPoint = read(NumberStyle.POINT, line, text);
        Number withComma = read(NumberStyle.COMMA, line, text);
        if (ambiguous == null && withPoint != null && withComma != null && !withPoint.equals(withComma)) {
            ambiguous = new Sample(line, text);
        }
        isPlain &= isDecimal || withPoint == null && withComma == null;
        return conversion == null ? null : conversion == NumberStyle.POINT ? withPoint : withComma;
    }

    private @Nullable Number read(NumberStyle style, long line, String text) {
        Reading reading = in(style);
        Number number = style.parse(text);
        reading.add(number);
        if (number != null) {
            reading.hasFractions |= text.indexOf(style.mark) >= 0;
            if (reading.grouped == null && style.isGrouped(text)) {
                reading.grouped = new Sample(line, text);
            }
        } else if (reading.other == null) {
            reading.other = new Sample(line, text);
        }
        return number;
    }

    /** Returns a number whose last zero may be significant, or null. */
    @Nullable
    Sample possibleVersion() {
        return hasOneDecimal ? paddedDecimal : null;
    }

    /** Returns the style if the column can only be read in that one, and has fractions. */
    @Nullable
    NumberStyle provenStyle() {
        if (point.other == null && comma.other != null && point.hasFractions) {
            return NumberStyle.POINT;
        }
        return comma.other == null && point.other != null && comma.hasFractions ? NumberStyle.COMMA : null;
    }
}
