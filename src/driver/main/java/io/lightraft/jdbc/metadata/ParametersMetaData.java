package io.lightraft.jdbc.metadata;

import io.lightraft.jdbc.base.SelfWrapper;
import java.sql.ParameterMetaData;
import java.sql.SQLException;
import java.sql.Types;

/**
 * Describes the parameters of a statement for JDBC, from its SQL alone. It never asks a node, because programs call it
 * for every null that they set. SQLite's parameters have no types, so all are reported as VARCHAR.
 */
public final class ParametersMetaData implements ParameterMetaData, SelfWrapper {

    private final int count;

    public ParametersMetaData(int count) {
        this.count = count;
    }

    /** Throws if the statement has no such parameter. */
    public void checkIndex(int parameter) throws SQLException {
        if (parameter < 1 || parameter > count) {
            throw new SQLException(
                    count == 0
                            ? "The statement has no parameters."
                            : "Parameter index " + parameter + " is out of range (1 to " + count + ").",
                    "07009");
        }
    }

    @Override
    public int getParameterCount() {
        return count;
    }

    @Override
    public int isNullable(int parameter) throws SQLException {
        checkIndex(parameter);
        return parameterNullable;
    }

    @Override
    public boolean isSigned(int parameter) throws SQLException {
        checkIndex(parameter);
        return true;
    }

    @Override
    public int getPrecision(int parameter) throws SQLException {
        checkIndex(parameter);
        return 0;
    }

    @Override
    public int getScale(int parameter) throws SQLException {
        checkIndex(parameter);
        return 0;
    }

    @Override
    public int getParameterType(int parameter) throws SQLException {
        checkIndex(parameter);
        return Types.VARCHAR;
    }

    @Override
    public String getParameterTypeName(int parameter) throws SQLException {
        checkIndex(parameter);
        return "VARCHAR";
    }

    @Override
    public String getParameterClassName(int parameter) throws SQLException {
        checkIndex(parameter);
        return "java.lang.String";
    }

    @Override
    public int getParameterMode(int parameter) throws SQLException {
        checkIndex(parameter);
        return parameterModeIn;
    }
}
