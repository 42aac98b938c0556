package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.postgres.Coercion.computed;

import io.lightraft.jdbc.keys.RebuildScript;
import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Fragment.Traits;
import io.lightraft.jdbc.text.DecimalSql;
import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.Decimals;
import io.lightraft.jdbc.value.DeclaredType;
import io.lightraft.jdbc.value.TimeKind;
import io.lightraft.jdbc.value.TimeParameters;
import io.lightraft.jdbc.value.TimeResults;
import io.lightraft.jdbc.value.UuidForm;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/** Converts values between types as PostgreSQL does. SQLite would make a number of any text, and cut off fractions. */
final class Casts {

    static final String MIDNIGHT = " 00:00:00.000";

    private static final Pattern TRUE = Pattern.compile("(?i)\\s*(t|true|y|yes|on|1)\\s*");
    private static final Pattern FALSE = Pattern.compile("(?i)\\s*(f|false|n|no|off|0)\\s*");

    /** The texts that sort among dates and times as PostgreSQL sorts their values. */
    private static final Pattern SORTS_AS_DATE =
            Pattern.compile("(\\d{4}(-[-\\d T:.]*)?|\\d\\d(:[\\d:.]*)?|-?infinity)?");

    private static final Pattern HEX_BYTES = Pattern.compile("\\\\x(\\p{XDigit}{2})*");

    private static final String INTEGER_TEXT = " *[+-]?\\d+ *";
    private static final String NUMBER_TEXT = " *[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d+)? *";
    private static final Pattern NUMBER = Pattern.compile(NUMBER_TEXT);
    private static final String UUID_TEXT = "(?i)[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";
    private static final String TIME_TEXT = "([01]\\d|2[0-3]):[0-5]\\d(:[0-5]\\d(\\.\\d{1,3})?)?";
    private static final String FINE_TIME_TEXT = TIME_TEXT.replace("{1,3}", "{1,6}");
    private static final String ANY_TIME_TEXT = TIME_TEXT.replace("{1,3}", "+");
    private static final String END_OF_DAY_TEXT = "24:00(:00)?|23:59:59\\.9{9}";
    private static final String DATE_TEXT = "\\d{4}-\\d\\d-\\d\\d";

    private static final String INSTANT_TEXT =
            DATE_TEXT + "([ T]([01]\\d|2[0-3]):[0-5]\\d(:[0-5]\\d(\\.\\d+)?)?(Z|[+-](0\\d|1[0-4])(:?[0-5]\\d)?)?)?";
    private static final String NO_DAY = "date(substr(%1$s, 1, 10)) IS NOT substr(%1$s, 1, 10)";

    final DateTimes dateTimes;

    final TimeCasts times;

    /** Creates the casts of a statement. */
    Casts(DateTimes dateTimes) {
        this(dateTimes, sql -> false);
    }

    Casts(DateTimes dateTimes, TimeCasts.Indexes indexes) {
        this(dateTimes, new TimeCasts(Zones.ofStatement(dateTimes), indexes));
    }

    private Casts(DateTimes dateTimes, TimeCasts times) {
        this.dateTimes = dateTimes;
        this.times = times;
    }

    /** Returns those of a definition; see {@link Zones#in}. */
    Casts in(Zones.Place definition, boolean nodesKnowZones) {
        return new Casts(dateTimes, new TimeCasts(times.zones().in(definition, nodesKnowZones), times.indexes()));
    }

    /** Returns the offset of the stored timestamps, unless it changes with the seasons. */
    Optional<ZoneOffset> fixedOffset() {
        return dateTimes.zone().normalized() instanceof ZoneOffset offset ? Optional.of(offset) : Optional.empty();
    }

    /** Returns the SQL of an {@link #assignment}. */
    String assign(Value value, DataType to) throws SQLException {
        return assignment(value, to).of(value.fragment()).sql();
    }

    /** Returns the SQL of a {@link #conversion}. */
    String convert(Value value, DataType to) throws SQLException {
        return conversion(value, to).of(value.fragment()).sql();
    }

