package io.lightraft.jdbc.value;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A column's declared type, which gives its JDBC type. SQLite allows any value in any column, so the value decides if
 * the declared type says nothing.
 *
 * @param name the type name in upper case, without the part in parentheses, or "" if there is none
 * @param precision the 10 in {@code DECIMAL(10, 2)}, or 0 if not given
 * @param scale the 2 in {@code DECIMAL(10, 2)}, or 0 if not given
 */
public record DeclaredType(String name, int precision, int scale) {

    /** The type of a result that is read as a UUID. No declared name is in lower case. */
    public static final DeclaredType UUID_OBJECT = new DeclaredType("uuid", 0, 0);

    /** The name of the type of a result that is an instant. As in PostgreSQL's driver, its JDBC type is TIMESTAMP. */
    public static final String TIMESTAMP_WITH_ZONE = "timestamptz";

    /** The type of a computed decimal whose places are unknown. */
    public static final DeclaredType COMPUTED_DECIMAL = new DeclaredType("numeric", 0, 0);

    /** The types of results that are JSON. */
    public static final DeclaredType JSON = new DeclaredType("json", 0, 0);

    public static final DeclaredType JSONB = new DeclaredType("jsonb", 0, 0);

    /** The type of a result that has single precision. */
    public static final DeclaredType SINGLE = new DeclaredType("float4", 0, 0);

    /** The name of the type of a result that is filled with spaces. */
    public static final String PADDED = "bpchar";

    private static final Pattern FORM =
            Pattern.compile("([^(]*)(?:\\(\\s*(\\d{1,9})\\s*(?:,\\s*(\\d{1,9})\\s*)?\\).*)?.*");

    /** The types parsed so far. {@code getObject} needs one for every value, and a schema has only a few. */
    private static final Map<String, DeclaredType> PARSED = new ConcurrentHashMap<>();

    private static final String ARRAY_SUFFIX = " array";
    private static final int MAX_PARSED = 1_000;

    private static final int MAX_SCALE = 1_000;

    /** The largest power of ten that is a double. */
    private static final int MAX_ROUNDED_SCALE = 308;

    /** A rounding error fills a double's digits, and is at least this many places behind the declared scale. */
    private static final int NOISE_PLACES = 3;

    private static final int NOISE_PRECISION = 14;

    private static final Map<String, Integer> KNOWN = Map.ofEntries(
            Map.entry("BOOLEAN", Types.BOOLEAN),
            Map.entry("BOOL", Types.BOOLEAN),
            Map.entry("TINYINT", Types.TINYINT),
            Map.entry("SMALLINT", Types.SMALLINT),
            Map.entry("INT2", Types.SMALLINT),
            Map.entry("BIGINT", Types.BIGINT),
            Map.entry("INT8", Types.BIGINT),
            Map.entry("UNSIGNED BIG INT", Types.BIGINT),
            Map.entry("DATE", Types.DATE),
            Map.entry("TIME", Types.TIME),
            Map.entry("DATETIME", Types.TIMESTAMP),
            Map.entry("TIMESTAMP", Types.TIMESTAMP),
            Map.entry(TIMESTAMP_WITH_ZONE, Types.TIMESTAMP),
            Map.entry("timestamp", Types.TIMESTAMP),
            Map.entry("timetz", Types.TIME),
            Map.entry("time", Types.TIME),
            Map.entry("DECIMAL", Types.DECIMAL),
            Map.entry("NUMERIC", Types.NUMERIC),
            Map.entry(COMPUTED_DECIMAL.name, Types.NUMERIC),
            Map.entry(SINGLE.name, Types.REAL),
            Map.entry(PADDED, Types.CHAR),
            Map.entry(JSON.name, Types.VARCHAR),
            Map.entry(JSONB.name, Types.VARCHAR),
            Map.entry("REAL", Types.REAL),
            Map.entry("FLOAT", Types.FLOAT),
            Map.entry("CHAR", Types.CHAR),
            Map.entry("CHARACTER", Types.CHAR),
            Map.entry("NCHAR", Types.CHAR),
            Map.entry("NATIVE CHARACTER", Types.CHAR),
            Map.entry("CLOB", Types.CLOB),
            Map.entry("BINARY", Types.BINARY),
            Map.entry("VARBINARY", Types.VARBINARY),
            Map.entry("BLOB", Types.BLOB));

