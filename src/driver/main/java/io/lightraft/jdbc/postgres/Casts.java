package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.keys.RebuildScript;
import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.text.DecimalSql;
import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.DeclaredType;
import io.lightraft.jdbc.value.UuidForm;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.regex.Pattern;

/** Converts values between types as PostgreSQL does. SQLite would make a number of any text, and cut off fractions. */
final class Casts {

    private static final Pattern TRUE = Pattern.compile("(?i)\\s*(t|true|y|yes|on|1)\\s*");
    private static final Pattern FALSE = Pattern.compile("(?i)\\s*(f|false|n|no|off|0)\\s*");
    private static final Pattern HEX_BYTES = Pattern.compile("\\\\x(\\p{XDigit}{2})*");

    private static final String INTEGER_TEXT = " *[+-]?\\d+ *";
    private static final String NUMBER_TEXT = " *[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d+)? *";
    private static final String UUID_TEXT = "(?i)[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";
    private static final String TIME_TEXT = "([01]\\d|2[0-3]):[0-5]\\d(:[0-5]\\d(\\.\\d{1,3})?)?";
    private static final String DATE_TEXT = "\\d{4}-\\d\\d-\\d\\d";
    private static final String IS_NO_DAY = "date(substr($, 1, 10)) IS NOT substr($, 1, 10)";

    private final DateTimes dateTimes;

    Casts(DateTimes dateTimes) {
        this.dateTimes = dateTimes;
    }

    boolean storesUtc() {
        return dateTimes.zone().normalized().equals(ZoneOffset.UTC);
    }

    /** Converts a value for a column. It stays as it is if the column's affinity or {@code types=declared} will do. */
    String assign(Value value, DataType to) throws SQLException {
        DataType from = value.type();
        boolean differs = switch (to.kind()) {
            case BOOLEAN, BYTES, ARRAY -> value.text().isPresent();
            case INTEGER -> from.is(Kind.DECIMAL, Kind.FLOAT);
            case DATE, TIME, TIMESTAMP -> from.isTemporal();
            case TEXT -> from.is(Kind.BOOLEAN, Kind.DECIMAL, Kind.TIME, Kind.TIMESTAMP);
            default -> false;
        };
        return differs ? convert(value, to) : value.sql();
    }

    /** Unlike a conversion for a column, a cast cuts a text that is too long. */
    String cast(Value value, DataType to) throws SQLException {
        String converted = convert(value, to);
        int length = to.is(Kind.TEXT) ? to.size().precision() : 0;
        return length == 0 ? converted : "substr(" + converted + ", 1, " + length + ")";
    }

    String convert(Value value, DataType to) throws SQLException {
        Optional<String> text = value.text();
        DataType from = value.type();
        if (text.isPresent()) {
            return constant(text.get(), to);
        } else if (value.isNull() || (from.kind() == to.kind() && !to.is(Kind.DECIMAL))) {
            return value.sql();
        } else if (value.isParameter() && to.is(Kind.TIME, Kind.TIMESTAMP, Kind.UUID)) {
            return value.sql(); // the driver writes it in that form
        }
        boolean isText = from.is(Kind.TEXT, Kind.JSON, Kind.UNKNOWN);
        if (to.is(Kind.TEXT)) {
            return toText(value);
        } else if (isText) {
            return parse(value, to);
        } else if (to.isNumber() && (from.isNumber() || from.is(Kind.BOOLEAN))) {
            return toNumber(value, to);
        } else if (to.is(Kind.BOOLEAN) && from.is(Kind.INTEGER)) {
            return value.in("($ <> 0)");
        } else if (from.is(Kind.TIMESTAMP) && to.isTemporal()) {
            return value.in(to.is(Kind.DATE) ? "substr($, 1, 10)" : "substr($, 12)");
        } else if (from.is(Kind.DATE) && to.is(Kind.TIMESTAMP)) {
            return value.in("($ || ' 00:00:00.000')");
        }
        throw unsupported(value, to);
    }

    private static Refusal unsupported(Value value, DataType to) {
        return new Refusal(
                value.sql() + " as " + to.declared(),
                "Compute the value with SQLite's functions, or in the application.");
    }

    private static String toText(Value value) throws SQLException {
        DeclaredType size = value.type().size();
        return switch (value.type().kind()) {
            case BOOLEAN -> value.in("CASE WHEN $ THEN 'true' WHEN NOT $ THEN 'false' END");
            case TIME, TIMESTAMP -> value.in("regexp_replace($, '\\.0*\\z|(\\.\\d*[1-9])0+\\z', '\\1')");
            case DECIMAL ->
                value.in(
                        size.hasScale()
                                ? "CASE WHEN $ NOT NULL THEN format('%." + size.scale() + "f', $) END"
                                : "CAST($ AS TEXT)");
            case FLOAT -> value.in("regexp_replace(CAST($ AS TEXT), '\\.0\\z', '')");
            case BYTES -> value.in("nullif('\\x' || lower(hex($)), iif($ IS NULL, '\\x', ''))");
            case ARRAY -> throw unsupported(value, DataType.TEXT);
            default -> value.in("CAST($ AS TEXT)");
        };
    }