    /** Converts a value for a column. It stays as it is if the column's affinity or {@code types=declared} will do. */
    Coercion assignment(Operand value, DataType to) throws SQLException {
        DataType from = value.type();
        boolean differs = switch (to.kind()) {
            case BOOLEAN, BYTES, ARRAY -> value.text().isPresent();
            case INTEGER -> from.is(Kind.DECIMAL, Kind.FLOAT);
            case DATE, TIME, TIMESTAMP -> from.isTemporal() || convertsByKind(value, to);
            case TEXT -> from.is(Kind.BOOLEAN, Kind.DECIMAL, Kind.FLOAT, Kind.TIME, Kind.TIMESTAMP, Kind.BYTES);
            default -> false;
        };
        if (to.equals(DataType.JSONB) && !value.isNull() && !value.isParameter()) {
            return value.text().isPresent()
                    ? conversion(value, to)
                    : new Coercion.Computed(json -> JsonSql.converted(JsonSql.CANONICAL, json));
        } else if (to.isSingle() && !from.isSingle() && !value.isNull()) {
            return single(value);
        } else if (to.is(Kind.TEXT) && !differs && value.text().isPresent()) {
            return fitted(value.text().get(), to).map(Coercion::text).orElse(Coercion.UNCHANGED);
        } else if (to.isPadded()
                && (from.is(Kind.TEXT) || (from.is(Kind.UNKNOWN) && !value.isNull() && !value.isParameter()))) {
            return computed(value, text -> "rtrim(" + text.sql() + ", ' ')");
        } else if (differs && to.is(Kind.INTEGER)) {
            // A cast would turn what is too large for the column's CHECK into the largest integer.
            return computed(value, Casts::rounded);
        }
        return differs ? conversion(value, to) : Coercion.UNCHANGED;
    }

    /** Whether a value is a text that means something else as this kind of time than the forms of columns make of it. */
    boolean convertsByKind(Operand value, DataType to) throws SQLException {
        Optional<String> text = value.text();
        return text.isPresent()
                && to.is(Kind.TIME, Kind.TIMESTAMP)
                && !timeForm(text.get(), to).equals(timeForm(text.get(), to.holding(TimeKind.UNDECLARED)));
    }

    private Optional<Object> timeForm(String text, DataType to) throws SQLException {
        Optional<Object> form = new TimeParameters(dateTimes)
                .convert(text, to.size(), to.time())
                .map(value -> dateTimes.write(value, null));
        if (form.isPresent() && !Character.isDigit(form.get().toString().charAt(0))) {
            throw Invalid.value(
                    "22008", quoted(text) + " is outside the years 0 to 9999 in the URL's zone. Write 'infinity'.");
        }
        if (to.is(Kind.TIME) && to.time().isDeclared()) {
            return form; // unlike MySQL's, it holds no durations
        }
        return form.or(() -> to.is(Kind.TIME) ? dateTimes.timeForm(text) : dateTimes.timestampForm(text));
    }

    /** Returns a text without the trailing spaces that a type doesn't keep, if it has any. */
    private static Optional<String> fitted(String text, DataType type) {
        int end = text.length();
        int kept = type.isPadded()
                ? 0
                : type.size().precision() == 0 ? end : type.size().precision();
        while (end > 0 && text.charAt(end - 1) == ' ' && text.codePointCount(0, end) > kept) {
            end--;
        }
        return end == text.length() ? Optional.empty() : Optional.of(text.substring(0, end));
    }

    /** Rounds a value to single precision. NaN and infinity stay texts. */
    private static Coercion single(Operand value) throws SQLException {
        Optional<String> number = number(value);
        if (number.isPresent()) {
            Literals.requireRange(number.get(), DataType.REAL);
            return Coercion.replacedBy("(" + (double) Float.parseFloat(number.get()) + ")");
        }
        return value.text().isPresent() || value.isParameter()
                ? Coercion.UNCHANGED
                : new Coercion.Computed(Casts::toSingle);
    }

