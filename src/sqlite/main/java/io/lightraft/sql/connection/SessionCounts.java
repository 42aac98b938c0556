package io.lightraft.sql.connection;

import io.lightraft.sql.function.OverridingFunction;
import java.sql.SQLException;
import org.sqlite.SQLiteUpdateListener;
import org.sqlite.core.DB;

/**
 * Makes last_insert_rowid() and changes() on the writer's connection return the values of the command's session,
 * whatever the connection did before. The only way to set them in SQLite is to change rows, which takes as long as a
 * small write. So that waits until a statement could see them, and until then the values are only kept here.
 */
public final class SessionCounts {

    /**
     * Stands in for any larger count, because setting SQLite's count means changing that many rows. A trigger is
     * unlikely to change exactly this many.
     */
    private static final long MANY = 1_021;

    /** Where the session's rowid comes from once the current statement has succeeded. */
    private enum RowidSource {
        /** SQLite's own last_insert_rowid(). */
        SQLITE,
        /** The last insert that the update hook has reported. */
        UPDATE_HOOK,
        /** It stays as it is, because the statement inserts nothing. */
        UNCHANGED
    }

    private final WriteConnection writer;
    private final DB database;
    private long rowid;
    /** Whether SQLite's own values are still another session's. */
    private boolean hasStaleValues;

    private RowidSource rowidSource = RowidSource.SQLITE;

    /** The last rowid that the update hook has reported as inserted, since {@link #prepareForPlainWrite}. */
    private long insertedRowid;

    /** Whether a statement of this command has succeeded before SQLite had the session's values. */
    private boolean hasDeferred;

    private long rowsAffected;

    /** What changes() returns until a statement of this command sets it. */
    private long changesBefore;

    /** Whether SQLite's own count is the session's. If not, a count of 0 means that no statement has set it. */
    private boolean isCountExact;

    /** How many rows {@link #set} has inserted and deleted so far. */
    private long ownChanges;

    public SessionCounts(WriteConnection writer) throws SQLException {
        this.writer = writer;
        database = writer.connection().getDatabase();
        // An always empty table, used to set last_insert_rowid(). Temporary, as a read-only transaction may not write.
        writer.execute("CREATE TEMP TABLE _lightraft_rowid(id INTEGER PRIMARY KEY) STRICT");
        OverridingFunction.define(writer.connection(), "changes", 0, 0, arguments -> changes());
        writer.addUpdateListener((type, schema, table, written) -> {
            if (type == SQLiteUpdateListener.Type.INSERT) {
                insertedRowid = written;
            }
        });
    }

    /**
     * Starts a command with its session's values. Each write must be preceded by {@link #prepareForStatement} or
     * {@link #prepareForPlainWrite}.
     *
     * @param affected the row count to report for a statement that changes no rows
     */
    public void begin(long sessionRowid, long sessionChanges, long affected) {
        rowsAffected = affected;
        rowid = sessionRowid;
        changesBefore = sessionChanges;
        hasStaleValues = true;
        hasDeferred = false;
    }

    /** Continues as after a plain write that has left these values, whatever Lightraft's own writes have left. */
    public void continueAfterOwnWrites(Counts left) {
        begin(left.rowid(), left.changes(), left.rowsAffected());
        hasDeferred = true;
    }

    /** Prepares for a statement that may see the session's values. */
    public void prepareForStatement() throws SQLException {
        rowidSource = RowidSource.SQLITE;
        if (hasStaleValues) {
            startFrom(rowid);
        }
    }

    /** Prepares for a write that can't see the session's values, and inserts rows only itself or not at all. */
    public void prepareForPlainWrite(boolean inserts) {
        rowidSource = inserts ? RowidSource.UPDATE_HOOK : RowidSource.UNCHANGED;
        insertedRowid = rowid;
    }

    /**
     * Whether changes() may be wrong after a statement that failed as it began to run. SQLite then leaves its own count
     * as it was, and that can't be told from a count that it has reset.
     */
    public boolean hasDeferred() {
        return hasDeferred;
    }

    public Counts current() throws SQLException {
        return new Counts(rowid, changes(), rowsAffected);
    }

    public long rowid() {
        return rowid;
    }

    /** Returns the number of rows affected by the last statement that counts rows. */
    public long rowsAffected() {
        return rowsAffected;
    }

    /** Returns SQLite's total_changes(), without the rows that were changed only to set its counts. */
    public long totalChanges() throws SQLException {
        return database.total_changes() - ownChanges;
    }

    /** Whether changes() is not 0, so that {@link #prepareForTriggers} may be needed. */
    public boolean hasChanges() {
        return changesBefore != 0;
    }

    /**
     * Prepares for a statement whose triggers may call changes(). Inside a trigger, a count of 0 means that the
     * previous statement found no row: {@code INSERT ... WHERE changes() = 0}. So SQLite's own count must be right from
     * the start, or be {@link #MANY}.
     */
    public void prepareForTriggers() throws SQLException {
        if (database.changes() == 0) {
            set(rowid, Math.min(changesBefore, MANY));
        }
        isCountExact = true;
    }

