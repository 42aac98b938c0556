package io.lightraft.jdbc.base;

import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;

/** Exceptions for features that SQLite doesn't have. */
public final class Unsupported {

    private Unsupported() {}

    /**
     * Returns the exception for an unsupported feature. Its SQLState is HYC00, because the usual 0A000 makes pools
     * discard the connection.
     */
    public static SQLException because(String why) {
        return new SQLFeatureNotSupportedException(why, "HYC00");
    }
}