    /** Returns the number that a literal is or spells. */
    private static Optional<String> number(Operand value) {
        return value.text()
                .or(() -> value.literal(Literal.Kind.INTEGER))
                .or(() -> value.literal(Literal.Kind.DECIMAL))
                .map(String::strip)
                .filter(Casts::isNumber);
    }

    /** Veltkamp's splitting: a product with 2^29 + 1 pushes the last 29 bits of a double out of it. */
    static Fragment toSingle(Fragment value) throws SQLException {
        return value.traits().isVolatile() && value.traits().isPinned()
                ? value
                : value.in("($1 * 536870913.0 - ($1 * 536870913.0 - $1))");
    }

    /** Returns the SQL of a {@link #casting}. */
    String cast(Value value, DataType to) throws SQLException {
        return casting(value, to).of(value.fragment()).sql();
    }

    /** Unlike a conversion for a column, a cast cuts a text that is too long. */
    Coercion casting(Operand value, DataType to) throws SQLException {
        Coercion conversion = conversion(value, to);
        int length = to.is(Kind.TEXT) ? to.size().precision() : 0;
        return length == 0
                ? conversion
                : conversion.then(text -> text.map(sql -> "substr(" + sql + ", 1, " + length + ")"));
    }

    Coercion conversion(Operand value, DataType to) throws SQLException {
        Optional<String> text = value.text();
        DataType from = value.type();
        if (to.isSingle() && !from.isSingle() && !value.isNull()) {
            Coercion toDouble = number(value).isPresent() ? Coercion.UNCHANGED : conversion(value, DataType.DOUBLE);
            return toDouble.equals(Coercion.UNCHANGED) ? single(value) : toDouble.then(Casts::toSingle);
        } else if (times.computes(value, to)) {
            return times.conversion(value, to);
        } else if (text.isPresent() && from.isInstant() && to.isTemporal()) { // the text is in the URL's zone
            return constant(inSession(text.get(), to), to);
        } else if (text.isPresent() && !(from.isTemporal() && to.is(Kind.TEXT, Kind.TIME))) {
            return constant(text.get(), to);
        } else if (value.isNull() || (from.kind() == to.kind() && !to.is(Kind.DECIMAL))) {
            return Coercion.UNCHANGED;
        } else if (value.isParameter() && (to.is(Kind.TIME, Kind.TIMESTAMP, Kind.UUID, Kind.ARRAY) || to.isBytea())) {
            return Coercion.UNCHANGED; // see castValue
        } else if (to.is(Kind.TEXT) && from.isInstant()) {
            return new Coercion.Computed(instant -> times.text(instant, Zone.Form.TEXT));
        } else if (to.is(Kind.TEXT) && from.is(Kind.TIME) && from.time().isDeclared()) {
            return computed(value, times::textOfTime);
        } else if (to.is(Kind.TEXT)) {
            return computed(value, Casts::toText);
        } else if (from.is(Kind.TEXT, Kind.JSON, Kind.UNKNOWN) && to.is(Kind.TIME, Kind.TIMESTAMP)) {
            Coercion rounding = times.conversion(Operand.of(to.unrounded()), to);
            return computed(value, given -> parse(given, to)).then(rounding);
        } else if (from.is(Kind.TEXT, Kind.JSON, Kind.UNKNOWN)) {
            return to.is(Kind.JSON) ? Coercion.UNCHANGED : computed(value, given -> parse(given, to));
        } else if (to.isNumber() && (from.isNumber() || from.is(Kind.BOOLEAN))) {
            return computed(value, number -> toNumber(number, to));
        } else if (to.is(Kind.BOOLEAN) && from.is(Kind.INTEGER)) {
            return computed(value, number -> "(" + number.operand() + " <> 0)");
        }
        throw unsupported(value, to);
    }

    /** Returns the text that the session shows for a stored instant. An undeclared timestamp takes it as it is stored. */
    String inSession(String stored, DataType to) {
        return to.isUndeclared()
                ? stored
                : new TimeResults(dateTimes, DataType.INSTANT.size().holding(TimeKind.INSTANT)).text(stored);
    }

