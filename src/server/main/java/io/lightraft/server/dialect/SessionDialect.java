package io.lightraft.server.dialect;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.schema.SqlDialect;
import java.util.Optional;

/**
 * The dialect of an operator's session. It is the database's, unless the user chooses one. An empty database has none: there
 * the session speaks SQLite's SQL, and keeps looking until it does more than read. Confined to the session.
 */
public final class SessionDialect {

    /** A node's copy of the database. Both methods may throw what a read throws. */
    public interface Database {

        /** Returns the dialect of the tables that the node has now, or empty if it has none. */
        Optional<SqlDialect> dialect();

        /** Waits until the node's copy is as fresh as the session's reads must be. */
        void catchUp();
    }

    private final Database database;
    private SqlDialect current = SqlDialect.SQLITE;
    private boolean isSettled;

    public SessionDialect(Database database) {
        this.database = database;
    }

    public SqlDialect current() {
        return current;
    }

    /** Whether only {@link #choose} can change it. */
    public boolean isSettled() {
        return isSettled;
    }

    public void choose(SqlDialect chosen) {
        current = chosen;
        isSettled = true;
    }

    /** Takes the dialect of the node's copy if it has one. It needs no quorum. */
    public void look() {
        try {
            follow();
        } catch (ReplicaException e) {
            // The next statement asks again, and reports the failure.
        }
    }

    /**
     * Makes sure that a statement runs in the right dialect, as a node may seem empty only because it lags.
     *
     * @param onlyReads false settles the dialect, or a dump of tables for PostgreSQL would change it halfway
     * @throws ReplicaException if the node can't tell
     */
    public void beforeStatement(boolean onlyReads) {
        look();
        if (!isSettled) {
            database.catchUp();
            follow();
        }
        isSettled |= !onlyReads;
    }

    private void follow() {
        if (!isSettled) {
            database.dialect().ifPresent(this::choose);
        }
    }
}
