package io.lightraft.load.imports;

import static io.lightraft.load.imports.ImportException.shown;

import io.lightraft.load.imports.ColumnProfile.Reading;
import io.lightraft.load.imports.ColumnProfile.Sample;
import io.lightraft.sql.schema.Affinity;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.text.AsciiCase;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Decides from the profiles of a file's columns what type each gets, and how its values are converted. */
final class ColumnTypes {

    private static final Pattern LOCAL_DATE = Pattern.compile(
            "(\\d\\d?([./-])\\d\\d?\\2\\d{4}|\\d{4}/\\d\\d?/\\d\\d?|\\d\\d?[ -]\\p{L}{3,9}[ -]\\d{4})( .*)?");

    private static final Pattern AMOUNT = Pattern.compile("-?\\p{Sc}\\h?-?\\d[\\d.,]*|-?\\d[\\d.,]*\\h?[\\p{Sc}%]");

    /**
     * @param type for a new column
     * @param conversion the style in which numbers are parsed; null to leave the values as they are
     * @param note for the user
     * @param ambiguity why the file can't be imported without an option
     */
    record Decision(
            String type,
            @Nullable NumberStyle conversion,
            @Nullable String note,
            @Nullable String ambiguity) {

        static Decision text(@Nullable String note) {
            return new Decision("TEXT", null, note, null);
        }
    }

    private final ImportOptions options;
    private final @Nullable Character delimiter;

    /** The style that some columns prove, unless others prove the opposite. */
    private final @Nullable NumberStyle styleOfFile;

    /** Whether a column with fractions has thousands separators, which makes them likely in the others too. */
    private final boolean groupsDigits;

    /** @param delimiter of a CSV file; null if the values have their own types */
    ColumnTypes(ImportOptions options, @Nullable Character delimiter, List<ColumnProfile> profiles) {
        this.options = options;
        this.delimiter = delimiter;
        List<NumberStyle> proven = profiles.stream()
                .map(ColumnProfile::provenStyle)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        styleOfFile = proven.size() == 1 ? proven.get(0) : null;
        groupsDigits = profiles.stream().anyMatch(profile -> {
            NumberStyle style = profile.provenStyle();
            return style != null && profile.in(style).grouped != null;
        });
    }

    /** @param existing the column that is filled; null for a new one */
    Decision decide(String name, ColumnProfile profile, @Nullable TableColumn existing) {
        if (options.keepsText(name) || existing != null && isText(existing)) {
            return Decision.text(null);
        }
        boolean numeric = existing != null && isNumeric(existing);
        String column = "column " + shown(name);
        if (delimiter == null) {
            return ofTyped(column, profile, existing);
        }
        Reading point = profile.in(NumberStyle.POINT);
        Reading comma = profile.in(NumberStyle.COMMA);
        NumberStyle style = options.decimal();
        if (style == null && point.numbers != comma.numbers) {
            style = point.numbers > comma.numbers ? NumberStyle.POINT : NumberStyle.COMMA;
        } else if (style == null && profile.ambiguous != null && (numeric || point.other == null)) {
            style = styleOfFile != null || delimiter == ';' || point.grouped != null && (numeric || delimiter != ',')
                    ? styleOfFile
                    : NumberStyle.POINT;
            if (style == null) {
                return new Decision(
                        "TEXT",
                        null,
                        null,
                        column + " is ambiguous: " + profile.ambiguous
                                + ", where the separator may mark decimals or thousands. Use --decimal point or --decimal"
                                + " comma to name the decimal mark, or --text " + shown(name));
            }
        } else if (style == null) {
            style = profile.isPlain || styleOfFile == null ? NumberStyle.POINT : styleOfFile;
        }
        boolean byAffinity = profile.isPlain && style == NumberStyle.POINT && (numeric || existing == null);
        Reading reading = profile.in(style);
        if (numeric) {
            return new Decision("", byAffinity ? null : style, notNumeric(column, reading), null);
        }
        String type = reading.type();
        if (profile.values == 0 || reading.other != null) {
            return Decision.text(whyText(column, profile, reading));
        } else if (type == null) {
            return Decision.text(
                    column + " was imported as text: it mixes decimals with integers too long for a REAL.");
        }
        Sample doubtful = options.decimal() == null ? doubtful(profile, style) : null;
        boolean mayBeCode = options.decimal() == null && !reading.hasFractions;
        Sample altered = mayBeCode ? reading.grouped : profile.possibleVersion();
        String note = altered == null
                ? null
                : column + " holds numbers: " + altered + ". To keep them as written, use --text " + shown(name) + ".";
        return doubtful == null
                ? new Decision(type, byAffinity ? null : style, note, null)
                : Decision.text(column + " is text: " + doubtful + ". If that is a number, use --decimal "
                        + AsciiCase.lower(style.name()) + ".");
    }

