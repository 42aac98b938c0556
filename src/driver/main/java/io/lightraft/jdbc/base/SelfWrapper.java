package io.lightraft.jdbc.base;

import java.sql.SQLException;
import java.sql.Wrapper;

/** Implements {@link Wrapper} for objects that wrap nothing. */
public interface SelfWrapper extends Wrapper {

    @Override
    default <T> T unwrap(Class<T> type) throws SQLException {
        if (type.isInstance(this)) {
            return type.cast(this);
        }
        throw new SQLException("Cannot unwrap " + getClass().getName() + " to " + type.getName() + ".");
    }

    @Override
    default boolean isWrapperFor(Class<?> type) {
        return type.isInstance(this);
    }
}