    /** Returns what a text stands for, if it is given to a parameter that {@link #convert} has left as it is. */
    Optional<Object> castValue(String text, DataType to) throws SQLException {
        return switch (to.kind()) {
            case JSON -> Optional.<Object>of(json(text, to)).filter(form -> !form.equals(text));
            case UUID -> UuidForm.parse(text).map(Object::toString);
            case TEXT ->
                to.equals(DataType.PATTERN)
                        ? Optional.of(RegularExpressions.translate(text))
                        : fitted(text, to).map(Object::toString);
            case BYTES ->
                Optional.of(bytes(text)
                        .orElseThrow(() -> new Refusal(
                                "A text with escapes as a bytea",
                                "Pass a byte[], or \\x and two digits for each byte.")));
            case TIME -> dateTimes.timeForm(text);
            case TIMESTAMP ->
                dateTimes
                        .timestampForm(text)
                        .map(Object::toString)
                        .filter(stored -> Character.isDigit(stored.charAt(0))) // not an infinity
                        .map(stored -> LocalDateTime.parse(stored.replace(' ', 'T')));
            default -> Optional.empty();
        };
    }

    private static Refusal unsupported(Operand value, DataType to) {
        return new Refusal(
                "A cast of " + value.type().name() + " to " + to.declared(),
                "Compute the value with SQLite's functions, or in the application.");
    }

    private static String toText(Value value) throws SQLException {
        DeclaredType size = value.type().size();
        String once = value.operand();
        return switch (value.type().kind()) {
            case BOOLEAN ->
                value.let(truth -> "CASE WHEN " + truth + " THEN 'true' WHEN NOT " + truth + " THEN 'false' END");
            case TIME, TIMESTAMP -> TimeCasts.withoutZeros(value.sql());
            case DECIMAL ->
                size.hasScale()
                        ? value.let(number -> "CASE WHEN " + number + " NOT NULL THEN format('%." + size.scale()
                                + "f', " + number + ") END")
                        : value.isParameter() || value.fragment().traits().equals(Traits.PINNED)
                                ? "CAST(" + once + " AS TEXT)"
                                : "CAST("
                                        + DecimalRules.toDigits(value.fragment())
                                                .sql() + " AS TEXT)";
            case FLOAT ->
                value.type().isSingle()
                        ? value.let(
                                number -> "CASE WHEN " + number + " NOT NULL THEN format('%.7g', " + number + ") END")
                        : "regexp_replace(CAST(" + once + " AS TEXT),  '\\.0\\z', '')";
            case BYTES ->
                value.let(bytes -> "nullif('\\x' || lower(hex(" + bytes + ")), iif(" + bytes + " IS NULL, '\\x', ''))");
            case ARRAY -> throw unsupported(value, DataType.TEXT);
            default -> "CAST(" + once + " AS TEXT)";
        };
    }

    private static String toNumber(Value value, DataType to) throws SQLException {
        if (value.type().isSingle() && to.is(Kind.DECIMAL)) { // PostgreSQL keeps the six digits that are certain
            Fragment digits = value.fragment().in("CASE WHEN $1 NOT NULL THEN format('%.6g', $1) + 0 END");
            return toNumber(new Value(digits, DataType.NUMERIC), to);
        } else if (to.is(Kind.INTEGER)) {
            return "CAST(" + rounded(value) + " AS INTEGER)";
        } else if (to.size().hasScale() && to.size().precision() <= Decimals.DIGITS && isLongAndExact(value)) {
            return roundedOnce(value, to.size().scale());
        } else if (to.size().hasScale()) {
            Fragment number = value.fragment().map(sql -> "CAST((" + sql + ") AS NUMERIC)");
            return "(" + DecimalSql.stored(number, to.size().scale()).sql() + ")";
        }
        return "CAST(" + value.operand() + (to.is(Kind.FLOAT) ? " AS REAL)" : " AS NUMERIC)");
    }