    /**
     * Parses a declared type.
     *
     * @param declared the type as written in CREATE TABLE, or null for an expression
     */
    public static DeclaredType of(@Nullable String declared) {
        if (PARSED.size() > MAX_PARSED) {
            PARSED.clear();
        }
        return PARSED.computeIfAbsent(declared == null ? "" : declared, DeclaredType::parse);
    }

    private static DeclaredType parse(String declared) {
        Matcher parts = FORM.matcher(declared.replace('\n', ' '));
        if (!parts.matches()) {
            return new DeclaredType("", 0, 0);
        }
        return new DeclaredType(
                parts.group(1).strip().replaceAll("\\s+", " ").toUpperCase(Locale.ROOT),
                number(parts.group(2)),
                number(parts.group(3)));
    }

    private static int number(@Nullable String digits) {
        return digits == null ? 0 : Integer.parseInt(digits);
    }

    /**
     * Returns the constant from {@link Types}. Well-known names map directly, and others follow SQLite's affinity
     * rules. If no rule matches, the value decides.
     *
     * @param value a Long, Double, String, byte[] or null
     */
    public int jdbcType(@Nullable Object value) {
        Integer known = KNOWN.get(name);
        if (known != null) {
            return known;
        } else if (isArray()) {
            return Types.ARRAY;
        } else if (equals(UUID_OBJECT)) {
            return Types.OTHER;
        } else if (name.contains("INT")) {
            return Types.INTEGER;
        } else if (name.contains("CHAR") || name.contains("CLOB") || name.contains("TEXT") || name.contains("STRING")) {
            return Types.VARCHAR;
        } else if (name.contains("BLOB")) {
            return Types.BLOB;
        } else if (name.contains("REAL") || name.contains("FLOA") || name.contains("DOUB")) {
            return Types.DOUBLE;
        } else if (value instanceof Long number) {
            return number == number.intValue() ? Types.INTEGER : Types.BIGINT;
        } else if (value instanceof Double) {
            return Types.DOUBLE;
        } else if (value instanceof byte[]) {
            return Types.BLOB;
        }
        return value == null ? Types.NUMERIC : Types.VARCHAR;
    }

    /** Returns the type of a computed decimal. */
    public static DeclaredType ofScale(int scale) {
        return new DeclaredType("NUMERIC", Math.max(Decimals.DIGITS, scale), scale);
    }

    /** Returns the type of a TIMESTAMP or TIME result of a kind. Its precision is the length of its text. */
    public DeclaredType holding(TimeKind kind) {
        if (kind.holds() == TimeKind.Holds.UNDECLARED) {
            return this;
        }
        boolean hasZone = kind.holds() == TimeKind.Holds.INSTANT;
        int places = kind.precision().orElse(0);
        int length = (isTime() ? "10:11:12" : "292278-12-22 10:11:12.").length()
                + (places == 0 ? 0 : places + 1)
                + (hasZone ? "+01:00".length() : 0);
        return new DeclaredType(
                (isTime() ? "time" : "timestamp") + (hasZone ? "tz" : ""), kind.isDeclared() ? length : 0, places);
    }

    /** Returns the kind that {@link #holding} has given to a result. */
    public TimeKind timeKind() {
        return switch (name) {
            case "timestamp", "time" -> TimeKind.WALL_TIME;
            case TIMESTAMP_WITH_ZONE, "timetz" -> precision == 0 ? TimeKind.EARLIER_INSTANT : TimeKind.INSTANT;
            default -> TimeKind.UNDECLARED;
        };
    }

    /** Returns the type of a result that is an array. Only the driver gives names in lower case. */
    public DeclaredType inArray() {
        return new DeclaredType(name + ARRAY_SUFFIX, precision, scale);
    }

    public boolean isArray() {
        return name.endsWith(ARRAY_SUFFIX);
    }

    /** Returns the type of an array's elements. It has no name if it is not known. */
    public DeclaredType element() {
        return isArray()
                ? new DeclaredType(name.substring(0, name.length() - ARRAY_SUFFIX.length()), precision, scale)
                : of(null);
    }

