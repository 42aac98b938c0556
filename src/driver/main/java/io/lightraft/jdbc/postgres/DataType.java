package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.keys.RebuildScript;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.Declaration;
import io.lightraft.jdbc.value.CalendarTime;
import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.Decimals;
import io.lightraft.jdbc.value.DeclaredType;
import io.lightraft.jdbc.value.TimeKind;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A type of PostgreSQL or H2, as a column has it in Lightraft. These are the names and limits that an import gives.
 *
 * @param declared the type in SQLite, by which the driver and Hibernate go
 * @param collation empty for the usual one
 */
record DataType(Kind kind, String declared, String collation, Optional<Limit> limit) {

    enum Kind {
        BOOLEAN,
        INTEGER,
        DECIMAL,
        FLOAT,
        TEXT,
        JSON,
        ARRAY,
        BYTES,
        UUID,
        DATE,
        TIME,
        TIMESTAMP,
        /** Only within an expression. */
        INTERVAL,
        UNKNOWN
    }

    /**
     * The values that the type accepts. SQLite's types accept all, so this becomes a CHECK.
     *
     * @param condition makes the condition from the column's quoted name
     */
    record Limit(String name, UnaryOperator<String> condition) {}

    static final DataType UNKNOWN = plain(Kind.UNKNOWN, "");
    static final DataType TEXT = plain(Kind.TEXT, "TEXT");
    static final DataType INTERVAL = plain(Kind.INTERVAL, "INTERVAL");
    static final DataType INTEGER = integer("INTEGER", Integer.SIZE);
    static final DataType BIGINT = integer("BIGINT", Long.SIZE);

    /** An INTEGER whose range is unknown: what SQLite's SQL has declared or cast. */
    static final DataType WIDE_INTEGER = integer("INTEGER", Long.SIZE);

    /** A sum of {@code bigint}. PostgreSQL makes it a decimal, so a division keeps its fraction. */
    static final DataType LONG_SUM = plain(Kind.INTEGER, "BIGINT");

    static final DataType NUMERIC = plain(Kind.DECIMAL, "NUMERIC");
    static final DataType DOUBLE = plain(Kind.FLOAT, "DOUBLE");

    /** Has double precision, as has a {@code real} column without the limit of {@link #REAL}. */
    static final DataType FLOAT = plain(Kind.FLOAT, "FLOAT");

    static final DataType REAL =
            FLOAT.limited("REAL", value -> "abs(" + value + ") NOT BETWEEN 3.4028236e38 AND 1e308");

    /** The type of a parameter that is a regular expression. */
    static final DataType PATTERN = plain(Kind.TEXT, "PATTERN");

    static final DataType UUID = plain(Kind.UUID, "UUID");
    static final DataType DATE = plain(Kind.DATE, "DATE");
    static final DataType TIME = plain(Kind.TIME, "TIME");

    /** A timestamp that may be an instant or a wall time, as in a column of an earlier release. */
    static final DataType TIMESTAMP = plain(Kind.TIMESTAMP, "TIMESTAMP");

    /** The CHECK of a time accepts all values. Its name tells the column's {@link TimeKind}. */
    private static final UnaryOperator<String> ANY_TIME = value -> value + " IS " + value;

    /** PostgreSQL's {@code timestamptz}. */
    static final DataType INSTANT = TIMESTAMP.holding(TimeKind.INSTANT);

    /** PostgreSQL's {@code timestamp}. */
    static final DataType WALL_TIME = TIMESTAMP.holding(TimeKind.WALL_TIME);

    /** The limit that tells a {@code serial} key from a {@code bigserial} one. Both are an INTEGER, as the rowid must be. */
    static final DataType SERIAL = plain(Kind.INTEGER, "INTEGER").limited("SERIAL", value -> value + " IS " + value);

    static final DataType JSON =
            plain(Kind.JSON, "TEXT").limited("JSON", value -> value + " IS NULL OR json_valid(" + value + ")");

