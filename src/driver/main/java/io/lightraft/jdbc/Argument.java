package io.lightraft.jdbc;

import io.lightraft.jdbc.text.Comparisons.Kind;
import io.lightraft.jdbc.text.ParameterKind;
import io.lightraft.jdbc.value.CalendarTime;
import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.DeclaredType;
import io.lightraft.jdbc.value.Parameters;
import io.lightraft.jdbc.value.TimeByColumn;
import io.lightraft.jdbc.value.TimeParameters;
import io.lightraft.jdbc.value.UuidForm;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Calendar;
import java.util.Date;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The value of a parameter.
 *
 * @param given the program's object. Only its class counts if it is mutable, but a Date is a copy, which has its Calendar.
 * @param value the Long, Double, String, byte[] or null that is sent
 */
record Argument(@Nullable Object given, @Nullable Object value, Kind kind) {

    private static final String ZERO_MILLIS = ".000";

    static Argument of(@Nullable Object given, DateTimes dateTimes, @Nullable Calendar calendar) throws SQLException {
        Object value = Parameters.toSqlite(given, dateTimes, calendar);
        Object kept = given;
        if (given instanceof Date || given instanceof Calendar) {
            Date copy = given instanceof Calendar fields ? fields.getTime() : (Date) ((Date) given).clone();
            kept = calendar == null ? copy : new CalendarTime(copy, (Calendar) calendar.clone());
        }
        return new Argument(kept, value, kindOf(given, value));
    }

    private static Kind kindOf(@Nullable Object given, @Nullable Object value) {
        if (given instanceof BigDecimal || given instanceof BigInteger) {
            return Kind.DECIMAL;
        } else if (DateTimes.isDateOrTime(given) && value instanceof String text && text.endsWith(ZERO_MILLIS)) {
            return Kind.WHOLE_SECOND;
        }
        return given instanceof UUID ? Kind.UUID : Kind.PLAIN;
    }

    ParameterKind parameterKind() {
        if (!(value instanceof String text)) {
            return ParameterKind.OTHER;
        } else if (kind == Kind.DECIMAL) {
            return ParameterKind.DECIMAL;
        } else if (!DateTimes.isDateOrTime(given)) {
            return isUuid() && text.equals(text.toLowerCase(Locale.ROOT)) ? ParameterKind.UUID : ParameterKind.TEXT;
        } else if (text.startsWith("+") || text.startsWith("-")) {
            return ParameterKind.TEXT; // so that it also finds the long year that an earlier release has stored
        } else if (isDate()) {
            return ParameterKind.DATE;
        } else if (text.indexOf(' ') < 0) {
            return text.indexOf(':') < 0 ? ParameterKind.TEXT : ParameterKind.TIME;
        }
        return kind == Kind.WHOLE_SECOND ? ParameterKind.WHOLE_SECOND : ParameterKind.TIMESTAMP;
    }

    /** Returns this value, with another for the columns that say what they hold. */
    Argument orIfDeclared(Argument declared) {
        return given == null || declared.given == null
                ? this
                : new Argument(new TimeByColumn(declared.given, given), value, kind);
    }

    private boolean isDate() {
        return given instanceof LocalDate || CalendarTime.unwrap(given) instanceof java.sql.Date;
    }

    /** Returns the date for which a Timestamp or {@code java.util.Date} at midnight may stand. */
    Optional<LocalDate> day() {
        return value instanceof String && !isDate() ? TimeParameters.dayBegunBy(given) : Optional.empty();
    }

    boolean isTimeAsText() {
        return value instanceof String && DateTimes.isDateOrTime(given);
    }

    /** Whether it is a UUID, or the text of one. */
    boolean isUuid() {
        return value instanceof String text && UuidForm.isText(text);
    }

    /**
     * Whether it is a date or time that needs no other form for such a column. An instant is never cut to a date, because
     * the driver can't know in which zone the program means it.
     */
    boolean isWrittenFor(DeclaredType column) {
        if (value instanceof String text && (text.startsWith("+") || text.startsWith("-"))) {
            return DateTimes.isDateOrTime(given); // no form fits its year
        } else if (isDate()) {
            return !column.isTimestamp();
        }
        return CalendarTime.unwrap(given) instanceof LocalDateTime ? !column.isDate() : DateTimes.isDateOrTime(given);
    }
}