    /** PostgreSQL rounds half of a float to the even neighbor, and half of a decimal away from zero. */
    static String rounded(Value value) throws SQLException {
        if (isLongAndExact(value)) {
            return roundedOnce(value, 0);
        }
        Traits traits = value.fragment().traits();
        return value.type().is(Kind.FLOAT) && !(traits.isVolatile() && traits.isPinned())
                ? value.let("iif(abs(%1$s - trunc(%1$s)) = 0.5, 2 * round(%1$s / 2), round(%1$s))"::formatted)
                : DecimalSql.stored(value.fragment(), 0).sql();
    }

    /** Whether it is a decimal with known places that can't be repeated, as in casts within casts. */
    private static boolean isLongAndExact(Value value) {
        return value.type().is(Kind.DECIMAL)
                && value.type().size().scale() > 0
                && !value.fragment().isRepeatable();
    }

    private static String roundedOnce(Value value, int scale) {
        return roundedOnce(value, scale, Math.max(0, value.type().size().scale() - scale));
    }

    /** The inner rounding, to so many further places, gives the exact value, so that the outer one sees a half as a half. */
    static String roundedOnce(Value value, int scale, int rest) {
        return "(round(round(%s * 1e%d, %d)) / 1e%2$d)".formatted(value.operand(), scale, rest);
    }

    /** Returns SQL that reads a text as a type, and fails the statement if a row has another text. */
    private String parse(Value value, DataType to) throws SQLException {
        if (!to.isNumber() && !to.isTemporal() && !to.is(Kind.BOOLEAN, Kind.UUID)) {
            throw unsupported(value, to);
        }
        if (to.isInstant() && !times.zones().storesLocalTimesOf(times.zones().session())) {
            return readInSession(value.fragment()).sql();
        }
        Optional<ZoneOffset> zone = fixedOffset().filter(offset -> to.isInstant());
        Fragment checked = value.fragment()
                .let(text -> checked(
                        text,
                        to,
                        zone.isPresent() ? isNoInstant(text) : isInvalid(text, to),
                        zone.map(offset -> readInstant(text, offset)).orElseGet(() -> read(text, to))));
        if (to.is(Kind.TIME, Kind.TIMESTAMP) && zone.isEmpty() && !times.staysPlain(checked.sql())) {
            return value.let(text -> readMicroseconds(text, to));
        } else if (zone.isPresent() && !times.staysPlain(checked.sql())) {
            return value.let(text ->
                    checked(text, to, isNoInstant(text), rounded(readInstant(text, zone.get()), text)));
        } else if (to.is(Kind.INTEGER) && value.type().is(Kind.TEXT)) {
            return "CAST(" + checked.sql() + " AS INTEGER)"; // only a value of unknown type may be a fraction
        }
        return to.is(Kind.INTEGER) || to.size().hasScale()
                ? toNumber(new Value(checked, DataType.NUMERIC), to)
                : checked.sql();
    }

    /** Outside triggers SQLite can't raise an error, but it quotes a JSON path that is not valid. */
    private static String checked(String text, DataType type, String isInvalid, String value) {
        return "CASE WHEN " + isInvalid + " THEN json_extract('{}', 'Cannot cast ' || " + text + " || ' to "
                + type.declared() + ". Correct that value') ELSE " + value + " END";
    }

    /** Reads a text as an instant. Without an offset, it is a local time of the session. */
    Fragment readInSession(Fragment given) throws SQLException {
        Fragment plain = readInSession(given, /* rounds= */ false);
        return times.staysPlain(plain.sql()) ? plain : readInSession(given, /* rounds= */ true);
    }

    private Fragment readInSession(Fragment given, boolean rounds) throws SQLException {
        Zones zones = times.zones();
        return zones.fromUtc(Zones.let(given, text -> {
            Fragment read = text.map(sql -> readInstant(sql, ZoneOffset.UTC));
            String utc = "iif(%s REGEXP ':.*[Z+-]', %s, %s)"
                    .formatted(
                            text.sql(),
                            read.sql(),
                            zones.localToUtc(read, zones.session()).sql());
            return checked(
                    text.sql(), DataType.INSTANT, isNoInstant(text.sql()), rounds ? rounded(utc, text.sql()) : utc);
        }));
    }