    /** Is stored in one form. A column of {@link #JSON} may also be a {@code jsonb} that was imported, or is older. */
    static final DataType JSONB = JSON.limited("JSONB", JSON.limit.orElseThrow().condition);

    static final DataType BOOLEAN = plain(Kind.BOOLEAN, "BOOLEAN").limited("BOOLEAN", value -> value + " IN (0, 1)");

    static final DataType ARRAY = plain(Kind.ARRAY, "JSON ARRAY TEXT")
            .limited(
                    "JSON ARRAY",
                    value -> value + " IS NULL OR json_valid(" + value + ") AND " + value + " GLOB '[[]*'");

    private static final int BITS_OF_REAL = 24;
    private static final String BITS = " BITS";
    private static final String ARRAY_OF = "JSON ARRAY OF ";
    private static final Pattern ARRAY_SUFFIX = Pattern.compile("(?is).+(]|\\sARRAY)");

    /** H2 and Oracle may give the unit of a length. */
    private static final Pattern UNIT = Pattern.compile("(?i)(\\d) +(CHAR|BYTE)\\)");

    private static final Pattern AFFIX = Pattern.compile("^PG_CATALOG\\.| WITH(OUT)? TIME ZONE$");

    private static final Pattern NEGATIVE_SCALE = Pattern.compile(",\\s*-");
    private static final Pattern ZONED = Pattern.compile("(?i)time(stamp)?tz|with\\s+time");

    /** The names parsed so far. Several rules ask for the type of each cast, and a program has only a few. */
    private static final Map<String, DataType> PARSED = new ConcurrentHashMap<>();

    private static final int MAX_PARSED = 1_000;

    /** Returns {@link #UNKNOWN} for a name that is not a built-in type. */
    static DataType of(String written) {
        if (PARSED.size() > MAX_PARSED) {
            PARSED.clear();
        }
        return PARSED.computeIfAbsent(written, DataType::parse);
    }

    private static DataType parse(String written) {
        if (ARRAY_SUFFIX.matcher(written).matches()) {
            return ARRAY;
        } else if (NEGATIVE_SCALE.matcher(written).find()) {
            return UNKNOWN;
        }
        DeclaredType type = DeclaredType.of(UNIT.matcher(written).replaceFirst("$1)"));
        return switch (AFFIX.matcher(type.name()).replaceAll("")) {
            case "BOOLEAN", "BOOL" -> BOOLEAN;
            case "BIT" -> type.precision() <= 1 ? BOOLEAN : UNKNOWN;
            case "TINYINT" -> integer("TINYINT", Byte.SIZE);
            case "SMALLINT", "INT2", "SMALLSERIAL" -> integer("SMALLINT", Short.SIZE);
            case "INTEGER", "INT", "INT4", "MEDIUMINT", "SERIAL", "SERIAL4" -> integer("INTEGER", Integer.SIZE);
            case "BIGINT", "INT8", "LONG", "BIGSERIAL", "SERIAL8", "IDENTITY" -> BIGINT;
            case "NUMERIC", "DECIMAL", "DEC", "NUMBER" -> decimal(type.precision(), type.scale());
            case "REAL", "FLOAT4" -> REAL;
            case "FLOAT" -> type.precision() > 0 && type.precision() <= BITS_OF_REAL ? REAL : FLOAT;
            case "DOUBLE PRECISION", "DOUBLE", "FLOAT8" -> DOUBLE;
            case "VARCHAR", "CHARACTER VARYING", "CHAR VARYING", "NVARCHAR", "VARCHAR2", "NVARCHAR2" ->
                text("VARCHAR", type.precision());
            case "VARCHAR_IGNORECASE" -> text("VARCHAR", type.precision()).collated("UNICODE_NOCASE");
            case "CHAR", "CHARACTER", "NCHAR" ->
                text("CHAR", Math.max(1, type.precision())).collated("RTRIM");
            case "BPCHAR" -> text("CHAR", type.precision()).collated("RTRIM");
            case "TEXT", "LONGTEXT", "MEDIUMTEXT", "TINYTEXT", "LONGVARCHAR", "XML" -> TEXT;
            case "CLOB", "NCLOB", "CHARACTER LARGE OBJECT" -> plain(Kind.TEXT, "CLOB");
            case "CITEXT" -> TEXT.collated("UNICODE_NOCASE");
            case "JSON" -> JSON;
            case "JSONB" -> JSONB;
            case "JSON ARRAY TEXT" -> ARRAY;
            // The others may hold texts: an oid also stands for a CLOB.
            case "BYTEA" ->
                plain(Kind.BYTES, "BLOB")
                        .limited("BYTEA, WHICH TAKES ONLY BLOBS", value -> "typeof(" + value + ") IN ('blob', 'null')");
            case "OID", "BLOB", "LONGBLOB", "MEDIUMBLOB", "BINARY", "VARBINARY", "LONGVARBINARY" ->
                plain(Kind.BYTES, "BLOB");
            case "UUID", "UUID TEXT" -> UUID;
            case "DATE" -> DATE;
            case "TIME", "TIMETZ" -> TIME.holding(timeKindOf(written, type));
            case "TIMESTAMP", "TIMESTAMPTZ", "DATETIME" -> TIMESTAMP.holding(timeKindOf(written, type));
            default -> UNKNOWN;
        };
    }

