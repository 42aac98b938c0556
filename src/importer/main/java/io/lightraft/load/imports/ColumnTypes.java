package io.lightraft.load.imports;

import static io.lightraft.load.imports.NumberStyle.COMMA;
import static io.lightraft.load.imports.NumberStyle.POINT;

import io.lightraft.load.imports.ColumnProfile.Reading;
import io.lightraft.load.imports.ColumnProfile.Sample;
import io.lightraft.load.imports.ColumnProfile.Trait;
import io.lightraft.load.imports.RowSource.Syntax;
import io.lightraft.sql.schema.Affinity;
import io.lightraft.sql.text.AsciiCase;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Decides the type of one column and the conversion of its values, from its declared type and its own values. */
final class ColumnTypes {

    /** For a new column without a declared type. An existing column keeps its own anyway. */
    private static final String NO_TYPE = "";

    /** How PostgreSQL writes bytes. */
    private static final Pattern HEX_BYTES = Pattern.compile("\\\\x\\p{XDigit}*");

    /** Dates like 31.1.2024, 2024/1/31 or 31 Jan 2024, which SQLite doesn't read. */
    private static final Pattern LOCAL_DATE = Pattern.compile(
            "(\\d\\d?([./-])\\d\\d?\\2(\\d\\d){1,2}|\\d{4}/\\d\\d?/\\d\\d?|\\d\\d?[ -]\\p{L}{3,9}[ -]\\d{4})( .*)?");

    private final FileColumn column;
    private final ColumnProfile profile;
    private final @Nullable NumberStyle requestedStyle;
    private final Syntax syntax;
    private final FileNumbers file;
    private final String textOption;

    /** @param requestedStyle the value of --decimal, if any */
    ColumnTypes(FileColumn column, @Nullable NumberStyle requestedStyle, Syntax syntax, FileNumbers file) {
        this.column = column;
        this.requestedStyle = requestedStyle;
        this.syntax = syntax;
        this.file = file;
        profile = column.profile();
        textOption = "--text \"" + column.name + "\"";
    }

    ColumnDecision decide() {
        if (syntax == Syntax.EXACT) {
            return column.kind == TargetKind.NEW ? withOwnTypes() : ColumnDecision.TEXT;
        }
        ColumnDecision decision = switch (column.kind) {
            case AS_WRITTEN, TEXT -> ColumnDecision.TEXT;
            case INTEGER, DECIMAL -> ofNumbers();
            case BOOLEAN -> ofTruthValues();
            case BYTES -> ofBytes();
            case DATE, TIME, TIMESTAMP -> ofTimes();
            case UUID -> profile.has(Trait.OTHER_SPELLING) ? inDriverForm() : ofUndeclared();
            case NEW, ANY -> ofUndeclared();
        };
        return decision.notingIf(profile.has(Trait.TRUTH_VALUE), "true and false were stored as 1 and 0")
                .notingIf(
                        profile.has(Trait.ROUNDED),
                        "numbers were rounded to its scale: " + profile.first(Trait.ROUNDED))
                .notingIf(profile.has(Trait.BLOB), "hexadecimal was stored as bytes. To keep it as text, use --text");
    }

    private ColumnDecision ofNumbers() {
        NumberStyle style = decimalMark();
        if (style == null) {
            return askForDecimalMark();
        }
        Reading reading = profile.in(style);
        Sample large = profile.first(Trait.LARGE_INTEGER);
        return asNumbers(NO_TYPE, style)
                .notingIf(
                        reading.other != null,
                        "it is numeric, but " + reading.other
                                + ". SQLite converts such a value if it can, and stores it as text otherwise"
                                + nullAdvice(reading.other))
                .notingIf(
                        column.kind == TargetKind.INTEGER && reading.fraction != null,
                        "it is for integers, but " + reading.fraction + ", which was stored with its fraction")
                .notingIf(large != null && column.affinity == Affinity.REAL, "SQLite may round it: " + large);
    }

    private ColumnDecision ofTruthValues() {
        Sample other = profile.in(POINT).other;
        return ColumnDecision.of(NO_TYPE, Conversion.DECIMAL_POINT)
                .notingIf(
                        other != null,
                        "it is for truth values, but " + other + ", which stays text" + nullAdvice(other));
    }

