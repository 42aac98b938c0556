package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Column;
import io.lightraft.jdbc.hrana.JsonReader;
import io.lightraft.jdbc.value.Conversions;
import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.DeclaredType;
import io.lightraft.jdbc.value.Parameters;
import io.lightraft.jdbc.value.Values;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Array;
import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A {@link java.sql.Array} of one dimension. SQLite holds it as JSON. */
final class SqlArray implements Array {
    private static final Pattern NEEDS_QUOTES = Pattern.compile("(?is)|null|.*[\\s\"\\\\{},].*");

    private final DeclaredType type;
    private final DateTimes dateTimes;

    /** Each is a Long, Double, BigDecimal, String, Boolean or null. */
    private final List<@Nullable Object> elements;

    private SqlArray(DeclaredType type, List<@Nullable Object> elements, DateTimes dateTimes) {
        this.type = type;
        this.elements = elements;
        this.dateTimes = dateTimes;
    }

    static boolean isArray(@Nullable Object value) {
        return value instanceof Array || (value != null && value.getClass().isArray() && !(value instanceof byte[]));
    }

    /** Copies a Java array, or an Array of any driver. */
    static SqlArray copyOf(Object array, DeclaredType type, DateTimes dateTimes) throws SQLException {
        if (array instanceof SqlArray own) {
            return own;
        }
        Object given = array instanceof Array other ? other.getArray() : array;
        List<@Nullable Object> elements = new ArrayList<>();
        for (int i = 0; i < java.lang.reflect.Array.getLength(given); i++) {
            Object element = java.lang.reflect.Array.get(given, i);
            Object value = element instanceof Boolean || element instanceof BigDecimal
                    ? element
                    : Parameters.toSqlite(element, dateTimes, null);
            if (value instanceof byte[] || (value instanceof Double real && real.isInfinite())) {
                throw new SQLDataException(
                        "An array is stored as JSON, which can't hold bytes or infinity. Pass texts instead.", "22018");
            }
            elements.add(type.isUuid() && value != null ? Values.uuid(value).toString() : value);
        }
        return new SqlArray(type, elements, dateTimes);
    }

    static SqlArray parse(Object json, DeclaredType type, DateTimes dateTimes) throws SQLException {
        String problem = "'" + Values.text(json) + "' is not an array. Read it as a String.";
        try {
            if (JsonReader.parse(Values.bytes(json)) instanceof List<?> elements) {
                return new SqlArray(type, new ArrayList<>(elements), dateTimes);
            }
        } catch (IOException e) {
            throw new SQLDataException(problem, "22018", e);
        }
        throw new SQLDataException(problem, "22018");
    }

    String json() {
        StringJoiner json = new StringJoiner(",", "[", "]");
        for (Object element : elements) {
            json.add(
                    element instanceof String text
                            ? quoted(text, /* escapesControls= */ true)
                            : String.valueOf(element));
        }
        return json.toString();
    }