    private static TimeKind timeKindOf(String written, DeclaredType type) {
        TimeKind kind = ZONED.matcher(written).find() ? TimeKind.INSTANT : TimeKind.WALL_TIME;
        return written.contains("(") ? kind.rounded(type.precision()) : kind;
    }

    /** Returns the type of a column in a stored definition. Only the limit says what a time holds. */
    static DataType ofStored(CreateTable.Column column) {
        return of(column.type()).withLimit(Declaration.limitOf(column));
    }

    private DataType withLimit(String limit) {
        if (!is(Kind.TIME, Kind.TIMESTAMP)) {
            return this;
        }
        TimeKind recorded = TimeKind.ofLimit(limit);
        return recorded.equals(TimeKind.UNDECLARED) ? asInEarlierRelease() : holding(recorded);
    }

    /** Returns the type that a column gets from SQLite's SQL, or while the cluster keeps the rules of the last release. */
    DataType asInEarlierRelease() {
        return is(Kind.TIME, Kind.TIMESTAMP)
                ? holding(isInstant() ? TimeKind.EARLIER_INSTANT : TimeKind.UNDECLARED)
                : this;
    }

    /** Returns this time or timestamp as one of another kind. */
    DataType holding(TimeKind time) {
        DataType plain = plain(kind, declared);
        return time.equals(TimeKind.UNDECLARED) ? plain : plain.limited(time.limitOf(declared), ANY_TIME);
    }

    /** Returns what a time or timestamp holds, and its precision. */
    TimeKind time() {
        return TimeKind.ofLimit(limit.map(Limit::name).orElse(""));
    }

    /** Returns the type of a value that is only compared with one of this type. */
    DataType unrounded() {
        return is(Kind.TIME, Kind.TIMESTAMP) ? holding(time().unrounded()) : this;
    }

    /** Returns an array whose limit names the type of its elements, as in "JSON ARRAY OF BIGINT". An enum's are texts. */
    static DataType arrayOf(DataType element) {
        return element.is(Kind.ARRAY, Kind.JSON, Kind.BYTES)
                ? ARRAY
                : ARRAY.limited(
                        ARRAY_OF + (element.is(Kind.UNKNOWN, Kind.TEXT) ? TEXT : element).declared,
                        ARRAY.limit.orElseThrow().condition);
    }

