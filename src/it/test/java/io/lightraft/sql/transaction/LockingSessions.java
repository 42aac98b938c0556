package io.lightraft.sql.transaction;

import java.sql.SQLException;
import java.util.Set;

/** Numbered READ COMMITTED sessions on one database. Each call returns when all are idle or wait for each other. */
interface LockingSessions extends AutoCloseable {

    String WAITS = "waits";

    void send(int session, String sql) throws SQLException;

    /** Returns {@link #WAITS}, or the last statement's rows, count or SQLState. */
    String answer(int session);

    /** Returns the sessions that a session waits for. */
    Set<Integer> blockers(int session) throws SQLException;

    /** Rolls back a session's transaction, even while it waits. */
    void abort(int session) throws SQLException;

    @Override
    void close() throws SQLException;
}