    private ColumnDecision ofBytes() {
        if (profile.blobs == profile.values) {
            return ColumnDecision.TEXT;
        } else if (syntax == Syntax.JSON && !profile.has(Trait.NOT_BASE64)) {
            return ColumnDecision.of(NO_TYPE, Conversion.BASE64)
                    .noting("strings were decoded from Base64. To keep them as text, use --text");
        }
        return ColumnDecision.of(NO_TYPE, syntax == Syntax.JSON ? Conversion.NONE : Conversion.LITERALS)
                .noting("it is for bytes, but values other than X'00FF', \\x00ff or 0x00FF were stored as they are");
    }

    private ColumnDecision ofTimes() {
        Sample other = profile.first(Trait.NOT_ISO_TIME);
        return (profile.has(Trait.OTHER_SPELLING) ? inDriverForm() : ColumnDecision.TEXT)
                .notingIf(other != null, keptDatesNote(other))
                .notingIf(
                        profile.has(Trait.DATE_WITH_TIME),
                        "it is for dates, but " + profile.first(Trait.DATE_WITH_TIME)
                                + ", which was kept with its time and equals no date. Convert it with date(x)")
                .notingIf(
                        profile.has(Trait.NUMBER),
                        "it is for dates or times, but " + profile.first(Trait.NUMBER)
                                + ", which was stored as a number. If a spreadsheet has counted days, convert them"
                                + " with datetime('1899-12-30', x || ' days'), or date(...) for a DATE");
    }

    private ColumnDecision inDriverForm() {
        String zone = column.kind == TargetKind.TIMESTAMP ? ", and those with an offset in UTC" : "";
        return ColumnDecision.of(NO_TYPE, column.kind.toDriverForm())
                .noting("values were stored as the JDBC driver spells them" + zone
                        + ", so that they compare correctly: " + profile.first(Trait.OTHER_SPELLING)
                        + ". To keep them as written, use " + textOption);
    }

    private static String keptDatesNote(@Nullable Sample date) {
        return "dates were kept as they are written: " + date
                + ". SQLite sorts and computes only with those like 2024-01-31 or 2024-01-31 12:00:00+01:00";
    }

    private ColumnDecision ofUndeclared() {
        if (syntax == Syntax.JSON || profile.blobs > 0 || quotesMarkText() || mixesLiterals()) {
            return withOwnTypes();
        }
        Reading point = profile.in(POINT);
        Reading comma = profile.in(COMMA);
        boolean areAllNumbers = point.other == null || comma.other == null;
        boolean hasFiniteNumbers = point.hasFiniteNumbers || comma.hasFiniteNumbers;
        if (!areAllNumbers || !hasFiniteNumbers) {
            return asText(point.numbers >= comma.numbers ? point : comma);
        }
        NumberStyle style = decimalMark();
        if (style == null) {
            boolean mayBeLists = syntax == Syntax.COMMAS && point.grouped != null;
            return mayBeLists
                    ? ColumnDecision.TEXT.noting("it is text: " + profile.first(Trait.AMBIGUOUS)
                            + ". If that is a number, name its decimal mark with --decimal point or --decimal comma")
                    : askForDecimalMark();
        }
        return profile.in(style).other == null ? undeclaredNumbers(style) : asText(profile.in(style));
    }

    /** Many programs quote their numbers. Quotes tell the types apart only in a column that mixes them. */
    private boolean quotesMarkText() {
        boolean areAllNumbers = profile.in(POINT).other == null || profile.in(COMMA).other == null;
        boolean mayMixTypes = column.kind == TargetKind.ANY && profile.literalNumbers > 0;
        return profile.has(Trait.QUOTED) && (!areAllNumbers || mayMixTypes);
    }

    /** A column without a type may hold numbers beside text. One that also has 007 or 1.50 holds only text. */
    private boolean mixesLiterals() {
        boolean mayUseDecimalComma = syntax != Syntax.COMMAS || requestedStyle == COMMA;
        boolean isAmbiguous = profile.has(Trait.AMBIGUOUS) && mayUseDecimalComma;
        return column.kind == TargetKind.ANY
                && profile.in(POINT).other != null
                && !profile.has(Trait.UNUSUAL_NUMBER)
                && !isAmbiguous;
    }