    /** Saves changes(). Call this before internal statements that reset SQLite's own count to 0. */
    public void saveChanges() throws SQLException {
        changesBefore = changes();
        isCountExact = false;
    }

    /**
     * Restores the session's values after internal statements. {@link #saveChanges} must have been called before them.
     */
    public void restoreSaved() throws SQLException {
        startFrom(rowid);
    }

    /**
     * Begins or ends a savepoint, and preserves last_insert_rowid() and changes(). A full-text index may flush its
     * pending writes here, which changes both. The next entry could then see whether there was a COMMIT in between.
     */
    public void runSavepointStatement(String savepoint) throws SQLException {
        keepDuring(() -> writer.execute(savepoint));
    }

    public interface SavepointStatement {
        void run() throws SQLException;
    }

    /** See {@link #runSavepointStatement}. */
    public void keepDuring(SavepointStatement savepoint) throws SQLException {
        long changes = changes();
        long written = database.total_changes();
        savepoint.run();
        if (database.total_changes() != written) {
            startFrom(rowid);
            changesBefore = changes;
        }
    }

    /** Like {@link #keepDuring}, for statements whose changes of rows don't count as any session's. */
    public void hide(SavepointStatement statements) throws SQLException {
        long counted = totalChanges();
        keepDuring(statements);
        ownChanges += totalChanges() - counted;
    }

    /**
     * Updates the values after a statement has succeeded.
     *
     * @param counts whether the statement sets changes()
     */
    public void succeeded(boolean counts) throws SQLException {
        isCountExact = false;
        if (counts) {
            rowsAffected = database.changes();
            changesBefore = hasStaleValues ? rowsAffected : 0;
        }
        hasDeferred |= hasStaleValues;
        rowid = switch (rowidSource) {
            case SQLITE -> writer.number("SELECT last_insert_rowid()");
            case UPDATE_HOOK -> insertedRowid;
            case UNCHANGED -> rowid;
        };
    }

    /**
     * Updates the values after a statement has failed.
     *
     * @param counted whether the statement has set changes(); one that never ran has not
     * @param byConstraint whether a constraint failed. Only then can a statement have kept some of its rows
     */
    public void failed(boolean counted, boolean byConstraint) throws SQLException {
        if (!counted) {
            changesBefore = changes();
        } else if (hasStaleValues && !byConstraint) {
            changesBefore = 0; // SQLite's count may still be another session's
        } else {
            changesBefore = database.changes();
        }
        isCountExact = false;
    }

    /** Updates the values for a statement that is not run again, as it rolled back the SQLite transaction. */
    public void rolledBack() {
        changesBefore = 0;
        isCountExact = false;
    }

    /** Resets the values after a statement was rolled back. */
    public void undone(long rowidBefore) throws SQLException {
        rowsAffected = 0;
        startFrom(rowidBefore);
    }

    /** Restores the values from before a statement that was rolled back in order to run again. */
    public void restore(long rowidBefore, long affectedBefore) throws SQLException {
        startFrom(rowidBefore);
        rowsAffected = affectedBefore;
    }

    private long changes() throws SQLException {
        if (hasStaleValues) {
            return changesBefore;
        }
        long own = database.changes();
        if (isCountExact) {
            boolean standsInForMore = own == MANY && changesBefore > MANY;
            return standsInForMore ? changesBefore : own;
        }
        return own == 0 ? changesBefore : own;
    }

    /** Sets last_insert_rowid() to a value, and SQLite's own count of changes to 0. */
    private void startFrom(long wantedRowid) throws SQLException {
        set(wantedRowid, 0);
        rowid = wantedRowid;
        hasStaleValues = false;
        isCountExact = false;
    }

    /** Sets SQLite's own last rowid and count of changes, by inserting and deleting that many rows. */
    private void set(long wantedRowid, long wantedChanges) throws SQLException {
        if (wantedChanges > 1) {
            long firstFillerRowid = wantedRowid < 0 ? 0 : Long.MIN_VALUE; // the fillers never reach the wanted rowid
            writer.execute(
                    "INSERT INTO _lightraft_rowid WITH RECURSIVE n(i) AS (SELECT ?1 UNION ALL SELECT i + 1 FROM n LIMIT ?2)"
                            + " SELECT i FROM n",
                    firstFillerRowid,
                    wantedChanges - 1);
        }
        writer.execute("INSERT INTO _lightraft_rowid VALUES(?)", wantedRowid);
        writer.execute("DELETE FROM _lightraft_rowid");
        ownChanges += 2 * Math.max(1, wantedChanges);
        if (wantedChanges == 0) {
            writer.execute("DELETE FROM _lightraft_rowid WHERE 0"); // resets the count to 0
        }
    }
}
