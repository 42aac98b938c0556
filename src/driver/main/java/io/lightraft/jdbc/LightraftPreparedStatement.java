package io.lightraft.jdbc;

import io.lightraft.jdbc.base.Unsupported;
import io.lightraft.jdbc.hrana.Column;
import io.lightraft.jdbc.metadata.ColumnsMetaData;
import io.lightraft.jdbc.metadata.ParametersMetaData;
import io.lightraft.jdbc.postgres.Compatibility;
import io.lightraft.jdbc.postgres.Untranslated;
import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.value.DecimalScales;
import io.lightraft.jdbc.value.DeclaredType;
import io.lightraft.jdbc.value.Parameters;
import io.lightraft.jdbc.value.PgObjects;
import io.lightraft.jdbc.value.TargetTypes;
import io.lightraft.jdbc.value.TimeByColumn;
import io.lightraft.jdbc.value.Values;
import java.io.InputStream;
import java.io.Reader;
import java.math.BigDecimal;
import java.net.URL;
import java.sql.Array;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Date;
import java.sql.JDBCType;
import java.sql.NClob;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.Ref;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.RowId;
import java.sql.SQLException;
import java.sql.SQLType;
import java.sql.SQLXML;
import java.sql.Time;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** A prepared statement. Its SQL and parameters are sent together each time; the node caches what it has prepared. */
final class LightraftPreparedStatement extends LightraftStatement
        implements PreparedStatement, DecimalScales, TimeByColumn.Target {

    private final ParsedSql sql;
    private final Attribution attribution;
    private final GeneratedKeys keys;
    private final ParametersMetaData parameters;

    /** Null for a parameter that is not set. */
    private final @Nullable Argument[] arguments;

    /** The types that the next result gives to its computed columns. */
    private final Map<Integer, DeclaredType> resultTypes = new HashMap<>();

    LightraftPreparedStatement(LightraftConnection connection, String sql, GeneratedKeys keys, boolean scrolls)
            throws SQLException {
        super(connection, scrolls);
        this.sql = connection.parse(connection.withoutEscapes(sql));
        attribution = Attribution.of(sql);
        this.keys = keys;
        this.parameters = new ParametersMetaData(
                this.sql.parameterCount(connection.compatibility.isPresent() ? Dialect.POSTGRESQL : Dialect.SQLITE));
        this.arguments = new Argument[parameters.getParameterCount()];
    }

    private BoundStatement bound() throws SQLException {
        checkOpen();
        List<Argument> given = new ArrayList<>(arguments.length);
        for (Argument argument : arguments) {
            if (argument == null) {
                SQLException missing = new SQLException(
                        "Parameter " + (given.size() + 1) + " is not set.", SqlStates.WRONG_PARAMETERS);
                // PostgreSQL's driver takes ?? for the operator ? of JSON.
                throw connection.compatibility.isPresent() && sql.text().contains("??")
                        ? Untranslated.explain(missing, sql.text(), Optional.empty())
                        : missing;
            }
            given.add(argument);
        }
        if (connection.transactions.isEmpty()) {
            return connection.forms.bind(sql, given, this::querySchema).attributed(attribution);
        } else if (given.isEmpty() || sql.statements().size() > 1 || Compatibility.callsSequences(sql)) {
            return new BoundStatement(sql, List.of()).attributed(attribution).toBeBoundTo(given);
        }
        PostgresTransactions transactions = connection.transactions.get();
        try {
            transactions.beforeStatement();
            return connection.forms.bind(sql, given, this::querySchema).attributed(attribution);
        } catch (SQLException e) { // PostgreSQL's server would have refused the statement or its values
            if (!isProbe(sql)) {
                transactions.failed(e);
            }
            throw e;
        }
    }

    @Override
    ColumnsMetaData.Origin origin(String sent, BoundStatement statement) {
        List<@Nullable Object> values = new ArrayList<>(arguments.length);
        for (Argument argument : arguments) {
            values.add(argument == null ? null : argument.given());
        }
        return connection.origins.of(sent, sql.text(), values);
    }

    private List<@Nullable Object[]> querySchema(String query, Object... values) throws SQLException {
        return connection.queries(connection.session().call(getQueryTimeout())).run(query, values);
    }

    @Override
    public OptionalInt declaredScale(String query) throws SQLException {
        return connection.forms.declaredScale(query, this::querySchema);
    }

    @Override
    public void setByColumn(int parameter, TimeByColumn.Setter declared, TimeByColumn.Setter earlier)
            throws SQLException {
        declared.set();
        Argument first = Objects.requireNonNull(arguments[parameter - 1]);
        earlier.set();
        arguments[parameter - 1] =
                Objects.requireNonNull(arguments[parameter - 1]).orIfDeclared(first);
    }

    @Override
    public void setResultScale(int column, int scale) {
        resultTypes.put(column, DeclaredType.ofScale(scale));
    }

    @Override
    public boolean execute() throws SQLException {
        return run(bound(), keys);
    }

    @Override
    public ResultSet executeQuery() throws SQLException {
        ResultSet rows = query(bound());
        if (!resultTypes.isEmpty()) {
            rows.unwrap(LightraftResultSet.class).declare(Map.copyOf(resultTypes));
            resultTypes.clear();
        }
        return rows;
    }

    @Override
    public long executeLargeUpdate() throws SQLException {
        return update(bound(), keys);
    }

    @Override
    public int executeUpdate() throws SQLException {
        return count(executeLargeUpdate());
    }

    @Override
    public void addBatch() throws SQLException {
        batch.add(bound());
    }

    @Override
    public long[] executeLargeBatch() throws SQLException {
        return runBatch(keys);
    }

    @Override
    public void clearParameters() throws SQLException {
        checkOpen();
        Arrays.fill(arguments, null);
    }

    @Override
    public ParameterMetaData getParameterMetaData() throws SQLException {
        checkOpen();
        return parameters;
    }

    /**
     * Describes the result's columns, or returns null if the statement has no result. Asks a node, unless a result
     * set is open.
     */
    @Override
    public @Nullable ResultSetMetaData getMetaData() throws SQLException {
        ResultSet result = getResultSet();
        if (result != null && !result.isClosed()) {
            return result.getMetaData();
        }
        List<Column> columns = connection.session().describe(sql.text());
        return columns.isEmpty()
                ? null
                : new ColumnsMetaData(
                        columns,
                        connection.origins.of(sql.text(), sql.text(), List.of()),
                        column -> null,
                        connection.dateTimes());
    }

    private void set(int parameter, @Nullable Object value) throws SQLException {
        set(parameter, value, null);
    }

    private void set(int parameter, @Nullable Object value, @Nullable Calendar calendar) throws SQLException {
        checkOpen();
        parameters.checkIndex(parameter);
        Object given = value != null && connection.compatibility.isPresent() && SqlArray.isArray(value)
                ? SqlArray.copyOf(value, DeclaredType.of(null), connection.dateTimes())
                        .json()
                : PgObjects.unwrap(value);
        arguments[parameter - 1] = Argument.of(given, connection.dateTimes(), calendar);
    }

    @Override
    public void setNull(int parameter, int type) throws SQLException {
        set(parameter, null);
    }

    @Override
    public void setNull(int parameter, int type, String typeName) throws SQLException {
        set(parameter, null);
    }

    @Override
    public void setObject(int parameter, @Nullable Object value) throws SQLException {
        set(parameter, value);
    }

    @Override
    public void setObject(int parameter, @Nullable Object value, int type) throws SQLException {
        Object given = connection.compatibility.isPresent() ? TargetTypes.convertDate(value, type) : value;
        set(parameter, TargetTypes.convert(given, type));
    }

    /** Sets a parameter and ignores the scale: the number is sent with all its digits. */
    @Override
    public void setObject(int parameter, @Nullable Object value, int type, int scale) throws SQLException {
        setObject(parameter, value, type);
    }

    @Override
    public void setObject(int parameter, @Nullable Object value, SQLType type) throws SQLException {
        if (!(type instanceof JDBCType standard)) {
            throw Unsupported.because("The SQL type " + type + " is not supported. Use a java.sql.JDBCType.");
        }
        setObject(parameter, value, standard.getVendorTypeNumber());
    }

    @Override
    public void setObject(int parameter, @Nullable Object value, SQLType type, int scale) throws SQLException {
        setObject(parameter, value, type);
    }

    @Override
    public void setArray(int parameter, @Nullable Array value) throws SQLException {
        if (connection.compatibility.isEmpty()) {
            throw Unsupported.because("Parameters of type Array are not supported by SQLite.");
        }
        set(parameter, value);
    }

    @Override
    public void setAsciiStream(int parameter, @Nullable InputStream value, int length) throws SQLException {
        set(parameter, value == null ? null : Values.text(Parameters.bytes(value, length)));
    }

    @Override
    public void setAsciiStream(int parameter, @Nullable InputStream value, long length) throws SQLException {
        set(parameter, value == null ? null : Values.text(Parameters.bytes(value, length)));
    }

    @Override
    public void setAsciiStream(int parameter, @Nullable InputStream value) throws SQLException {
        setAsciiStream(parameter, value, Long.MAX_VALUE);
    }

    @Override
    public void setBigDecimal(int parameter, @Nullable BigDecimal value) throws SQLException {
        set(parameter, value);
    }

    @Override
    public void setBinaryStream(int parameter, @Nullable InputStream value, int length) throws SQLException {
        set(parameter, value == null ? null : Parameters.bytes(value, length));
    }

    @Override
    public void setBinaryStream(int parameter, @Nullable InputStream value, long length) throws SQLException {
        set(parameter, value == null ? null : Parameters.bytes(value, length));
    }

    @Override
    public void setBinaryStream(int parameter, @Nullable InputStream value) throws SQLException {
        set(parameter, value);
    }

    @Override
    public void setBlob(int parameter, @Nullable InputStream value, long length) throws SQLException {
        set(parameter, value == null ? null : Parameters.bytes(value, length));
    }

    @Override
    public void setBlob(int parameter, @Nullable InputStream value) throws SQLException {
        set(parameter, value);
    }

    @Override
    public void setBlob(int parameter, @Nullable Blob value) throws SQLException {
        set(parameter, value);
    }

    @Override
    public void setBoolean(int parameter, boolean value) throws SQLException {
        set(parameter, value);
    }

    @Override
    public void setByte(int parameter, byte value) throws SQLException {
        set(parameter, value);
    }

    @Override
    public void setBytes(int parameter, byte @Nullable [] value) throws SQLException {
        set(parameter, value);
    }

    @Override
    public void setCharacterStream(int parameter, @Nullable Reader value, int length) throws SQLException {
        set(parameter, value == null ? null : Parameters.text(value, length));
    }

    @Override
    public void setCharacterStream(int parameter, @Nullable Reader value, long length) throws SQLException {
        set(parameter, value == null ? null : Parameters.text(value, length));
    }

    @Override
    public void setCharacterStream(int parameter, @Nullable Reader value) throws SQLException {
        set(parameter, value);
    }

    @Override
    public void setClob(int parameter, @Nullable Reader value, long length) throws SQLException {
        set(parameter, value == null ? null : Parameters.text(value, length));
    }

    @Override
    public void setClob(int parameter, @Nullable Reader value) throws SQLException {
        set(parameter, value);
    }

    @Override
    public void setClob(int parameter, @Nullable Clob value) throws SQLException {
        set(parameter, value);
    }

    @Override
    public void setDate(int parameter, @Nullable Date value, @Nullable Calendar calendar) throws SQLException {
        set(parameter, value, calendar);
    }

    @Override
    public void setDate(int parameter, @Nullable Date value) throws SQLException {
        set(parameter, value);
    }

    @Override
    public void setDouble(int parameter, double value) throws SQLException {
        set(parameter, value);
    }

    @Override
    public void setFloat(int parameter, float value) throws SQLException {
        set(parameter, value);
    }

    @Override
    public void setInt(int parameter, int value) throws SQLException {
        set(parameter, value);
    }

    @Override
    public void setLong(int parameter, long value) throws SQLException {
        set(parameter, value);
    }

    @Override
    public void setNCharacterStream(int parameter, @Nullable Reader value, long length) throws SQLException {
        set(parameter, value == null ? null : Parameters.text(value, length));
    }

    @Override
    public void setNCharacterStream(int parameter, @Nullable Reader value) throws SQLException {
        set(parameter, value);
    }

    @Override
    public void setNClob(int parameter, @Nullable Reader value, long length) throws SQLException {
        set(parameter, value == null ? null : Parameters.text(value, length));
    }

    @Override
    public void setNClob(int parameter, @Nullable Reader value) throws SQLException {
        set(parameter, value);
    }

    @Override
    public void setNClob(int parameter, @Nullable NClob value) throws SQLException {
        set(parameter, value);
    }

    @Override
    public void setNString(int parameter, @Nullable String value) throws SQLException {
        set(parameter, value);
    }

    @Override
    public void setRef(int parameter, @Nullable Ref value) throws SQLException {
        throw Unsupported.because("Parameters of type Ref are not supported by SQLite.");
    }

    @Override
    public void setRowId(int parameter, @Nullable RowId value) throws SQLException {
        throw Unsupported.because("Parameters of type RowId are not supported by SQLite.");
    }

    @Override
    public void setSQLXML(int parameter, @Nullable SQLXML value) throws SQLException {
        throw Unsupported.because("Parameters of type SQLXML are not supported by SQLite.");
    }

    @Override
    public void setShort(int parameter, short value) throws SQLException {
        set(parameter, value);
    }

    @Override
    public void setString(int parameter, @Nullable String value) throws SQLException {
        set(parameter, value);
    }

    @Override
    public void setTime(int parameter, @Nullable Time value, @Nullable Calendar calendar) throws SQLException {
        set(parameter, value, calendar);
    }

    @Override
    public void setTime(int parameter, @Nullable Time value) throws SQLException {
        set(parameter, value);
    }

    @Override
    public void setTimestamp(int parameter, @Nullable Timestamp value, @Nullable Calendar calendar)
            throws SQLException {
        set(parameter, value, calendar);
    }

    @Override
    public void setTimestamp(int parameter, @Nullable Timestamp value) throws SQLException {
        set(parameter, value);
    }

    @Override
    public void setURL(int parameter, @Nullable URL value) throws SQLException {
        set(parameter, value);
    }

    @Deprecated
    @Override
    public void setUnicodeStream(int parameter, @Nullable InputStream value, int length) throws SQLException {
        set(parameter, value == null ? null : Values.text(Parameters.bytes(value, length)));
    }
}
