package io.lightraft.jdbc.base;

import io.lightraft.jdbc.value.MemoryBlob;
import io.lightraft.jdbc.value.MemoryClob;
import java.sql.Array;
import java.sql.Blob;
import java.sql.CallableStatement;
import java.sql.Clob;
import java.sql.Connection;
import java.sql.NClob;
import java.sql.SQLClientInfoException;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.SQLXML;
import java.sql.Struct;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** The methods of {@code Connection} that are the same for all connections. */
public abstract class PlainConnection implements Connection, SelfWrapper {

    private static SQLException noProcedures() {
        return Unsupported.because("Stored procedures are not supported. Use prepareStatement().");
    }

    @Override
    public CallableStatement prepareCall(String sql) throws SQLException {
        throw noProcedures();
    }

    @Override
    public CallableStatement prepareCall(String sql, int type, int concurrency) throws SQLException {
        throw noProcedures();
    }

    @Override
    public CallableStatement prepareCall(String sql, int type, int concurrency, int holdability) throws SQLException {
        throw noProcedures();
    }

    @Override
    public @Nullable SQLWarning getWarnings() {
        return null;
    }

    @Override
    public void clearWarnings() {}

    @Override
    public @Nullable String getCatalog() {
        return null;
    }

    @Override
    public @Nullable String getSchema() {
        return null;
    }

    @Override
    public Map<String, Class<?>> getTypeMap() {
        return new HashMap<>();
    }

    @Override
    public void setTypeMap(@Nullable Map<String, Class<?>> types) throws SQLException {
        if (types != null && !types.isEmpty()) {
            throw Unsupported.because("User-defined types are not supported. Pass an empty type map.");
        }
    }

    @Override
    public Blob createBlob() {
        return new MemoryBlob(new byte[0]);
    }

    @Override
    public Clob createClob() {
        return new MemoryClob("");
    }

    @Override
    public NClob createNClob() {
        return new MemoryClob("");
    }

    @Override
    public SQLXML createSQLXML() throws SQLException {
        throw Unsupported.because("SQLXML is not supported. Use a String.");
    }

    @Override
    public Array createArrayOf(String type, Object[] elements) throws SQLException {
        throw Unsupported.because("SQL arrays are not supported. Pass a JSON array and use json_each() in the query.");
    }

    @Override
    public Struct createStruct(String type, Object[] attributes) throws SQLException {
        throw Unsupported.because("User-defined types are not supported.");
    }

    @Override
    public void setClientInfo(Properties properties) throws SQLClientInfoException {
        for (String name : properties.stringPropertyNames()) {
            setClientInfo(name, null);
        }
    }

    @Override
    public @Nullable String getClientInfo(String name) {
        return null;
    }

    @Override
    public Properties getClientInfo() {
        return new Properties();
    }
}
