package io.lightraft.server.dialect;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.schema.SqlDialect;
import io.lightraft.sql.text.SqlText;
import java.util.Optional;
import java.util.regex.Pattern;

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

    /** How far a dump in SQLite's SQL has come, in a session that otherwise has PostgreSQL's. */
    private enum Dump {
        NONE,
        AFTER_PRAGMA,
        RUNNING
    }

    /** What follows {@code PRAGMA foreign_keys=OFF} in a dump, and in a script of {@code lightraft undo}. */
    private static final Pattern BEGIN_OF_DUMP = Pattern.compile("(?i)BEGIN\\s+(TRANSACTION|IMMEDIATE)\\s*");

    private final Database database;
    private Dump dump = Dump.NONE;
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
        dump = Dump.NONE;
    }

    /** Returns the dialect that the session has apart from a dump. */
    public SqlDialect chosen() {
        return dump == Dump.RUNNING ? SqlDialect.POSTGRESQL : current;
    }

    /** Changes to SQLite's SQL, and returns true, if the statement that runs next shows that a dump has begun. */
    public boolean beginsDump(String sql) {
        if (dump != Dump.AFTER_PRAGMA) {
            return false;
        } else if (!BEGIN_OF_DUMP.matcher(sql).matches()) {
            dump = Dump.NONE;
            return false;
        }
        dump = Dump.RUNNING;
        current = SqlDialect.SQLITE;
        return true;
    }

    /** Notes the first statement of a dump, and returns to PostgreSQL's SQL after its last. Call it outside transactions. */
    public void afterStatement(SqlText text) {
        if (current == SqlDialect.POSTGRESQL && text.kind() == SqlText.Kind.SETTING) {
            dump = text.setting() == Setting.FOREIGN_KEYS && !text.on() ? Dump.AFTER_PRAGMA : Dump.NONE;
        } else if (text.control().ends()) {
            endDump();
        }
    }

    /** Returns to PostgreSQL's SQL if a dump was running. */
    public void endDump() {
        if (dump == Dump.RUNNING) {
            choose(SqlDialect.POSTGRESQL);
        }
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