    /** Each value keeps the type that its spelling gives it. The column gets a type only if they all agree. */
    private ColumnDecision withOwnTypes() {
        Reading reading = profile.in(POINT);
        boolean isNew = column.kind == TargetKind.NEW;
        Conversion conversion = syntax == Syntax.JSON || syntax == Syntax.EXACT ? Conversion.NONE : Conversion.LITERALS;
        if (profile.literalNumbers + profile.blobs == 0) {
            return isNew && syntax != Syntax.EXACT ? asText(reading) : ColumnDecision.TEXT;
        } else if (profile.blobs == profile.values) {
            return ColumnDecision.of("BLOB", Conversion.NONE);
        } else if (profile.literalNumbers < profile.values) {
            Sample text = reading.other != null ? reading.other : profile.first(Trait.QUOTED);
            return ColumnDecision.of(NO_TYPE, conversion)
                    .notingIf(isNew, "it has no type, as it mixes types" + (text == null ? "" : ": " + text));
        }
        String type = profile.numberType(POINT);
        boolean keepsIntegers = syntax == Syntax.EXACT && reading.hasIntegers && reading.hasReals;
        return ColumnDecision.of(type == null || keepsIntegers ? NO_TYPE : type, conversion);
    }

    private ColumnDecision undeclaredNumbers(NumberStyle style) {
        Reading reading = profile.in(style);
        String type = profile.numberType(style);
        Sample plus = profile.first(Trait.PLUS_SIGN);
        Sample doubtful = requestedStyle == null ? doubtfulNumber(style) : null;
        boolean mayBePhoneNumbers = plus != null && !profile.has(Trait.NEGATIVE) && !reading.hasDecimalMark;
        if (type == null) {
            return ColumnDecision.TEXT.noting("it is text, as it mixes decimals with integers too long for a REAL");
        } else if (mayBePhoneNumbers) {
            return ColumnDecision.TEXT.noting("it is text, as it may hold phone numbers: " + plus);
        } else if (doubtful != null) {
            boolean fitsBothStyles = reading.proof == null; // the option applies to the other columns too
            NumberStyle advised = fitsBothStyles && file.hasDecimalCommas() ? COMMA : style;
            return ColumnDecision.TEXT.noting("it is text: " + doubtful + ". If that is a number, use --decimal "
                    + AsciiCase.lower(advised.name()));
        }
        Sample altered = numberThatMayBeText(reading);
        return asNumbers(type, style)
                .notingIf(
                        altered != null,
                        "it holds numbers: " + altered + ". To keep them as written, use " + textOption);
    }

    /** Returns a value that could as well be a list, a phone number or an IP address. */
    private @Nullable Sample doubtfulNumber(NumberStyle style) {
        Reading reading = profile.in(style);
        if (style == COMMA && reading.hasDecimalMark && syntax == Syntax.COMMAS) {
            return reading.proof;
        } else if (profile.has(Trait.PLUS_SIGN) && !profile.has(Trait.NEGATIVE)) {
            return profile.first(Trait.PLUS_SIGN);
        }
        Sample grouped = reading.grouped;
        return reading.hasDecimalMark || grouped == null || file.groupsLike(grouped) ? null : grouped;
    }

    /** Returns a number whose spelling may matter: a code, a version, or one in quotes. */
    private @Nullable Sample numberThatMayBeText(Reading reading) {
        if (reading.grouped != null && !reading.hasDecimalMark) {
            return reading.grouped;
        } else if (profile.has(Trait.ONE_DECIMAL) && profile.has(Trait.PADDED_DECIMAL)) {
            return profile.first(Trait.PADDED_DECIMAL);
        }
        return profile.first(Trait.QUOTED);
    }

    private ColumnDecision asNumbers(String type, NumberStyle style) {
        ColumnDecision decision = ColumnDecision.of(type, Conversion.of(style));
        Reading reading = profile.in(style);
        if (style == requestedStyle) {
            return decision;
        } else if (requestedStyle != null && reading.proof != null) {
            return decision.noting("--decimal doesn't apply to it, as " + reading.proof);
        } else if (reading.proof == null
                && profile.has(Trait.AMBIGUOUS)
                && styleOfOtherColumns().isPresent()) {
            return decision.noting("numbers were read like " + (style == COMMA ? "1.234,5" : "1,234.5")
                    + ", as in the other columns. If that is wrong, use --decimal "
                    + AsciiCase.lower(style.opposite().name()));
        } else if (style == COMMA) {
            return decision.noting("numbers were read like 1.234,5");
        } else if (reading.proof == null && profile.has(Trait.AMBIGUOUS)) {
            return decision.noting("the point in numbers like 1.250 was taken for the decimal mark."
                    + " If it separates thousands, use --decimal comma");
        }
        return decision.notingIf(reading.grouped != null, "numbers were read like 1,234.5");
    }

