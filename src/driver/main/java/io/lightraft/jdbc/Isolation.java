package io.lightraft.jdbc;

import io.lightraft.jdbc.url.ConnectionUrl;
import java.sql.Connection;

/** The isolation levels that a cluster has. */
enum Isolation {
    READ_COMMITTED,
    SERIALIZABLE;

    static Isolation of(ConnectionUrl url) {
        return url.isReadCommitted() ? READ_COMMITTED : SERIALIZABLE;
    }

    /** Returns the weakest that keeps the promise of a level of {@link Connection}. */
    static Isolation of(int level) {
        return level > Connection.TRANSACTION_READ_COMMITTED ? SERIALIZABLE : READ_COMMITTED;
    }

    int level() {
        return this == READ_COMMITTED ? Connection.TRANSACTION_READ_COMMITTED : Connection.TRANSACTION_SERIALIZABLE;
    }

    /** Returns the statement that applies it to a session's auto-commit writes, and to a BEGIN without a mode. */
    String sessionSql() {
        return "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL " + name().replace('_', ' ');
    }
}