    private static String quoted(String text, boolean escapesControls) {
        StringBuilder quoted = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ' && escapesControls) {
                quoted.append("\\u%04x".formatted((int) c));
            } else {
                quoted.append(c == '"' || c == '\\' ? "\\" : "").append(c);
            }
        }
        return quoted.append('"').toString();
    }

    /** Without a declared type, the elements decide. */
    private Class<?> elementClass() {
        Object first = elements.stream().filter(Objects::nonNull).findFirst().orElse("");
        if (type.isUuid()) {
            return UUID.class;
        } else if (first instanceof List || first instanceof Map) {
            return Object.class;
        }
        return switch (getBaseType()) {
            case Types.BOOLEAN -> Boolean.class;
            case Types.SMALLINT -> Short.class;
            case Types.INTEGER ->
                elements.stream().anyMatch(one -> one instanceof Long number && number != number.intValue())
                        ? Long.class
                        : Integer.class;
            case Types.BIGINT -> Long.class;
            case Types.FLOAT, Types.REAL, Types.DOUBLE -> Double.class;
            case Types.NUMERIC, Types.DECIMAL -> BigDecimal.class;
            case Types.DATE -> java.sql.Date.class;
            case Types.TIME -> java.sql.Time.class;
            case Types.TIMESTAMP -> java.sql.Timestamp.class;
            default -> String.class;
        };
    }

    @Override
    public int getBaseType() {
        if (!type.name().isEmpty()) {
            return type.jdbcType("");
        }
        List<Object> values = elements.stream()
                .<Object>mapMulti((one, next) -> Optional.ofNullable(one).ifPresent(next))
                .toList();
        if (values.isEmpty() || values.stream().anyMatch(String.class::isInstance)) {
            return Types.VARCHAR;
        } else if (values.get(0) instanceof Boolean) {
            return Types.BOOLEAN;
        }
        return values.stream().allMatch(Long.class::isInstance) ? Types.INTEGER : Types.NUMERIC;
    }

    @Override
    public String getBaseTypeName() {
        return (type.name().isEmpty() ? JDBCType.valueOf(getBaseType()).getName() : type.name())
                .toLowerCase(Locale.ROOT);
    }

    @Override
    public @Nullable Object[] getArray() throws SQLException {
        return toArray(elementClass());
    }

    @Nullable
    Object[] toArray(Class<?> wanted) throws SQLException {
        if (!Conversions.isKnown(wanted)) {
            throw new SQLDataException(
                    "Cannot convert the array's elements to " + wanted.getName() + ". Read them as Strings.", "22018");
        }
        @Nullable Object[] array = (Object[]) java.lang.reflect.Array.newInstance(wanted, elements.size());
        for (int i = 0; i < array.length; i++) {
            Object value = inSqlite(elements.get(i));
            if (value == null || wanted == Object.class) {
                array[i] = value;
            } else {
                array[i] = wanted == BigDecimal.class ? type.decimal(value) : Conversions.to(wanted, value, dateTimes);
            }
        }
        return array;
    }

    private static @Nullable Object inSqlite(@Nullable Object element) {
        if (element instanceof Boolean truth) {
            return truth ? 1L : 0L;
        }
        return element instanceof BigDecimal number ? number.toString() : element;
    }

    @Override
    public Object getArray(Map<String, Class<?>> types) throws SQLException {
        return getArray();
    }

    @Override
    public Object getArray(long index, int count) throws SQLException {
        checkRange(index, count);
        return Arrays.copyOfRange(getArray(), (int) index - 1, (int) index - 1 + count);
    }

    @Override
    public Object getArray(long index, int count, Map<String, Class<?>> types) throws SQLException {
        return getArray(index, count);
    }

    private void checkRange(long index, int count) throws SQLException {
        if (index < 1 || count < 0 || index - 1 + count > elements.size()) {
            throw new SQLDataException(
                    "The array has " + elements.size() + " elements, not " + count + " from position " + index + ".",
                    "2202E");
        }
    }

    @Override
    public ResultSet getResultSet() throws SQLException {
        return getResultSet(1, elements.size());
    }

    @Override
    public ResultSet getResultSet(Map<String, Class<?>> types) throws SQLException {
        return getResultSet();
    }

    @Override
    public ResultSet getResultSet(long index, int count) throws SQLException {
        checkRange(index, count);
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (long position = index; position < index + count; position++) {
            rows.add(new @Nullable Object[] {position, inSqlite(elements.get((int) position - 1))});
        }
        List<Column> columns = List.of(new Column("INDEX", "INTEGER"), new Column("VALUE", getBaseTypeName()));
        return new LightraftResultSet(null, new Rows(columns, rows), dateTimes);
    }

    @Override
    public ResultSet getResultSet(long index, int count, Map<String, Class<?>> types) throws SQLException {
        return getResultSet(index, count);
    }

    @Override
    public void free() {
        // It holds nothing on a node.
    }

    /** Returns PostgreSQL's text, such as <code>{1,"a b"}</code>. */
    @Override
    public String toString() {
        StringJoiner text = new StringJoiner(",", "{", "}");
        elements.forEach(element -> text.add(element == null ? "NULL" : shown(element)));
        return text.toString();
    }

    private String shown(Object element) {
        if (element instanceof Boolean || type.isBoolean()) {
            return element.equals(true) || element.equals(1L) ? "t" : "f";
        } else if (element instanceof Number number && type.hasScale()) {
            return new BigDecimal(number.toString())
                    .setScale(type.scale(), java.math.RoundingMode.HALF_UP)
                    .toPlainString();
        }
        String text = type.isTimestamp() || type.isTime()
                ? element.toString().replaceFirst("\\.0*$|(\\.\\d*[1-9])0+$", "$1")
                : element.toString();
        return NEEDS_QUOTES.matcher(text).matches() ? quoted(text, /* escapesControls= */ false) : text;
    }
}
