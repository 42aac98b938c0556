package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.text.SqlNames;
import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.Decimals;
import io.lightraft.jdbc.value.UuidForm;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Checks that a text is a value of the type that it is given. SQLite would keep it as a text, or read it as 0. */
final class Literals {

    private static final Pattern WHOLE = Pattern.compile("\\s*[+-]?\\d+\\s*");
    private static final Pattern NOT_FINITE = Pattern.compile("(?i)\\s*(nan|[+-]?inf(inity)?)\\s*");

    /** The spellings in which a column keeps them, and {@code getDouble} reads them. */
    private static final Set<String> STORED_NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");

    private Literals() {}

    /** Like {@link #require}, for a value that is only stored or compared. */
    static void requireForColumn(String text, DataType type) throws SQLException {
        if (!STORED_NOT_FINITE.contains(text)
                || !type.is(Kind.DECIMAL, Kind.FLOAT)
                || type.size().hasScale()) {
            require(text, type);
        }
    }

    /** The forms of columns check dates and times. */
    static void require(String text, DataType type) throws SQLException {
        boolean isValid = switch (type.kind()) {
            case INTEGER -> WHOLE.matcher(text).matches();
            case DECIMAL, FLOAT -> Casts.isNumber(text.strip());
            case BOOLEAN -> Casts.isTruth(text);
            case UUID -> UuidForm.parse(text).isPresent();
            default -> true;
        };
        if (type.is(Kind.DECIMAL, Kind.FLOAT) && NOT_FINITE.matcher(text).matches()) {
            throw new Refusal(SqlNames.literal(text), "Only finite numbers can be computed with. Use NULL.");
        } else if (!isValid) {
            throw invalid(text, type.name());
        } else if (type.isNumber()) {
            requireRange(text.strip(), type);
        }
    }

    static SQLException invalid(String text, String type) {
        return Invalid.value(
                Invalid.TEXT_REPRESENTATION,
                "Cannot cast " + SqlNames.literal(text) + " to " + type + ". Correct that value.");
    }

    static SQLException noTime(String text, DataType type) {
        return Invalid.value(
                Invalid.DATETIME_FORMAT,
                "Cannot cast " + SqlNames.literal(text) + " to " + type.name()
                        + ". Pass a java.time value, or a text as in ISO 8601.");
    }

    static void requireRange(String number, DataType type) throws SQLException {
        BigDecimal exact = Decimals.parse(number).orElse(null);
        boolean fits;
        if (exact == null) {
            fits = false;
        } else if (type.is(Kind.INTEGER)) {
            fits = exact.toBigInteger().bitLength() < type.bits();
        } else {
            double nearest = type.isSingle() ? exact.floatValue() : exact.doubleValue();
            fits = Double.isFinite(nearest) && (nearest != 0 || exact.signum() == 0);
        }
        if (!fits) {
            throw Invalid.value(
                    Invalid.OUT_OF_RANGE, number + " is out of range for " + type.name() + ". Use a wider type.");
        }
    }

    /** Checks the value of a parameter that is stored in, compared with or cast to a type. */
    static void requireOfParameter(@Nullable Object value, DataType type, DateTimes dateTimes) throws SQLException {
        if (value == null) {
            return;
        }
        boolean isTime = DateTimes.isDateOrTime(value);
        if (value instanceof String text && type.isTemporal()) {
            if (!new Casts(dateTimes).sortsAs(text, type)) {
                throw noTime(text, type);
            }
        } else if (value instanceof String text) {
            boolean mayBeWider = type.is(Kind.INTEGER) && WHOLE.matcher(text).matches();
            requireForColumn(text, mayBeWider ? DataType.BIGINT : type);
        } else if ((value instanceof Number && (type.isTemporal() || type.is(Kind.UUID)))
                || (value instanceof Boolean && type.isTemporal())
                || (isTime && (type.isNumber() || type.is(Kind.BOOLEAN, Kind.UUID)))) {
            throw Invalid.statement(
                    Invalid.TYPE_MISMATCH,
                    "A parameter of the class " + value.getClass().getSimpleName() + " can't be used as " + type.name()
                            + ". Pass a value of that type.");
        }
    }
}
