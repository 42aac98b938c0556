package io.lightraft.jdbc;

import io.lightraft.jdbc.base.NavigableResultSet;
import io.lightraft.jdbc.base.SelfWrapper;
import io.lightraft.jdbc.base.Unsupported;
import io.lightraft.jdbc.hrana.Column;
import io.lightraft.jdbc.metadata.ColumnsMetaData;
import io.lightraft.jdbc.value.CommonType;
import io.lightraft.jdbc.value.Conversions;
import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.Decimals;
import io.lightraft.jdbc.value.DeclaredType;
import io.lightraft.jdbc.value.MemoryBlob;
import io.lightraft.jdbc.value.MemoryClob;
import io.lightraft.jdbc.value.PgObjects;
import io.lightraft.jdbc.value.PostgresValues;
import io.lightraft.jdbc.value.TimeResults;
import io.lightraft.jdbc.value.UndeclaredTimestamp;
import io.lightraft.jdbc.value.Values;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.sql.Array;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Date;
import java.sql.NClob;
import java.sql.ResultSetMetaData;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A result set. The rows of a large result arrive while the program reads them. */
final class LightraftResultSet extends NavigableResultSet implements SelfWrapper {

    private interface Getter {
        @Nullable
        Object of(LightraftResultSet row, int column) throws SQLException;
    }

    private static final Map<Class<?>, Getter> GETTERS = Map.of(
            String.class, LightraftResultSet::getString,
            Boolean.class, LightraftResultSet::getBoolean,
            Byte.class, LightraftResultSet::getByte,
            Short.class, LightraftResultSet::getShort,
            Integer.class, LightraftResultSet::getInt,
            Long.class, LightraftResultSet::getLong,
            Float.class, LightraftResultSet::getFloat,
            Double.class, LightraftResultSet::getDouble,
            byte[].class, LightraftResultSet::getBytes);

    private final @Nullable Statement statement;
    private final Rows rows;
    private final ColumnsMetaData.Origin origin;
    private final DateTimes moments;
    private final Runnable whenClosed;
    private @Nullable Map<String, Integer> labels;
    private final Map<Integer, @Nullable Object> samples = new HashMap<>();

    /** The types of the columns, each from its first use on. */
    private final @Nullable DeclaredType[] declaredTypes;

    private final @Nullable DeclaredType[] inferredTypes;
    private boolean wasNull;
    private boolean closed;

    /** Creates a result set that the driver has made itself. One with metadata has no statement. */
    LightraftResultSet(@Nullable Statement statement, Rows rows, DateTimes moments) {
        this(statement, rows, ColumnsMetaData.Origin.UNKNOWN, moments, 0, false, () -> {});
    }

    /**
     * Creates the result set of a query.
     *
     * @param origin finds the tables that the columns come from
     * @param maxRows the most rows to return, or 0 for all
     */
    LightraftResultSet(
            @Nullable Statement statement,
            Rows rows,
            ColumnsMetaData.Origin origin,
            DateTimes moments,
            long maxRows,
            boolean scrolls,
            Runnable whenClosed) {
        super(scrolls, maxRows);
        this.statement = statement;
        this.rows = rows;
        declaredTypes = new DeclaredType[rows.columns().size()];
        inferredTypes = new DeclaredType[declaredTypes.length];
        this.origin = origin;
        this.moments = moments;
        this.whenClosed = whenClosed;
    }

    @Override
    protected void checkOpen() throws SQLException {
        if (closed) {
            throw Errors.closed("The result set");
        }
    }

    @Override
    protected @Nullable Object @Nullable [] fetchRow() throws SQLException {
        return rows.next();
    }

    @Override
    protected boolean canFetchRow() throws SQLException {
        return rows.peek() != null;
    }

    @Override
    protected void endOfRows() throws SQLException {
        rows.close();
    }

    @Override
    public void close() throws SQLException {
        if (!closed) {
            closed = true;
            keptRows().clear();
            try {
                rows.close();
            } finally {
                whenClosed.run();
            }
        }
    }

    @Override
    public boolean isClosed() {
        return closed;
    }

    @Override
    public int findColumn(String label) throws SQLException {
        checkOpen();
        Map<String, Integer> known = labels;
        if (known == null) {
            known = new HashMap<>();
            List<Column> columns = rows.columns();
            for (int i = 0; i < columns.size(); i++) {
                known.putIfAbsent(columns.get(i).name().toLowerCase(Locale.ROOT), i + 1);
            }
            labels = known;
        }
        Integer column = known.get(label.toLowerCase(Locale.ROOT));
        if (column == null) {
            throw new SQLException("no such column: '" + label + "'", "42S22");
        }
        return column;
    }

