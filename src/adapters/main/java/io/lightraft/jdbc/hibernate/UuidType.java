package io.lightraft.jdbc.hibernate;

import io.lightraft.jdbc.value.UuidForm;
import java.sql.CallableStatement;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.UUID;
import org.hibernate.dialect.Dialect;
import org.hibernate.engine.jdbc.Size;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.Type;
import org.hibernate.type.descriptor.ValueBinder;
import org.hibernate.type.descriptor.WrapperOptions;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.descriptor.jdbc.BasicBinder;
import org.hibernate.type.descriptor.jdbc.JdbcLiteralFormatter;
import org.hibernate.type.descriptor.jdbc.UUIDJdbcType;
import org.hibernate.type.descriptor.sql.DdlType;
import org.hibernate.type.descriptor.sql.internal.DdlTypeImpl;
import org.hibernate.type.descriptor.sql.spi.DdlTypeRegistry;

/**
 * The UUIDs of one persistence unit. All are written in one form, so that any two columns can be joined. Either form is
 * read.
 */
final class UuidType extends UUIDJdbcType {

    /** Hibernate asks for its types before it knows the columns, so {@link UuidFormFinder} decides later. */
    private volatile UuidForm form = UuidForm.TEXT;

    void use(UuidForm found) {
        form = found;
    }

    /** Returns the type of new columns, which follows the form. */
    DdlType columnType(Dialect dialect) {
        return new DdlTypeImpl(SqlTypes.UUID, "uuid", dialect) {
            @Override
            public String getTypeName(Size size, Type type, DdlTypeRegistry registry) {
                return form == UuidForm.TEXT ? "uuid" : "blob";
            }
        };
    }

    /** Returns the SQL for a new UUID. */
    String random() {
        return fromText("uuid4()");
    }

    /** Returns SQL that converts a text to the stored form. */
    String fromText(String sql) {
        return form == UuidForm.TEXT ? "lower(" + sql + ")" : "unhex(" + sql + ",'-')";
    }

    /** Returns a pattern that converts {@code ?1} from the stored form to text. */
    String toTextPattern() {
        if (form == UuidForm.TEXT) {
            return "?1";
        }
        return "nullif(lower(substr(hex(?1),1,8)||'-'||substr(hex(?1),9,4)||'-'||substr(hex(?1),13,4)||'-'"
                + "||substr(hex(?1),17,4)||'-'||substr(hex(?1),21)),'----')";
    }

    @Override
    public <T> JdbcLiteralFormatter<T> getJdbcLiteralFormatter(JavaType<T> type) {
        return (sql, value, dialect, options) -> sql.appendSql(form.literal(type.unwrap(value, UUID.class, options)));
    }

    @Override
    public <X> ValueBinder<X> getBinder(JavaType<X> type) {
        return new BasicBinder<>(type, this) {
            @Override
            protected void doBind(PreparedStatement statement, X value, int index, WrapperOptions options)
                    throws SQLException {
                statement.setObject(index, form.write(type.unwrap(value, UUID.class, options)));
            }

            @Override
            protected void doBind(CallableStatement statement, X value, String name, WrapperOptions options)
                    throws SQLException {
                statement.setObject(name, form.write(type.unwrap(value, UUID.class, options)));
            }
        };
    }
}