    /** Returns a value that could as well be a list, a phone number or an IP address. */
    private @Nullable Sample doubtful(ColumnProfile profile, NumberStyle style) {
        Reading reading = profile.in(style);
        if (style == NumberStyle.COMMA && reading.hasFractions && Objects.equals(delimiter, ',')) {
            return Objects.requireNonNullElse(profile.in(NumberStyle.POINT).other, profile.first);
        }
        return reading.hasFractions || groupsDigits && style == styleOfFile ? null : reading.grouped;
    }

    private static Decision ofTyped(String column, ColumnProfile profile, @Nullable TableColumn existing) {
        Reading reading = profile.in(NumberStyle.POINT);
        if (existing != null) {
            Sample other = reading.other;
            boolean odd = isNumeric(existing) && other != null && NumberStyle.POINT.parse(other.text()) == null;
            return new Decision("", null, odd ? notNumeric(column, reading) : null, null);
        } else if (reading.numbers == 0) {
            return Decision.text(whyText(column, profile, reading));
        } else if (reading.other != null) {
            return new Decision(
                    "", null, column + " has no type, as it mixes numbers and text: " + reading.other + ".", null);
        }
        return new Decision(Objects.requireNonNullElse(reading.type(), ""), null, null, null);
    }

    private static @Nullable String notNumeric(String column, Reading reading) {
        return reading.other == null
                ? null
                : column + " is numeric, but " + reading.other + ". SQLite converts such a value if it can, and stores"
                        + " it as text otherwise.";
    }

    private static @Nullable String whyText(String column, ColumnProfile profile, Reading reading) {
        if (reading.other != null && 2 * reading.numbers >= profile.values) {
            return column + " is text, although most of its values are numbers: " + reading.other + ".";
        } else if (profile.first != null
                && LOCAL_DATE.matcher(profile.first.text()).matches()) {
            return column + " keeps its dates as they are written: " + profile.first
                    + ". SQLite sorts and computes only with dates like 2024-01-31.";
        } else if (profile.first != null && AMOUNT.matcher(profile.first.text()).matches()) {
            return column + " is text, as its numbers have a unit: " + profile.first + ".";
        }
        return null;
    }

    /** Returns a column's type as reports show it. */
    static String typeOf(TableColumn column) {
        return column.type().toUpperCase(Locale.ROOT);
    }

    static boolean isText(TableColumn column) {
        return Affinity.of(column.type(), true) == Affinity.TEXT;
    }

    /** Whether SQLite stores text like 12 as an integer in a column. It does for unknown types such as STRING, too. */
    static boolean convertsToInteger(TableColumn column) {
        Affinity affinity = Affinity.of(column.type(), true);
        return affinity == Affinity.INTEGER || affinity == Affinity.NUMERIC;
    }

    /** Whether a column is meant for numbers. A DATE or a BOOLEAN has the affinity NUMERIC too, but is not. */
    private static boolean isNumeric(TableColumn column) {
        return !isText(column) && typeOf(column).matches(".*(INT|REAL|FLOA|DOUB|DEC|NUM).*");
    }
}