    /**
     * Returns null if neither the user nor the file's values settle it. The option wins, unless a numeric column proves
     * only the other mark. If nothing tells what 1.250 means, the point is assumed, unless the file has semicolons or
     * decimal commas, or this column is for integers or has 1,250 as well.
     */
    private @Nullable NumberStyle decimalMark() {
        if (requestedStyle != null) {
            boolean isDisproved =
                    profile.in(requestedStyle).proof == null && profile.in(requestedStyle.opposite()).proof != null;
            return isDisproved && column.kind.isNumeric() ? requestedStyle.opposite() : requestedStyle;
        }
        boolean provesPoint = profile.in(POINT).proof != null;
        boolean provesComma = profile.in(COMMA).proof != null;
        if (provesPoint && provesComma) {
            return null;
        } else if (provesComma) {
            return COMMA;
        } else if (provesPoint || !profile.has(Trait.AMBIGUOUS)) {
            return POINT;
        }
        boolean pointIsUsual = syntax != Syntax.SEMICOLONS && !file.hasDecimalCommas();
        boolean mayBeThousands = column.kind == TargetKind.INTEGER || profile.in(POINT).grouped != null;
        return styleOfOtherColumns().orElse(pointIsUsual && !mayBeThousands ? POINT : null);
    }

    /** Returns their style if they show what this column's separator means. Between commas, "1,2" may be a list. */
    private Optional<NumberStyle> styleOfOtherColumns() {
        return file.onlyStyle().filter(style -> {
            Sample grouped = profile.in(style).grouped;
            if (grouped != null) {
                return file.groupsLike(grouped);
            }
            return column.kind != TargetKind.INTEGER && (style == POINT || syntax != Syntax.COMMAS);
        });
    }

    private ColumnDecision askForDecimalMark() {
        Sample ambiguous = profile.first(Trait.AMBIGUOUS);
        String problem = ambiguous != null
                ? ambiguous + ", where the separator may mark decimals or thousands"
                : profile.in(POINT).proof + ", but " + profile.in(COMMA).proof;
        return ColumnDecision.asking("the decimal mark is ambiguous: " + problem + ". Name it with --decimal point or"
                + " --decimal comma" + (column.kind.isNumeric() ? "" : ", or keep the text with " + textOption));
    }

    /** Says why a column is text, where the user may expect something else. */
    private ColumnDecision asText(Reading reading) {
        ColumnDecision text = ColumnDecision.TEXT;
        Sample first = profile.first(Trait.ANY);
        Sample unusual = profile.first(Trait.UNUSUAL_NUMBER);
        boolean isMostlyNumbers = 2 * reading.numbers >= profile.values;
        if (first == null) {
            return text;
        } else if (unusual != null && column.affinity != Affinity.BLOB) {
            return text.noting("SQLite turns text into a number in a column of its type, if it can: " + unusual);
        } else if (reading.other != null && isMostlyNumbers) {
            return text.noting("it is text, although most of its values are numbers: " + reading.other
                    + nullAdvice(reading.other));
        } else if (LOCAL_DATE.matcher(first.text()).matches()) {
            return text.noting(keptDatesNote(first));
        } else if (syntax != Syntax.JSON && isFormattedAmount(first.text())) {
            return text.noting("it is text, as its values are not plain numbers: " + reading.other);
        } else if (HEX_BYTES.matcher(first.text()).matches()) {
            return text.noting("it is text: " + first + ". For bytes, create the table with a BLOB column first");
        }
        return text.notingIf(
                reading.numbers == 0 && !profile.has(Trait.NOT_TRUTH_WORD),
                "true and false were kept as text. For 1 and 0, create the table with a BOOLEAN column first");
    }

    private static boolean isFormattedAmount(String text) {
        return CellKind.of(text) == CellKind.AMOUNT && !text.matches("\\d+");
    }

    private static String nullAdvice(@Nullable Sample other) {
        if (other == null || CellKind.of(other.text()) != CellKind.BLANK) {
            return "";
        }
        return ". If that means NULL, use --null '" + other.text() + "'";
    }
}