    private static String isInvalid(String text, DataType type) {
        String isNoDay = NO_DAY.formatted(text);
        return switch (type.kind()) {
            case INTEGER -> "typeof(" + text + ") = 'text' AND " + isNot(text, INTEGER_TEXT);
            case BOOLEAN -> isNot(text, TRUE + "|" + FALSE);
            case UUID -> isNot(text, UUID_TEXT);
            case DATE -> isNoDay;
            case TIME -> isNot(text, TIME_TEXT);
            case TIMESTAMP -> isNoDay + " OR " + isNot(text, DATE_TEXT + "([ T]" + TIME_TEXT + ")?");
            default -> isNot(text, NUMBER_TEXT);
        };
    }

    private static String read(String text, DataType type) {
        return switch (type.kind()) {
            case BOOLEAN -> "(CAST(" + text + " AS TEXT) REGEXP '^" + TRUE + "\\z')";
            case UUID -> "lower(" + text + ")";
            case DATE -> "substr(" + text + ", 1, 10)";
            case TIME -> "strftime('%H:%M:%f', " + text + ")";
            case TIMESTAMP -> "strftime(" + Times.FORMAT + ", " + text + ")";
            default -> "CAST(" + text + (type.is(Kind.FLOAT) ? " AS REAL)" : " AS NUMERIC)");
        };
    }

    /** SQLite reads only milliseconds, so the further digits are appended. */
    private static String readMicroseconds(String text, DataType type) {
        if (type.is(Kind.TIMESTAMP)) {
            String isInvalid =
                    NO_DAY.formatted(text) + " OR " + isNot(text, DATE_TEXT + "([ T]" + ANY_TIME_TEXT + ")?");
            return checked(text, type, isInvalid, rounded(text, text));
        }
        int length = "10:11:12.345".length();
        String value = read("substr(%s, 1, %d)".formatted(text, length), type)
                + " || rtrim(substr(%s, %d), '0')".formatted(text, length + 1);
        String orEndOfDay = "iif(%s GLOB '24*', %s, %s)".formatted(text, TimeCasts.END_OF_DAY, value);
        return checked(text, type, isNot(text, FINE_TIME_TEXT + "|" + END_OF_DAY_TEXT), orEndOfDay);
    }

    private static String isNoInstant(String text) {
        return NO_DAY.formatted(text) + " OR " + isNot(text, INSTANT_TEXT);
    }

    /** SQLite reads only offsets such as +01:00, and would round the fraction. */
    private static String readInstant(String text, ZoneOffset zone) {
        String seconds =
                "regexp_replace(regexp_replace(regexp_replace(%s, '\\.\\d+', ''), '(:\\d\\d[+-]\\d\\d)\\z', '${1}00'), '([+-]\\d\\d)(\\d\\d)\\z', '${1}:${2}')"
                        .formatted(text);
        String shift = zone.equals(ZoneOffset.UTC)
                ? ""
                : ", iif(%s REGEXP ':.*[Z+-]', %d, 0) || ' seconds'".formatted(text, zone.getTotalSeconds());
        String fraction =
                "regexp_replace(coalesce(regexp_substr(%s, '\\.\\d{1,6}'), '.') || '000', '(\\.\\d{3}\\d*?)0*\\z', '${1}')"
                        .formatted(text);
        return "strftime('%Y-%m-%d %H:%M:%S', " + seconds + shift + ") || " + fraction;
    }

    /**
     * Gives a timestamp the fraction of the text that it was read from, in whole microseconds. The sum with 2^52 takes a
     * half to the even neighbor, as PostgreSQL does.
     */
    private static String rounded(String timestamp, String text) {
        String micros = "CAST(coalesce(regexp_substr(%s, '\\.\\d+'), 0) * 1e6 + %2$d.0 - %2$d.0 AS INTEGER)"
                .formatted(text, 1L << 52);
        String seconds = "datetime(substr(%s, 1, 19), (%s / 1000000) || ' seconds')".formatted(timestamp, micros);
        String fraction = "regexp_replace(printf('.%06d', " + micros + " % 1000000), '0{1,3}\\z', '')";
        return "coalesce(%s || %s, iif(%s IS NULL, NULL, %s))".formatted(seconds, fraction, text, Times.OUT_OF_RANGE);
    }

