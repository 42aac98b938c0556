package io.lightraft.jdbc.base;

import java.sql.SQLException;

/** Implements {@link java.sql.Wrapper} for objects that wrap nothing. */
public final class Wrappers {

    private Wrappers() {}

    public static <T> T unwrap(Object object, Class<T> type) throws SQLException {
        if (type.isInstance(object)) {
            return type.cast(object);
        }
        throw new SQLException("Cannot unwrap " + object.getClass().getName() + " to " + type.getName() + ".");
    }
}
