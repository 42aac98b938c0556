package io.lightraft.load.imports;

import static io.lightraft.load.imports.ImportException.shown;

import io.lightraft.common.LiteralLookalikes;
import java.util.EnumMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What the values of one column prove: whether they are numbers, in which {@link NumberStyle}, or something else. */
final class ColumnProfile {

    private static final long MAX_EXACT_INTEGER = 1L << 53;
    private static final int MAX_SAMPLE_CHARS = 100;

    private static final Pattern TRUTH_WORD = Pattern.compile("[tf]|(?i:true|false)");

    /** What SQLite's date functions read. */
    private static final Pattern ISO_TIME = Pattern.compile(
            "\\d{4}-\\d\\d-\\d\\d|(\\d{4}-\\d\\d-\\d\\d[ T])?\\d\\d:\\d\\d(:\\d\\d(\\.\\d+)?)? ?(Z|[-+]\\d\\d:\\d\\d)?");

    /** A value and where it was found. */
    record Sample(long line, String text) {
        Sample {
            text = text.length() > MAX_SAMPLE_CHARS ? text.substring(0, MAX_SAMPLE_CHARS) : text;
        }

        @Override
        public String toString() {
            return "line " + line + " has " + shown(text);
        }
    }

    /** The kinds of value of which the first is remembered. */
    enum Trait {
        ANY,
        BLOB,
        TRUTH_VALUE,
        /** A number or blob in quotes that it doesn't need. */
        QUOTED,
        /** A number in both styles, but not the same, such as 1.234. */
        AMBIGUOUS,
        /** An integer beyond 64 bits. */
        OVERSIZED,
        /** An integer that a REAL would round. */
        LARGE_INTEGER,
        /** It resembles a number, but SQLite would write that differently: 007, 1.50, 1,5. */
        UNUSUAL_NUMBER,
        PLUS_SIGN,
        NEGATIVE,
        /** Like 1.1. Together with one like 1.10, it suggests version numbers. */
        ONE_DECIMAL,
        /** Like 1.10. */
        PADDED_DECIMAL,
        /** Neither a number, nor a word for true or false. */
        NOT_TRUTH_WORD,
        /** In a column for bytes, text that is not Base64. */
        NOT_BASE64,
        /** A date, time or UUID that the JDBC driver would spell differently, and not find. */
        OTHER_SPELLING,
        /** In a column for dates, one with a time that can't be left out. */
        DATE_WITH_TIME,
        NUMBER,
        /** It has more places than its column keeps. */
        ROUNDED,
        /** In a column for times, text that SQLite's date functions don't read. */
        NOT_ISO_TIME
    }

    /** The values as read in one style. */
    static final class Reading {
        long numbers;
        boolean hasIntegers;
        boolean hasReals;
        boolean hasFiniteNumbers;
        boolean hasDecimalMark;

        /** The first value that is not a number. */
        @Nullable
        Sample other;

        /** The first value that is a number in this style only. */
        @Nullable
        Sample proof;

        /** The first number with thousands separators. */
        @Nullable
        Sample grouped;

        /** The first number that is not whole. */
        @Nullable
        Sample fraction;

        private void add(long line, String text, @Nullable Number number) {
            if (number == null) {
                if (other == null) {
                    other = new Sample(line, text);
                }
                return;
            }
            numbers++;
            hasIntegers |= number instanceof Long;
            hasReals |= number instanceof Double;
            hasFiniteNumbers |= Double.isFinite(number.doubleValue());
            if (fraction == null && number instanceof Double real && real != Math.rint(real)) {
                fraction = new Sample(line, text);
            }
        }
    }

    private final TargetKind kind;
    private final Reading point = new Reading();
    private final Reading comma = new Reading();
    private final Map<Trait, Sample> firsts = new EnumMap<>(Trait.class);

    /** The number of values that are not NULL or blank. */
    long values;

    long blobs;

    /** The numbers that have their type from the file, or would get it from {@link Conversion#LITERALS}. */
    long literalNumbers;

    ColumnProfile(TargetKind kind) {
        this.kind = kind;
    }

    Reading in(NumberStyle style) {
        return style == NumberStyle.POINT ? point : comma;
    }

    @Nullable
    Sample first(Trait trait) {
        return firsts.get(trait);
    }

    boolean has(Trait trait) {
        return firsts.containsKey(trait);
    }

    private void mark(Trait trait, long line, String text) {
        if (!has(trait)) {
            firsts.put(trait, new Sample(line, text));
        }
    }

    /** Counts a value about which there is nothing to decide. */
    void count(long line, String written) {
        values++;
        mark(Trait.ANY, line, written);
    }

    void addTruthValue(long line, String written) {
        count(line, written);
        mark(Trait.TRUTH_VALUE, line, written);
    }

    /** Notes that a value which has been added was then rounded. */
    void addRounded(long line, String text) {
        mark(Trait.ROUNDED, line, text);
    }

    /** Adds a value whose type is known. */
    void addTyped(long line, Object value, String written) {
        count(line, written);
        if (value instanceof byte[]) {
            blobs++;
            mark(Trait.BLOB, line, written);
        } else if (value instanceof Number number) {
            literalNumbers++;
            addReadings(line, written, number, number);
        } else {
            addReadings(line, written, null, null);
        }
    }