    public boolean isDecimal() {
        return name.equals("DECIMAL")
                || name.equals("NUMERIC")
                || name.equals("DEC")
                || name.equals("NUMBER")
                || name.equals(COMPUTED_DECIMAL.name);
    }

    /** Whether it is a decimal with a fixed number of places. {@code DECIMAL(10)} has none, and {@code DECIMAL} any. */
    public boolean isNumber() {
        return switch (jdbcType(null)) {
            case Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT, Types.REAL, Types.FLOAT, Types.DOUBLE ->
                true;
            default -> isDecimal();
        };
    }

    public boolean hasScale() {
        return isDecimal() && precision > 0 && scale <= MAX_ROUNDED_SCALE;
    }

    public boolean isTimestamp() {
        return name.startsWith("TIMESTAMP") || name.startsWith("timestamp") || name.startsWith("DATETIME");
    }

    public boolean isDate() {
        return name.equals("DATE");
    }

    public boolean isTime() {
        return name.equalsIgnoreCase("TIME") || name.equalsIgnoreCase("TIMETZ") || name.startsWith("TIME ");
    }

    public boolean isUuid() {
        return name.equals("UUID") || name.startsWith("UUID ");
    }

    public boolean isBoolean() {
        return name.equals("BOOLEAN") || name.equals("BOOL");
    }

    public boolean isDateOrTime() {
        return isTimestamp() || isDate() || isTime();
    }

    /** Whether it is all that CREATE TABLE AS keeps of a type that is not one of SQLite's. */
    public boolean isErased() {
        return name.equals("NUM");
    }

    /** Whether it may be what SQLite reports for a computed column of a view. */
    public boolean mayBeComputed() {
        return name.isEmpty() || isErased();
    }

    /** Whether it is a date, time or UUID, which the driver writes as text of one form. */
    public boolean hasTextForm() {
        return hasTextFormOf(this);
    }

    /** Whether both are timestamps, dates, times or UUIDs. */
    public boolean hasTextFormOf(DeclaredType other) {
        return (isTimestamp() && other.isTimestamp())
                || (isDate() && other.isDate())
                || (isTime() && other.isTime())
                || (isUuid() && other.isUuid());
    }

    /** Rounds a number half up to the declared scale, if there is one. */
    public BigDecimal round(BigDecimal number) {
        if (!hasScale() || number.scale() <= scale) {
            return number;
        }
        // With an extreme exponent, setScale would take minutes.
        boolean vanishes = number.scale() - number.precision() > scale;
        return vanishes ? BigDecimal.ZERO : number.setScale(scale, RoundingMode.HALF_UP);
    }

    /**
     * Reads a value with the declared scale: 12.5 in a {@code NUMERIC(19, 2)} is 12.50, and so is 12.500000000000002.
     * Real digits beyond the scale stay. SQLite has stored them, and a program that writes the row back would lose them.
     */
    public BigDecimal decimal(Object value) throws SQLException {
        BigDecimal number = Values.decimal(value);
        int type = jdbcType(null);
        boolean hasScale = (type == Types.DECIMAL || type == Types.NUMERIC) && precision > 0 && scale <= MAX_SCALE;
        if (!hasScale || !(value instanceof Number)) {
            return number;
        }
        BigDecimal scaled = number.setScale(scale, RoundingMode.HALF_UP);
        BigDecimal error = number.subtract(scaled).abs();
        boolean noise = number.precision() >= NOISE_PRECISION
                && error.compareTo(BigDecimal.ONE.movePointLeft(scale + NOISE_PLACES)) < 0;
        return error.signum() == 0 || noise ? scaled : number;
    }

    /** Returns the type name for result metadata: the declared name, or else the type of the value. Never empty. */
    public String nameOr(@Nullable Object value) {
        if (!name.isEmpty()) {
            return name;
        } else if (value instanceof Long) {
            return "INTEGER";
        } else if (value instanceof Double) {
            return "REAL";
        } else if (value instanceof byte[]) {
            return "BLOB";
        }
        return value == null ? "NUMERIC" : "TEXT";
    }
}
