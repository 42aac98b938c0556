package io.lightraft.jdbc.hibernate;

import java.sql.Array;
import java.sql.CallableStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.descriptor.ValueExtractor;
import org.hibernate.type.descriptor.WrapperOptions;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.descriptor.jdbc.BasicExtractor;
import org.hibernate.type.descriptor.jdbc.ObjectJdbcType;
import org.jspecify.annotations.Nullable;

/**
 * An array in the result of a native query, as the driver gives it. Hibernate would replace its own type for arrays by
 * the one in which attributes are stored, which is JSON or serialized.
 */
final class ResultArrayType extends ObjectJdbcType {

    ResultArrayType() {
        super(SqlTypes.JAVA_OBJECT);
    }

    @Override
    public <X> ValueExtractor<X> getExtractor(JavaType<X> type) {
        return new BasicExtractor<>(type, this) {
            @Override
            protected @Nullable X doExtract(ResultSet row, int column, WrapperOptions options) throws SQLException {
                return elementsOf(row.getArray(column), options);
            }

            @Override
            protected @Nullable X doExtract(CallableStatement call, int index, WrapperOptions options)
                    throws SQLException {
                return elementsOf(call.getArray(index), options);
            }

            @Override
            protected @Nullable X doExtract(CallableStatement call, String name, WrapperOptions options)
                    throws SQLException {
                return elementsOf(call.getArray(name), options);
            }

            private @Nullable X elementsOf(@Nullable Array array, WrapperOptions options) throws SQLException {
                return array == null ? null : type.wrap(array.getArray(), options);
            }
        };
    }
}