    private @Nullable Object value(int column) throws SQLException {
        @Nullable Object[] current = row();
        if (column < 1 || column > current.length) {
            throw new SQLException(
                    "Column index " + column + " is out of range (1 to " + current.length + ").", "07009");
        }
        Object value = current[column - 1];
        wasNull = value == null;
        return value != null && origin.mode().isPostgresql() ? shown(value, column) : value;
    }

    /** A {@code real} is stored as a double, and a {@code char(n)} without its padding. A quotient has an error. */
    private Object shown(Object value, int column) throws SQLException {
        if (value instanceof Double real && computedType(column).equals(DeclaredType.COMPUTED_DECIMAL)) {
            return Decimals.withoutError(real);
        } else if (value instanceof Double real && real.doubleValue() == real.floatValue()) {
            return inferredType(column).equals(DeclaredType.SINGLE)
                    ? Double.valueOf(Float.toString(real.floatValue()))
                    : real;
        } else if (value instanceof String text && declaredType(column).name().equals("CHAR")) {
            int missing = declaredType(column).precision() - text.codePointCount(0, text.length());
            return missing > 0 && inferredType(column).name().equals(DeclaredType.PADDED)
                    ? text + " ".repeat(missing)
                    : text;
        }
        return value;
    }

    @Override
    public boolean wasNull() {
        return wasNull;
    }

    @Override
    public @Nullable String getString(int column) throws SQLException {
        Object value = value(column);
        if (value == null) {
            return null;
        } else if (origin.mode().isPostgresql()) {
            return postgresText(value, column);
        }
        return value instanceof Double && declaredType(column).isDecimal()
                ? Values.shortestText(value)
                : Values.text(value);
    }

    private String postgresText(Object value, int column) throws SQLException {
        if (value instanceof String text) {
            if (text.startsWith("[")) {
                return inferredType(column).isArray() ? String.valueOf(getArray(column)) : text;
            }
            return TimeResults.mayBeTime(text) ? times(column).text(text) : text;
        }
        return PostgresValues.text(value, declaredOrComputedType(column));
    }

    /** Whether a value is converted by way of {@link #postgresText}. Most integers needn't be. */
    private boolean isReadAsText(Object value, int column) throws SQLException {
        return origin.mode().isPostgresql()
                && (!(value instanceof Long)
                        || (PostgresValues.mayBeBoolean(value)
                                && declaredOrComputedType(column).isBoolean()));
    }

    private long integer(int column, long min, long max) throws SQLException {
        Object value = value(column);
        return value != null && isReadAsText(value, column)
                ? PostgresValues.integer(postgresText(value, column), min, max)
                : Values.integer(value, min, max);
    }

    @Override
    public @Nullable Array getArray(int column) throws SQLException {
        if (!origin.mode().isPostgresql()) {
            return super.getArray(column);
        }
        Object value = value(column);
        return value == null
                ? null
                : SqlArray.parse(
                        value,
                        origin.computedType(column, rows.columns().size()).element(),
                        moments);
    }

    @Override
    public @Nullable String getNString(int column) throws SQLException {
        return getString(column);
    }

    @Override
    public boolean getBoolean(int column) throws SQLException {
        Object value = value(column);
        return value != null && origin.mode().isPostgresql()
                ? PostgresValues.truth(postgresText(value, column))
                : Values.truth(value);
    }

    @Override
    public byte getByte(int column) throws SQLException {
        return (byte) integer(column, Byte.MIN_VALUE, Byte.MAX_VALUE);
    }

    @Override
    public short getShort(int column) throws SQLException {
        return (short) integer(column, Short.MIN_VALUE, Short.MAX_VALUE);
    }