    private static String toNumber(Value value, DataType to) {
        if (to.is(Kind.INTEGER)) {
            // PostgreSQL rounds half of a float to the even neighbor, and half of a decimal away from zero.
            String rounded = value.type().is(Kind.FLOAT)
                    ? value.in("iif(abs($ - trunc($)) = 0.5, 2 * round($ / 2), round($))")
                    : DecimalSql.stored(value.sql(), 0);
            return "CAST(" + rounded + " AS INTEGER)";
        } else if (to.size().hasScale()) {
            return "("
                    + DecimalSql.stored(
                            value.in("CAST($ AS NUMERIC)"), to.size().scale()) + ")";
        }
        return value.in(to.is(Kind.FLOAT) ? "CAST($ AS REAL)" : "CAST($ AS NUMERIC)");
    }

    /** Returns SQL that reads a text as a type, and fails the statement if a row has another text. */
    private static String parse(Value value, DataType to) throws SQLException {
        return switch (to.kind()) {
            case INTEGER -> checked(value, to, "typeof($) = 'text' AND " + isNot(INTEGER_TEXT), toNumber(value, to));
            case DECIMAL, FLOAT -> checked(value, to, isNot(NUMBER_TEXT), toNumber(value, to));
            case BOOLEAN ->
                checked(value, to, isNot(TRUE + "|" + FALSE), value.in("(CAST($ AS TEXT) REGEXP '^" + TRUE + "\\z')"));
            case UUID -> checked(value, to, isNot(UUID_TEXT), value.in("lower($)"));
            case DATE -> checked(value, to, IS_NO_DAY, value.in("substr($, 1, 10)"));
            case TIME -> checked(value, to, isNot(TIME_TEXT), value.in("strftime('%H:%M:%f', $)"));
            case TIMESTAMP ->
                checked(
                        value,
                        to,
                        IS_NO_DAY + " OR " + isNot(DATE_TEXT + "([ T]" + TIME_TEXT + ")?"),
                        value.in("strftime(" + Times.FORMAT + ", $)"));
            case JSON -> value.sql();
            default -> throw unsupported(value, to);
        };
    }

    private static String isNot(String pattern) {
        return "CAST($ AS TEXT) NOT REGEXP '^(" + pattern + ")\\z'";
    }

    /** Outside triggers SQLite can't raise an error, but it quotes a JSON path that is not valid. */
    private static String checked(Value value, DataType to, String isInvalid, String converted) {
        String failure = "json_extract('{}', 'Cannot cast ' || $ || ' to " + to.declared() + ". Correct that value')";
        return value.in("CASE WHEN " + isInvalid + " THEN " + failure + " ELSE ") + converted + " END";
    }

    private String constant(String text, DataType to) throws SQLException {
        Optional<String> converted = switch (to.kind()) {
            case BOOLEAN ->
                TRUE.matcher(text).matches()
                        ? Optional.of("TRUE")
                        : matching(text, FALSE.pattern()).map(no -> "FALSE");
            case INTEGER -> matching(text, INTEGER_TEXT).map(number -> "(" + number + ")");
            case DECIMAL, FLOAT ->
                matching(text, NUMBER_TEXT).map(number -> toNumber(new Value(number, DataType.NUMERIC), to));
            case DATE -> DateTimes.dateForm(text).map(Casts::quoted);
            case TIME -> dateTimes.timeForm(text).map(Casts::quoted);
            case TIMESTAMP -> dateTimes.timestampForm(text).map(Casts::quoted);
            case UUID -> UuidForm.parse(text).map(Casts::quoted);
            case BYTES -> bytes(text);
            case ARRAY ->
                text.equals("{}")
                        ? Optional.of("'[]'")
                        : matching(text, "(?s)\\[.*").map(Casts::quoted);
            default -> Optional.of(quoted(text));
        };
        return converted.orElseThrow(() -> new Refusal(
                quoted(text),
                "It is not a value of the type " + to.declared()
                        + ". Write dates and times as in ISO 8601, and arrays as JSON."));
    }

    private static Optional<String> bytes(String text) {
        if (HEX_BYTES.matcher(text).matches()) {
            return Optional.of("x'" + text.substring(2) + "'");
        }
        return matching(text, "[^\\\\]*").map(plain -> "CAST(" + quoted(plain) + " AS BLOB)");
    }

    private static Optional<String> matching(String text, String pattern) {
        return text.matches(pattern) ? Optional.of(text) : Optional.empty();
    }

    private static String quoted(Object value) {
        return RebuildScript.literal(value.toString());
    }
}