    private static String isNot(String text, String pattern) {
        return "CAST(" + text + " AS TEXT) NOT REGEXP '^(" + pattern + ")\\z'";
    }

    static boolean isNumber(String text) {
        return NUMBER.matcher(text).matches();
    }

    static boolean isTrue(String text) {
        return TRUE.matcher(text).matches();
    }

    static boolean isTruth(String text) {
        return isTrue(text) || FALSE.matcher(text).matches();
    }

    /** SQLite would compare 'today' or '03/01/2026' with a date letter by letter. That is right only for ISO 8601. */
    boolean sortsAs(String text, DataType type) {
        return SORTS_AS_DATE.matcher(text).matches() || spells(text, type);
    }

    /** Whether a text spells a date, time or timestamp. */
    boolean spells(String text, DataType type) {
        return (type.is(Kind.TIME) ? dateTimes.timeForm(text) : DateTimes.dateForm(text)).isPresent()
                || (type.is(Kind.TIMESTAMP)
                        && type.time().isDeclared()
                        && TimeParameters.endOfDate(text).isPresent());
    }

    private Coercion constant(String text, DataType to) throws SQLException {
        Optional<Coercion> converted = switch (to.kind()) {
            case BOOLEAN -> isTruth(text) ? Optional.of(truth(text)) : Optional.empty();
            case INTEGER -> matching(text, INTEGER_TEXT).map(number -> Coercion.replacedBy("(" + number + ")"));
            case DECIMAL, FLOAT ->
                isNumber(text)
                        ? Optional.of(Coercion.replacedBy(toNumber(new Value(text, DataType.NUMERIC), to)))
                        : Optional.empty();
            case DATE -> DateTimes.dateForm(text).map(Coercion::text);
            case TIME, TIMESTAMP -> timeForm(text, to).map(Coercion::text);
            case UUID -> UuidForm.parse(text).map(Coercion::text);
            case BYTES -> bytes(text).map(_ -> Coercion.replacedBy(blobLiteral(text)));
            case JSON -> Optional.of(Coercion.text(json(text, to)));
            case ARRAY ->
                matching(text.equals("{}") ? "[]" : text, "(?s)\\[.*]\\s*").map(Coercion::text);
            default -> Optional.of(Coercion.text(text));
        };
        return converted.orElseThrow(() -> new Refusal(
                quoted(text),
                "It is not a value of the type " + to.declared()
                        + ". Write dates and times as in ISO 8601, and arrays as JSON."));
    }

    private static Coercion truth(String text) {
        return new Coercion.Constant(Literal.Kind.BOOLEAN, isTrue(text) ? "TRUE" : "FALSE");
    }

    /** Fails for a text that is no JSON. */
    private static String json(String text, DataType type) throws SQLException {
        String canonical = JsonText.canonical(text);
        return type.equals(DataType.JSONB) ? canonical : text;
    }

    private static String blobLiteral(String text) {
        return text.startsWith("\\x") ? "x'" + text.substring(2) + "'" : "CAST(" + quoted(text) + " AS BLOB)";
    }

    private static Optional<byte[]> bytes(String text) {
        if (HEX_BYTES.matcher(text).matches()) {
            return Optional.of(HexFormat.of().parseHex(text.substring(2)));
        }
        return matching(text, "[^\\\\]*").map(plain -> plain.getBytes(StandardCharsets.UTF_8));
    }

    private static Optional<String> matching(String text, String pattern) {
        return text.matches(pattern) ? Optional.of(text) : Optional.empty();
    }

    private static String quoted(Object value) {
        return RebuildScript.literal(value.toString());
    }
}