    @Override
    public int getInt(int column) throws SQLException {
        return (int) integer(column, Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    @Override
    public long getLong(int column) throws SQLException {
        return integer(column, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    @Override
    public float getFloat(int column) throws SQLException {
        Object value = value(column);
        return value != null && origin.mode().isPostgresql()
                ? PostgresValues.single(postgresText(value, column))
                : (float) Values.real(value);
    }

    @Override
    public double getDouble(int column) throws SQLException {
        Object value = value(column);
        if (value instanceof Double real && !computedType(column).hasScale()) {
            return real;
        }
        return value != null && isReadAsText(value, column)
                ? PostgresValues.real(postgresText(value, column))
                : Values.real(value);
    }

    @Override
    public @Nullable BigDecimal getBigDecimal(int column) throws SQLException {
        Object value = value(column);
        if (value != null && origin.mode().isPostgresql()) {
            return PostgresValues.decimal(postgresText(value, column));
        }
        return value == null ? null : inferredType(column).decimal(value);
    }

    /** Gives types to computed columns, for which SQLite reports none. Call it before any value is read. */
    void declare(Map<Integer, DeclaredType> byColumn) {
        Arrays.setAll(declaredTypes, index -> byColumn.get(index + 1));
    }

    private DeclaredType inferredType(int column) throws SQLException {
        DeclaredType type = inferredTypes[column - 1];
        if (type == null) {
            type = origin.typeOf(column, inferredTypes.length, declaredType(column));
            inferredTypes[column - 1] = type;
        }
        return type;
    }

    private TimeResults times(int column) throws SQLException {
        return new TimeResults(moments, inferredType(column));
    }

    /** Returns a nameless type for a column that has a declared one. */
    private DeclaredType computedType(int column) throws SQLException {
        return declaredType(column).name().isEmpty()
                ? origin.computedType(column, rows.columns().size())
                : DeclaredType.of(null);
    }

    private DeclaredType declaredOrComputedType(int column) throws SQLException {
        DeclaredType declared = declaredType(column);
        return declared.name().isEmpty() ? computedType(column) : declared;
    }

    /** Lets {@link #findColumn} find the first column by another label too. */
    void alsoLabel(String label) throws SQLException {
        findColumn(rows.columns().get(0).name());
        Objects.requireNonNull(labels).putIfAbsent(label, 1);
    }

    private DeclaredType declaredType(int column) {
        DeclaredType type = declaredTypes[column - 1];
        if (type == null) {
            type = DeclaredType.of(rows.columns().get(column - 1).declaredType());
            declaredTypes[column - 1] = type;
        }
        return type;
    }

    @Deprecated
    @Override
    public @Nullable BigDecimal getBigDecimal(int column, int scale) throws SQLException {
        BigDecimal value = getBigDecimal(column);
        return value == null ? null : value.setScale(scale, RoundingMode.HALF_UP);
    }

    @Override
    public byte @Nullable [] getBytes(int column) throws SQLException {
        Object value = value(column);
        return value == null ? null : bytes(value, column).clone();
    }

    private byte[] bytes(Object value, int column) throws SQLException {
        boolean isShown = origin.mode().isPostgresql() && !(value instanceof byte[]);
        return Values.bytes(isShown ? postgresText(value, column) : value);
    }

    @Override
    public @Nullable Date getDate(int column) throws SQLException {
        Object value = value(column);
        return value == null ? null : times(column).date(value, null);
    }

    @Override
    public @Nullable Date getDate(int column, @Nullable Calendar calendar) throws SQLException {
        Object value = value(column);
        return value == null ? null : times(column).date(value, calendar);
    }

    @Override
    public @Nullable Time getTime(int column) throws SQLException {
        Object value = value(column);
        return value == null ? null : times(column).time(value, null);
    }

    @Override
    public @Nullable Time getTime(int column, @Nullable Calendar calendar) throws SQLException {
        Object value = value(column);
        return value == null ? null : times(column).time(value, calendar);
    }

    @Override
    public @Nullable Timestamp getTimestamp(int column) throws SQLException {
        Object value = value(column);
        return value == null ? null : times(column).timestamp(value, null);
    }

    @Override
    public @Nullable Timestamp getTimestamp(int column, @Nullable Calendar calendar) throws SQLException {
        Object value = value(column);
        return value == null ? null : times(column).timestamp(value, calendar);
    }

    @Override
    public @Nullable InputStream getBinaryStream(int column) throws SQLException {
        Object value = value(column);
        return value == null ? null : new ByteArrayInputStream(bytes(value, column));
    }

    /** Returns the value as UTF-8, which has the same bytes as ASCII for ASCII text. */
    @Override
    public @Nullable InputStream getAsciiStream(int column) throws SQLException {
        return getBinaryStream(column);
    }

    @Deprecated
    @Override
    public @Nullable InputStream getUnicodeStream(int column) throws SQLException {
        return getBinaryStream(column);
    }

    @Override
    public @Nullable Reader getCharacterStream(int column) throws SQLException {
        String text = getString(column);
        return text == null ? null : new StringReader(text);
    }

    @Override
    public @Nullable Reader getNCharacterStream(int column) throws SQLException {
        return getCharacterStream(column);
    }

    @Override
    public @Nullable Blob getBlob(int column) throws SQLException {
        Object value = value(column);
        return value == null ? null : new MemoryBlob(Values.bytes(value));
    }

    @Override
    public @Nullable Clob getClob(int column) throws SQLException {
        return getNClob(column);
    }

    @Override
    public @Nullable NClob getNClob(int column) throws SQLException {
        String text = value(column) instanceof byte[] bytes ? Values.text(bytes) : getString(column);
        return text == null ? null : new MemoryClob(text);
    }

    @Override
    public @Nullable URL getURL(int column) throws SQLException {
        String text = getString(column);
        try {
            return text == null ? null : URI.create(text).toURL();
        } catch (IllegalArgumentException | MalformedURLException e) {
            throw new SQLDataException("'" + text + "' is not a valid URL.", "22018", e);
        }
    }

    /** Returns the value according to the column's declared type: a Date for DATE, a Boolean for BOOLEAN, and so on. */
    @Override
    public @Nullable Object getObject(int column) throws SQLException {
        Object value = value(column);
        if (value == null) {
            return null;
        }
        DeclaredType type = inferredType(column);
        if (origin.mode().isPostgresql() && PgObjects.mayStandFor(type)) {
            DeclaredType exact = origin.computedType(column, rows.columns().size());
            if (PgObjects.isJson(exact)) {
                return PgObjects.of(exact, Objects.requireNonNull(getString(column)));
            }
        }
        Object result = type.isArray() ? getArray(column) : Conversions.byType(type, value, moments);
        if (result instanceof Timestamp instant
                && origin.mode().isPostgresql()
                && !type.timeKind().isDeclared()
                && !moments.inSession(ZoneId.systemDefault()).hasOneZone()) {
            return new UndeclaredTimestamp(instant);
        }
        return result;
    }

    @Override
    public @Nullable Object getObject(int column, @Nullable Map<String, Class<?>> types) throws SQLException {
        if (types != null && !types.isEmpty()) {
            throw Unsupported.because("User-defined types are not supported. Pass an empty type map.");
        }
        return getObject(column);
    }

    @Override
    public <T> @Nullable T getObject(int column, @Nullable Class<T> type) throws SQLException {
        if (type != null
                && origin.mode().isPostgresql()
                && (type == Array.class || Object[].class.isAssignableFrom(type))) {
            return type.cast(type == Array.class ? getArray(column) : elements(column, type.getComponentType()));
        } else if (type != null && PgObjects.TYPE.equals(Optional.of(type))) {
            String text = getString(column);
            return text == null
                    ? null
                    : type.cast(PgObjects.of(
                            origin.computedType(column, rows.columns().size()), text));
        } else if (type == null || !Conversions.isKnown(type)) {
            throw new SQLException(
                    "Cannot convert the column value to " + (type == null ? "null" : type.getName())
                            + ". Read it as a String and convert it yourself.",
                    "22018");
        } else if (type == BigDecimal.class) {
            return type.cast(getBigDecimal(column));
        }
        Getter getter = origin.mode().isPostgresql() ? GETTERS.get(type) : null;
        if (getter != null) {
            return value(column) == null ? null : type.cast(getter.of(this, column));
        }
        Object value = value(column);
        if (value == null || type == Object.class) {
            return type.cast(getObject(column));
        }
        return type.cast(Conversions.to(type, value, times(column)));
    }

    private @Nullable Object elements(int column, Class<?> wanted) throws SQLException {
        Object value = value(column);
        return value == null
                ? null
                : SqlArray.parse(value, DeclaredType.of(null), moments).toArray(wanted);
    }

    @Override
    public ResultSetMetaData getMetaData() throws SQLException {
        checkOpen();
        return new ColumnsMetaData(rows.columns(), origin, this::sample, moments);
    }

    private @Nullable Object sample(int column) {
        if (!samples.containsKey(column)) {
            Object sample = sampleInMemory(column);
            if (sample == null && declaredType(column).name().isEmpty()) {
                rows.readAhead();
                sample = sampleInMemory(column);
            }
            samples.put(column, sample);
        }
        return samples.get(column);
    }

    private @Nullable Object sampleInMemory(int column) {
        List<@Nullable Object[]> known = new ArrayList<>(keptRows());
        known.addAll(rows.buffered());
        boolean typed = !declaredType(column).name().isEmpty();
        return CommonType.sample(known, column - 1, typed || rows.areComplete());
    }

    @Override
    public @Nullable Statement getStatement() throws SQLException {
        checkOpen();
        return statement;
    }

    @Override
    public int getHoldability() {
        return CLOSE_CURSORS_AT_COMMIT;
    }

    @Override
    public int getFetchSize() throws SQLException {
        return statement == null ? 0 : statement.getFetchSize();
    }

    /** Ignores the hint, since the rows are already on their way. */
    @Override
    public void setFetchSize(int count) throws SQLException {
        if (count < 0) {
            throw new SQLException("The fetch size cannot be negative.", "22023");
        }
    }

    @Override
    public @Nullable SQLWarning getWarnings() {
        return null;
    }

    @Override
    public void clearWarnings() {}
}