    /** Returns the type of the elements that the name of a limit gives. */
    static DataType ofElementsIn(String limit) {
        return limit.startsWith(ARRAY_OF) ? of(limit.substring(ARRAY_OF.length())) : UNKNOWN;
    }

    /** Returns the type of the elements of an array type. */
    static DataType ofElements(String written) {
        return of(written.replaceFirst("(?is)(?<!\\s)(\\s*+\\[.*|\\s++ARRAY)$", ""));
    }

    /** Returns the type of a parameter's value, if it is one that SQLite would compute with differently. */
    static Optional<DataType> ofValue(@Nullable Object given) {
        Object value = CalendarTime.unwrap(given);
        if (value instanceof BigDecimal) {
            return Optional.of(NUMERIC);
        } else if (value instanceof Double || value instanceof Float) {
            return Optional.of(DOUBLE);
        } else if (value instanceof LocalDate || value instanceof java.sql.Date) {
            return Optional.of(DATE);
        } else if (value instanceof LocalTime || value instanceof OffsetTime || value instanceof java.sql.Time) {
            return Optional.of(TIME);
        } else if (value instanceof LocalDateTime) {
            return Optional.of(WALL_TIME);
        }
        return DateTimes.isDateOrTime(value) ? Optional.of(INSTANT) : Optional.empty();
    }

    /** A column of JSON is declared as text, and only the CHECK in its table's definition tells them apart. */
    static DataType ofColumn(String name, DataType declared, String table) {
        return declared.is(Kind.TEXT) && table.contains("json_valid(" + quote(name) + ")") ? JSON : declared;
    }

    /** Adds what a column's constraints tell about its type. */
    DataType with(Declaration declaration) {
        if (is(Kind.TEXT)) {
            // An imported char(n) may come from MySQL, which pads none.
            return collated(isPadded() && !declaration.hasSchema() ? "" : declaration.collation());
        } else if (is(Kind.JSON)) {
            return declaration.limit().equals("JSONB") ? JSONB : JSON;
        } else if (is(Kind.FLOAT)) {
            DataType wide = DOUBLE.declared.equals(declared) ? DOUBLE : FLOAT;
            return declaration.limit().equals("REAL") ? REAL : wide;
        } else if (declared.equals(INTEGER.declared)) {
            // A generated key is a bigserial, unless it is known to be a serial.
            DataType wide = declaration.isAutoincrement() && declaration.limit().isEmpty() ? BIGINT : WIDE_INTEGER;
            return declaration.limit().matches("32 BITS|SERIAL") ? INTEGER : wide;
        }
        return withLimit(declaration.limit());
    }

    /** Returns a computed decimal that has exactly so many places. */
    static DataType ofScale(int scale) {
        return plain(Kind.DECIMAL, "NUMERIC(" + (Decimals.DIGITS + scale) + ", " + scale + ")");
    }

    /** @param name that of the type, or empty for H2's {@code ENUM(…)} */
    static DataType ofEnum(String name, List<String> labels) {
        String list = labels.stream().map(RebuildScript::literal).collect(Collectors.joining(", ", "(", ")"));
        return TEXT.limited(("ENUM " + name).strip(), value -> value + " IN " + list);
    }

    private static DataType plain(Kind kind, String declared) {
        return new DataType(kind, declared, "", Optional.empty());
    }

    static DataType integer(String declared, int bits) {
        long largest = Long.MAX_VALUE >> (Long.SIZE - bits);
        return plain(Kind.INTEGER, declared)
                .limited(bits + BITS, value -> value + " BETWEEN " + (-largest - 1) + " AND " + largest);
    }

    private static DataType decimal(int precision, int scale) {
        if (precision == 0) {
            return NUMERIC;
        }
        String declared = "NUMERIC(" + precision + ", " + scale + ")";
        String bound = "1e" + (precision - scale);
        return plain(Kind.DECIMAL, declared)
                .limited(declared, value -> value + " > -" + bound + " AND " + value + " < " + bound);
    }

