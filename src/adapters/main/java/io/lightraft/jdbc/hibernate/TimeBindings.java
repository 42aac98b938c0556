package io.lightraft.jdbc.hibernate;

import io.lightraft.jdbc.value.TimeByColumn;
import io.lightraft.jdbc.value.TimeKind;
import java.sql.CallableStatement;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.hibernate.type.descriptor.ValueBinder;
import org.hibernate.type.descriptor.ValueExtractor;
import org.hibernate.type.descriptor.WrapperOptions;
import org.jspecify.annotations.Nullable;

/**
 * Binds and reads a time as Hibernate does on PostgreSQL if its column says what it holds. Earlier releases have handed the
 * value to the driver as it is, so their columns keep that.
 */
final class TimeBindings {

    private TimeBindings() {}

    record Binder<X>(ValueBinder<X> declared, ValueBinder<X> earlier) implements ValueBinder<X> {
        @Override
        public void bind(PreparedStatement statement, @Nullable X value, int index, WrapperOptions options)
                throws SQLException {
            statement
                    .unwrap(TimeByColumn.Target.class)
                    .setByColumn(
                            index,
                            () -> declared.bind(statement, value, index, options),
                            () -> earlier.bind(statement, value, index, options));
        }

        @Override
        public void bind(CallableStatement statement, @Nullable X value, String name, WrapperOptions options)
                throws SQLException {
            declared.bind(statement, value, name, options);
        }
    }

    record Extractor<X>(ValueExtractor<X> declared, ValueExtractor<X> earlier) implements ValueExtractor<X> {
        @Override
        public X extract(ResultSet row, int column, WrapperOptions options) throws SQLException {
            TimeKind kind = row.getObject(column, TimeKind.class);
            return (kind != null && kind.isDeclared() ? declared : earlier).extract(row, column, options);
        }

        @Override
        public X extract(CallableStatement statement, int index, WrapperOptions options) throws SQLException {
            return declared.extract(statement, index, options);
        }

        @Override
        public X extract(CallableStatement statement, String name, WrapperOptions options) throws SQLException {
            return declared.extract(statement, name, options);
        }
    }
}