    /**
     * Adds text that may stand for a number.
     *
     * @param digits the text to parse in place of the written one
     */
    void addText(long line, String written, String digits, boolean isQuoted) {
        count(line, written);
        if (isQuoted) {
            mark(Trait.QUOTED, line, written);
        }
        if (!has(Trait.OTHER_SPELLING)
                && kind.toDriverForm().apply(written, isQuoted) instanceof String stored
                && DriverForms.differs(written, stored)) {
            mark(Trait.OTHER_SPELLING, line, written);
        }
        if (NumberStyle.isShortInteger(digits)) { // most numbers in most files
            Long number = Long.valueOf(digits);
            literalNumbers += isQuoted ? 0 : 1;
            addReadings(line, written, number, number);
            return;
        }
        Number withPoint = NumberStyle.POINT.parse(digits);
        Number withComma = NumberStyle.COMMA.parse(digits);
        addReadings(line, written, withPoint, withComma);
        addSpelling(NumberStyle.POINT, line, digits, withPoint, withComma);
        addSpelling(NumberStyle.COMMA, line, digits, withComma, withPoint);
        if (withPoint != null && withComma != null && !withPoint.equals(withComma)) {
            mark(Trait.AMBIGUOUS, line, written);
        }
        if (!kind.isNumeric()) {
            addShape(line, written, withPoint != null || withComma != null, isQuoted);
        }
    }

    private void addReadings(long line, String text, @Nullable Number withPoint, @Nullable Number withComma) {
        point.add(line, text, withPoint);
        comma.add(line, text, withComma);
        Number number = withPoint != null ? withPoint : withComma;
        if (number == null) {
            addWord(line, text);
            return;
        }
        mark(Trait.NUMBER, line, text);
        if (number.doubleValue() < 0) {
            mark(Trait.NEGATIVE, line, text);
        } else if (text.stripLeading().startsWith("+")) {
            mark(Trait.PLUS_SIGN, line, text);
        }
        if (number instanceof Long whole && (whole > MAX_EXACT_INTEGER || whole < -MAX_EXACT_INTEGER)) {
            mark(Trait.LARGE_INTEGER, line, text);
        }
    }

    private void addWord(long line, String text) {
        if (NumberStyle.isOversized(text)) {
            mark(Trait.OVERSIZED, line, text);
        }
        if (!has(Trait.NOT_TRUTH_WORD) && !TRUTH_WORD.matcher(text).matches()) {
            mark(Trait.NOT_TRUTH_WORD, line, text);
        }
        if (kind.isDateOrTime()) {
            addTime(line, text);
        }
    }

    private void addTime(long line, String text) {
        if (kind.toDriverForm().apply(text, /* isQuoted= */ false) != null) {
            return;
        } else if (!ISO_TIME.matcher(text).matches()) {
            mark(Trait.NOT_ISO_TIME, line, text);
        } else if (kind == TargetKind.DATE && text.contains(":")) {
            mark(Trait.DATE_WITH_TIME, line, text);
        }
    }

    /** @param rival the same text as read in the other style */
    private void addSpelling(
            NumberStyle style, long line, String text, @Nullable Number number, @Nullable Number rival) {
        if (number == null) {
            return;
        }
        Reading reading = in(style);
        reading.hasDecimalMark |= text.indexOf(style.mark) >= 0;
        if (reading.grouped == null && style.isGrouped(text)) {
            reading.grouped = new Sample(line, text);
        }
        if (reading.proof == null && rival == null) {
            reading.proof = new Sample(line, text);
        }
    }

    /** Records what speaks against reading a number in a column that is not declared for them. */
    private void addShape(long line, String text, boolean isNumber, boolean isQuoted) {
        if (kind == TargetKind.BYTES && !has(Trait.NOT_BASE64) && Conversion.base64(text) == null) {
            mark(Trait.NOT_BASE64, line, text);
        }
        if (isQuoted) {
            return;
        }
        if (isNumber && Literals.isSpelledAsNumber(text)) {
            literalNumbers++;
        } else if (!has(Trait.UNUSUAL_NUMBER) && (isNumber || LiteralLookalikes.matches(text))) {
            mark(Trait.UNUSUAL_NUMBER, line, text);
        }
        if (isNumber) {
            markVersionNumber(line, text);
        }
    }

    private void markVersionNumber(long line, String text) {
        int dot = text.indexOf('.');
        int decimals = dot < 0 ? 0 : text.length() - dot - 1;
        if (decimals == 1) {
            mark(Trait.ONE_DECIMAL, line, text);
        } else if (decimals == 2 && text.endsWith("0")) {
            mark(Trait.PADDED_DECIMAL, line, text);
        }
    }

    /** Returns the type that holds all the numbers exactly, or null if there is none. */
    @Nullable
    String numberType(NumberStyle style) {
        if (!in(style).hasReals) {
            return "INTEGER";
        }
        return has(Trait.LARGE_INTEGER) ? null : "REAL";
    }

    /** Whether all values are numbers in a style, and some can't be read otherwise. */
    boolean proves(NumberStyle style) {
        return in(style).other == null && in(style).proof != null;
    }
}
