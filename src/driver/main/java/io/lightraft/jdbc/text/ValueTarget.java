package io.lightraft.jdbc.text;

import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.Decimals;
import io.lightraft.jdbc.value.DeclaredType;
import io.lightraft.jdbc.value.UuidForm;
import java.math.BigDecimal;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The column in which a parameter or literal is stored, or with which it is compared.
 *
 * @param spared a text that never reaches the column, and stays as it is
 */
public record ValueTarget(TableColumn column, ValueUse use, Spelling spelling, Optional<String> spared) {

    /** The years of {@code LocalDate.MAX} and {@code MIN}, and of the last and the first Timestamp. */
    private static final Pattern ENDLESS = Pattern.compile("[+-](999999999|2922\\d{5})-");

    /** For a value that meets no column. */
    public static final ValueTarget NONE =
            new ValueTarget(TableColumn.undeclared("", ""), ValueUse.COMPARED, Spelling.GIVEN);

    ValueTarget(TableColumn column, ValueUse use) {
        this(column, use, Spelling.STORED);
    }

    ValueTarget(TableColumn column, ValueUse use, Spelling spelling) {
        this(column, use, spelling, Optional.empty());
    }

    ValueTarget sparing(Optional<String> text) {
        return new ValueTarget(column, use, spelling, text);
    }

    /** Whether a value of this kind may have another form in the column, apart from rounding. */
    boolean mayChange(ParameterKind kind) {
        DeclaredType type = column.type();
        return switch (kind) {
            case OTHER, DECIMAL -> false;
            case UUID -> true;
            case DATE, TIMESTAMP, WHOLE_SECOND, TIME -> type.isDateOrTime() && !type.hasTextFormOf(kind.type);
            case TEXT -> type.hasTextForm() || type.isBoolean();
        };
    }

    /** Returns a Long, Double, String or byte[] in the form of the column. */
    public Object convert(Object value, DateTimes dateTimes, TableColumn.Catalog catalog) throws SQLException {
        return spelling == Spelling.GIVEN || spared.filter(value::equals).isPresent()
                ? value
                : spelling.of(value, storedForm(value, dateTimes, catalog));
    }

    /** Like {@link #convert}, for a date or time that the driver has written in the form of the column. */
    public Object spell(Object written) throws SQLException {
        boolean hasLongYear = written instanceof String text && (text.startsWith("+") || text.startsWith("-"));
        if (!hasLongYear || !column.type().isDateOrTime() || spelling == Spelling.GIVEN) {
            return spelling.of(written, written);
        } else if (use != ValueUse.COMPARED
                && !ENDLESS.matcher(written.toString()).lookingAt()) {
            throw new SQLDataException(
                    "Cannot store " + written + " in " + column + ": only the years 0 to 9999 sort correctly."
                            + " For a date without an end, use LocalDate.MAX or NULL.",
                    "22008");
        }
        return written.toString().startsWith("+") ? "infinity" : "-infinity";
    }

    private Object storedForm(Object value, DateTimes dateTimes, TableColumn.Catalog catalog) throws SQLException {
        DeclaredType type = column.type();
        if (type.isDecimal()) {
            return decimal(value);
        } else if (!(value instanceof String)) {
            return value;
        }
        String text = (String) value;
        Optional<Object> millis = type.isDateOrTime() && !dateTimes.asMillis()
                ? new MillisColumns(catalog).convert(text, this)
                : Optional.empty();
        if (millis.isPresent()) {
            return millis.get();
        }
        if (type.isTimestamp()) {
            // A comparison asks for the milliseconds separately.
            DateTimes writer = use == ValueUse.COMPARED ? new DateTimes(dateTimes.zone(), false) : dateTimes;
            return orInvalid(writer.timestampForm(text), text, "2026-12-22 10:11:12", "22007");
        } else if (type.isDate()) {
            return orInvalid(DateTimes.dateForm(text), text, "2026-12-22", "22007");
        } else if (type.isTime()) {
            return orInvalid(dateTimes.timeForm(text), text, "10:11:12", "22007");
        } else if (type.isUuid()) {
            Optional<Object> id = UuidForm.parse(text).map(catalog.uuidForm(column)::write);
            return orInvalid(id, text, "123e4567-e89b-42d3-a456-426614174000", "22018");
        }
        return type.isBoolean() ? truthValue(text) : value;
    }

    private static Object truthValue(String text) {
        return switch (SqlNames.upper(text.strip())) {
            case "T", "TRUE", "Y", "YES", "ON" -> 1L;
            case "F", "FALSE", "N", "NO", "OFF" -> 0L;
            default -> text;
        };
    }

    /**
     * Text of another kind may still be compared, as in {@code at >= '2026-12'}. An expression may get a word that it
     * then drops, as in {@code nullif(?, 'none')}, but what begins with a digit was meant as a value.
     */
    private Object orInvalid(Optional<Object> converted, String text, String example, String state)
            throws SQLException {
        boolean isMeantAsValue = use == ValueUse.STORED
                || (use == ValueUse.PASSED_ON && !text.isEmpty() && Character.isDigit(text.charAt(0)));
        if (converted.isEmpty() && isMeantAsValue) {
            throw new SQLDataException(
                    "Cannot store '" + text + "' in the " + column.type().name() + " column " + column
                            + ". Write a value such as '" + example + "'.",
                    state);
        }
        return converted.orElse(text);
    }

    private Object decimal(Object value) throws SQLException {
        BigDecimal number = value instanceof Long ? null : Decimals.parse(value).orElse(null);
        if (number == null) {
            return value;
        }
        if (use != ValueUse.COMPARED) {
            Object stored = Decimals.exactValue(column.type().round(number))
                    .orElseThrow(() -> new SQLDataException(
                            "Cannot store " + value + " exactly in " + column + ": a decimal column keeps "
                                    + Decimals.DIGITS + " digits. Round the value, or use a TEXT column.",
                            "22003"));
            if (use == ValueUse.STORED) {
                return stored;
            }
        }
        // SQLite would read 123456789012345678.00 as a real number, and lose its last digits.
        return number.precision() > Decimals.DIGITS
                ? Decimals.exactValue(number).orElse(value)
                : value;
    }

    /** Returns how comparisons must treat a converted value, of which the column may hold another spelling. */
    public Comparisons.Kind kindOf(Object value) {
        boolean mayBeBytes = use == ValueUse.COMPARED
                && value instanceof String text
                && UuidForm.isText(text)
                && UuidForm.ofDeclaredType(column.type().name()) == UuidForm.BYTES;
        return mayBeBytes ? Comparisons.Kind.UUID : Comparisons.Kind.PLAIN;
    }
}
