package io.lightraft.jdbc.hibernate;

import java.nio.charset.StandardCharsets;
import java.sql.Blob;
import java.sql.CallableStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.hibernate.boot.model.TypeContributions;
import org.hibernate.dialect.Dialect;
import org.hibernate.tool.schema.extract.spi.ColumnTypeInformation;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.descriptor.ValueExtractor;
import org.hibernate.type.descriptor.WrapperOptions;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.descriptor.jdbc.BasicExtractor;
import org.hibernate.type.descriptor.jdbc.JdbcType;
import org.hibernate.type.descriptor.jdbc.JsonArrayJdbcType;
import org.hibernate.type.descriptor.jdbc.JsonArrayJdbcTypeConstructor;
import org.hibernate.type.spi.TypeConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * Reads an array attribute from its stored JSON. Hibernate's own type calls {@code getString}, which gives PostgreSQL's text
 * of an array with {@code compatibility=postgresql-15}. It needs Hibernate 7.
 */
final class JsonArrays extends JsonArrayJdbcType {

    private JsonArrays(JdbcType element) {
        super(element);
    }

    static void contribute(TypeContributions contributions) {
        contributions.contributeJdbcTypeConstructor(new JsonArrayJdbcTypeConstructor() {
            @Override
            public JdbcType resolveType(
                    TypeConfiguration types, Dialect dialect, JdbcType element, ColumnTypeInformation column) {
                return new JsonArrays(element);
            }
        });
    }

    @Override
    public int getDdlTypeCode() {
        return SqlTypes.LONG32VARCHAR;
    }

    @Override
    public <X> ValueExtractor<X> getExtractor(JavaType<X> type) {
        return new BasicExtractor<>(type, this) {
            @Override
            protected @Nullable X doExtract(ResultSet row, int column, WrapperOptions options) throws SQLException {
                return parse(row.getBlob(column), options);
            }

            @Override
            protected @Nullable X doExtract(CallableStatement call, int index, WrapperOptions options)
                    throws SQLException {
                return parse(call.getBlob(index), options);
            }

            @Override
            protected @Nullable X doExtract(CallableStatement call, String name, WrapperOptions options)
                    throws SQLException {
                return parse(call.getBlob(name), options);
            }

            private @Nullable X parse(@Nullable Blob json, WrapperOptions options) throws SQLException {
                return json == null
                        ? null
                        : fromString(
                                new String(json.getBytes(1, (int) json.length()), StandardCharsets.UTF_8),
                                type,
                                options);
            }
        };
    }
}
