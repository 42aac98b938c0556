package io.lightraft.jdbc.value;

import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts the {@code PGobject} in which PostgreSQL's driver passes JSON, for applications that still have that driver. */
public final class PgObjects {

    /** Empty if PostgreSQL's driver is not on the class path. */
    public static final Optional<Class<?>> TYPE = find();

    private PgObjects() {}

    private static Optional<Class<?>> find() {
        try {
            return Optional.of(Class.forName("org.postgresql.util.PGobject"));
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        }
    }

    /** Whether it is worth asking for the exact type of such a column. One of JSON is declared as text. */
    public static boolean mayStandFor(DeclaredType type) {
        return TYPE.isPresent() && (isJson(type) || type.name().equals("TEXT"));
    }

    public static boolean isJson(DeclaredType type) {
        return type.equals(DeclaredType.JSON) || type.equals(DeclaredType.JSONB);
    }

    /** Returns the text of a parameter that is a plain {@code PGobject}, and any other as it is. */
    public static @Nullable Object unwrap(@Nullable Object value) {
        return value != null && value.getClass() == TYPE.orElse(null) ? value.toString() : value;
    }

    /** Call it only if {@link #TYPE} is present. */
    public static Object of(DeclaredType declared, String value) throws SQLException {
        Class<?> type = TYPE.orElseThrow();
        try {
            Object object = type.getConstructor().newInstance();
            type.getMethod("setType", String.class).invoke(object, declared.nameOr(value));
            type.getMethod("setValue", String.class).invoke(object, value);
            return object;
        } catch (ReflectiveOperationException e) {
            throw new SQLException("Cannot create a PGobject. Read the column as a String.", "22018", e);
        }
    }
}
