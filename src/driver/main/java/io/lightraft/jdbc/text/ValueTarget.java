package io.lightraft.jdbc.text;

import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.Decimals;
import io.lightraft.jdbc.value.DeclaredType;
import io.lightraft.jdbc.value.UuidForm;
import java.math.BigDecimal;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.Optional;

/** The column in which a parameter or literal is stored, or with which it is compared. */
public record ValueTarget(TableColumn column, ValueUse use) {

    /** Returns a Long, Double, String or byte[] in the form of the column. */
    public Object convert(Object value, DateTimes dateTimes, TableColumn.Catalog catalog) throws SQLException {
        DeclaredType type = column.type();
        if (type.isDecimal()) {
            return decimal(value);
        } else if (!(value instanceof String)) {
            return value;
        }
        String text = (String) value;
        if (type.isTimestamp()) {
            return orInvalid(dateTimes.timestampForm(text), text, "2026-12-22 10:11:12", "22007");
        } else if (type.isDate() && (use != ValueUse.COMPARED || DateTimes.isMidnight(text))) {
            return orInvalid(DateTimes.dateForm(text), text, "2026-12-22", "22007");
        } else if (type.isTime()) {
            return orInvalid(dateTimes.timeForm(text), text, "10:11:12", "22007");
        } else if (type.isUuid()) {
            Optional<Object> id = UuidForm.parse(text).map(catalog.uuidForm(column)::write);
            return orInvalid(id, text, "123e4567-e89b-42d3-a456-426614174000", "22018");
        }
        return value;
    }

    /** Text of another kind may still be compared, as in {@code at >= '2026-12'}. */
    private Object orInvalid(Optional<Object> converted, String text, String example, String state)
            throws SQLException {
        if (converted.isEmpty() && use == ValueUse.STORED) {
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
        DeclaredType type = column.type();
        if (use == ValueUse.COMPARED && value instanceof String text) {
            if (text.endsWith(".000") && (type.isTimestamp() || type.isTime())) {
                return Comparisons.Kind.WHOLE_SECOND;
            } else if (UuidForm.isText(text) && UuidForm.ofDeclaredType(type.name()) == UuidForm.BYTES) {
                return Comparisons.Kind.UUID;
            }
        }
        return Comparisons.Kind.PLAIN;
    }
}
