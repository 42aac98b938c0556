package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.Decimals;
import io.lightraft.jdbc.value.DeclaredType;
import io.lightraft.jdbc.value.TimeKind;
import io.lightraft.jdbc.value.TimeParameters;
import io.lightraft.jdbc.value.UuidForm;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Casts the value of a parameter in Java, when it is bound. SQL that checks and rounds any value would take thousands of
 * characters for each cast.
 */
final class ParameterCasts {

    private ParameterCasts() {}

    private static boolean isNumberOrBoolean(DataType type) {
        return type.is(Kind.BOOLEAN) || (type.isNumber() && !type.isSingle());
    }

    /** Whether it casts a parameter to a number or boolean, and needs only the {@link #coercion}. */
    static boolean takes(Cast cast, SyntaxTree tree) {
        return cast.value().bare() instanceof Parameter parameter
                && isNumberOrBoolean(DataType.of(cast.type()))
                && tree.isOnlyUse(parameter);
    }

    /** Whether it casts a parameter to a decimal, which a decimal column does anyway with what it gets. */
    static boolean isRepeatedBy(DataType column, Cast cast, SyntaxTree tree) {
        return column.is(Kind.DECIMAL) && DataType.of(cast.type()).is(Kind.DECIMAL) && takes(cast, tree);
    }

    /** Returns the SQL around the parameter. A fraction may be sent as a text or an integer, and needs an affinity. */
    static Coercion coercion(DataType type) {
        if (type.is(Kind.INTEGER, Kind.BOOLEAN)) {
            return Coercion.UNCHANGED;
        }
        String affinity = type.is(Kind.DECIMAL) ? "NUMERIC" : "REAL";
        return new Coercion.Computed(value -> value.map(sql -> "CAST(" + sql + " AS " + affinity + ")"));
    }

    /** Fails for a text that may be compared with a type, as '2026-12' with dates, but is no value of it. */
    static void requireWholeValue(String text, DataType type, DateTimes dateTimes) throws SQLException {
        if (type.is(Kind.ARRAY) && !text.startsWith("{") && !text.startsWith("[")) {
            throw Literals.invalid(text, "an array");
        } else if (type.isTemporal() && !text.endsWith("infinity") && !new Casts(dateTimes).spells(text, type)) {
            throw Literals.noTime(text, type);
        }
    }

    /** Returns the number or boolean that a text spells, in the class that suits a type. */
    static Object spelledBy(String text, DataType type) throws SQLException {
        Literals.require(text, type.is(Kind.BOOLEAN) ? type : DataType.NUMERIC);
        if (type.is(Kind.BOOLEAN)) {
            return Casts.isTrue(text);
        }
        BigDecimal number = Decimals.parse(text.strip()).orElseThrow();
        if (type.isSingle()) {
            return number.floatValue();
        } else if (number.scale() == 0 && number.toBigInteger().bitLength() < Long.SIZE) {
            return number.longValueExact();
        }
        return number;
    }

    /** Returns what is sent for a value that is cast to a type, unless it is sent as it is. */
    static Optional<Object> sentValue(@Nullable Object given, DataType type, DateTimes dateTimes) throws SQLException {
        if (given != null && type.isSingle() && !(given instanceof Float)) {
            Optional<BigDecimal> number = Decimals.parse(given);
            if (number.isPresent()) {
                Literals.requireRange(number.get().toString(), type);
            }
            return number.map(BigDecimal::floatValue);
        } else if (given != null && isNumberOrBoolean(type)) {
            return numberOrBoolean(given, type);
        } else if (given != null && type.is(Kind.INTERVAL)) {
            return Optional.of(Intervals.bound(given));
        } else if (type.is(Kind.DATE)) {
            return new TimeParameters(dateTimes).besideDates(given);
        } else if (type.isTemporal() && !type.time().equals(TimeKind.UNDECLARED)) {
            return new TimeParameters(dateTimes).convert(given, type.size(), type.time());
        } else if (given instanceof String text
                && type.is(Kind.UUID)
                && UuidForm.parse(text).isEmpty()) {
            throw new SQLDataException("Cannot cast " + text + " to UUID. Correct that value", "22P02");
        } else if (given instanceof String text && type.is(Kind.ARRAY) && text.startsWith("{")) {
            DataType element = DataType.ofElementsIn(type.limit().orElseThrow().name());
            return element.is(Kind.UNKNOWN)
                    ? Optional.empty()
                    : Optional.of(ArrayFunctions.bound(text, element, new Casts(dateTimes)));
        }
        return given instanceof String text ? new Casts(dateTimes).castValue(text, type) : Optional.empty();
    }

    private static Optional<Object> numberOrBoolean(Object given, DataType type) throws SQLException {
        if (given instanceof Boolean truth) {
            return type.is(Kind.INTEGER) ? Optional.of(truth ? 1 : 0) : Optional.empty();
        } else if (type.is(Kind.BOOLEAN)) {
            String text = given instanceof Integer number ? String.valueOf(number != 0) : given.toString();
            Literals.require(text, type);
            return Optional.of(Casts.isTrue(text));
        }
        Literals.require(given.toString(), given instanceof Number ? DataType.NUMERIC : type);
        BigDecimal number = Decimals.parse(given).orElseThrow();
        boolean isFloat = given instanceof Double || given instanceof Float;
        if (type.is(Kind.INTEGER)) {
            BigDecimal whole = number.setScale(0, isFloat ? RoundingMode.HALF_EVEN : RoundingMode.HALF_UP);
            Literals.requireRange(whole.toString(), type);
            boolean isWhole = given instanceof Integer || given instanceof Long;
            return isWhole ? Optional.empty() : Optional.of(whole.longValueExact());
        }
        BigDecimal cast = type.size().hasScale()
                ? fitted(isFloat ? number.round(new MathContext(Decimals.DIGITS)) : number, type)
                : number;
        boolean isWidened = given instanceof Float && type.is(Kind.DECIMAL); // as a double, 0.1f has further digits
        boolean isUnchanged =
                given instanceof Number && !isWidened && cast.scale() == number.scale() && cast.compareTo(number) == 0;
        return isUnchanged ? Optional.empty() : Optional.of(cast);
    }

    private static BigDecimal fitted(BigDecimal number, DataType type) throws SQLException {
        DeclaredType size = type.size();
        BigDecimal rounded = size.round(number);
        if (rounded.abs().compareTo(BigDecimal.ONE.scaleByPowerOfTen(size.precision() - size.scale())) >= 0) {
            throw Invalid.value(
                    Invalid.OUT_OF_RANGE, number + " is out of range for " + type.declared() + ". Use a wider type.");
        }
        return rounded;
    }
}