    private static DataType text(String name, int length) {
        String declared = name + "(" + length + ")";
        return length == 0
                ? plain(Kind.TEXT, name)
                : plain(Kind.TEXT, declared).limited(declared, value -> "length(rtrim(" + value + ")) <= " + length);
    }

    private DataType limited(String name, UnaryOperator<String> condition) {
        return new DataType(kind, declared, collation, Optional.of(new Limit(name, condition)));
    }

    DataType collated(String name) {
        return new DataType(kind, declared, name, limit);
    }

    boolean is(Kind... kinds) {
        return Arrays.asList(kinds).contains(kind);
    }

    boolean isTemporal() {
        return is(Kind.DATE, Kind.TIME, Kind.TIMESTAMP);
    }

    boolean isInstant() {
        return is(Kind.TIMESTAMP) && time().holds() == TimeKind.Holds.INSTANT;
    }

    boolean isWallTime() {
        return is(Kind.TIMESTAMP) && time().holds() == TimeKind.Holds.WALL_TIME;
    }

    /** Whether it is a timestamp of which nothing says whether it is an instant or a wall time. */
    boolean isUndeclared() {
        return is(Kind.TIMESTAMP) && time().holds() == TimeKind.Holds.UNDECLARED;
    }

    boolean isSingle() {
        return equals(REAL);
    }

    /** Whether it is a {@code char(n)}. */
    boolean isPadded() {
        return collation.equals("RTRIM");
    }

    boolean ignoresCase() {
        return collation.equals("UNICODE_NOCASE");
    }

    /** Returns the size of an integer. */
    int bits() {
        return limit.filter(own -> own.name.endsWith(BITS))
                .map(own -> Integer.parseInt(own.name.replace(BITS, "")))
                .orElse(Long.SIZE);
    }

    /** Returns PostgreSQL's name for it, without a length or scale. */
    String name() {
        return switch (kind) {
            case INTEGER -> {
                String narrow = bits() < Integer.SIZE ? "smallint" : "integer";
                yield bits() > Integer.SIZE && !declared.equals(INTEGER.declared) ? "bigint" : narrow;
            }
            case DECIMAL -> "numeric";
            case FLOAT -> isSingle() ? "real" : "double precision";
            case BYTES -> "bytea";
            default -> kind.name().toLowerCase(Locale.ROOT);
        };
    }

    /** Other types of bytes, such as oid, may hold texts and numbers too. */
    boolean isBytea() {
        return is(Kind.BYTES) && limit().isPresent();
    }

    boolean isNumber() {
        return is(Kind.INTEGER, Kind.DECIMAL, Kind.FLOAT);
    }

    /** Returns the length, or the precision and scale. */
    DeclaredType size() {
        return DeclaredType.of(declared);
    }

    /** Whether it takes all values of another type as they are: a longer text, or a decimal with more digits. */
    boolean widens(DataType old) {
        boolean isAlike = is(Kind.TEXT) ? old.size().name().equals("VARCHAR") : is(Kind.DECIMAL);
        boolean isUnlimited = is(Kind.TEXT) && limit.isEmpty();
        boolean isLonger = old.size().precision() > 0
                && size().precision() >= old.size().precision()
                && size().scale() == old.size().scale();
        return kind == old.kind && isAlike && collation.isEmpty() && (isUnlimited || isLonger);
    }

    /** Whether it says what a timestamp column of an earlier release holds. */
    boolean declares(DataType old) {
        return is(Kind.TIMESTAMP)
                && (old.isUndeclared() || (isInstant() && old.time().equals(TimeKind.EARLIER_INSTANT)));
    }

    /** Returns the CHECK that keeps a column within this type, if it needs one. */
    Optional<String> check(String column) {
        return limit.map(accepted -> "CONSTRAINT " + quote(column + " fits " + accepted.name) + " CHECK ("
                + accepted.condition.apply(quote(column)) + ")");
    }
}
