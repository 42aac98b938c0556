package io.lightraft.sql.transaction.rowid;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.SqlHead;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the rowids of one transaction. Without the write lock it reserves each. With the lock it leaves them to SQLite,
 * unless that would take one that is reserved. Used by one thread at a time, except for {@link #release}.
 */
public final class TransactionRowids {

    /** A statement whose rowid is chosen. */
    public record Choice(Statement statement, String table, long rowid) {}

    final RowidReservations.Owner owner;
    private final RowidReservations reservations;
    /** The tables in which SQLite may have chosen rowids. */
    private final Set<String> insertedInto = new HashSet<>();

    public TransactionRowids(RowidReservations reservations) {
        this.reservations = reservations;
        owner = reservations.newOwner();
    }

    /** Whether SQLite chooses rowids for a statement that can't be reserved, so that it needs the write lock. */
    public static boolean needLock(RowidInserts inserts, Statement statement, SqlHead head) throws SQLException {
        RowidInsert insert = inserts.of(statement, head);
        return insert != null && !insert.acceptsRowid();
    }

    /** Returns what to run instead of a statement, or null if it runs as it is. Pass the result to {@link #ran}. */
    public @Nullable Choice choose(RowidInserts inserts, Statement statement, SqlHead head, boolean hasLock)
            throws SQLException {
        if (hasLock && head.inserts() && head.table() != null) {
            insertedInto.add(head.table());
        }
        if (hasLock && reservations.isEmpty()) {
            return null; // SQLite can't take a reserved rowid
        }
        RowidInsert insert = inserts.of(statement, head);
        if (insert == null || !insert.acceptsRowid()) {
            return null;
        }
        long last = inserts.lastRowid(insert.table());
        Long reserved = owner.highestOfOthers(insert.table().name());
        long highestTaken = reserved == null ? last : Math.max(last, reserved);
        boolean sqliteMayChoose = hasLock && highestTaken == last;
        boolean rowidsAreExhausted = highestTaken >= Long.MAX_VALUE - 1;
        if (sqliteMayChoose || rowidsAreExhausted) {
            return null;
        }
        long rowid = highestTaken + 1;
        return new Choice(insert.with(statement, rowid), insert.table().name(), rowid);
    }

    /** Reserves the chosen rowid, unless the statement turned out to have its own. */
    public void ran(Choice choice, StatementResult result) {
        Long rowid = lastRowid(result);
        if (rowid == null || rowid == choice.rowid) {
            owner.reserve(choice.table, choice.rowid);
        }
    }

    /** Returns the last rowid after a statement, or null if it failed. */
    public static @Nullable Long lastRowid(StatementResult result) {
        if (result instanceof StatementResult.Changed changed) {
            return changed.lastInsertRowid();
        }
        return result instanceof StatementResult.Rows rows ? Long.valueOf(rows.lastInsertRowid()) : null;
    }

    /** Reserves the rowid that SQLite chose for an INSERT, if any, and returns a statement that gets it again. */
    public Optional<Statement> keep(RowidInserts inserts, Statement statement, long rowid) throws SQLException {
        RowidInsert insert = inserts.of(statement, SqlHead.of(statement.sql()));
        if (insert == null || !insert.acceptsRowid()) {
            return Optional.empty();
        }
        owner.reserve(insert.table().name(), rowid);
        return Optional.of(insert.with(statement, rowid));
    }

    /** Keeps others above the rowids that SQLite chose, which they don't see until the transaction is applied. */
    public void reserveUntilApplied(RowidInserts inserts) throws SQLException {
        owner.markCommitting();
        for (String name : insertedInto) {
            RowidTable table = inserts.table(name);
            if (table != null && table.takesGivenRowid()) {
                owner.reserve(table.name(), inserts.lastRowid(table));
            }
        }
    }

    /** Returns the table in which somebody else has written a row with a reserved rowid, or null. */
    public @Nullable String lostIn() {
        return owner.lostIn();
    }

    /** Returns the reserved rowids with which somebody else has written a row, each with its table. */
    public List<Map.Entry<String, Long>> lost() {
        return owner.lost();
    }

    /** Returns a table's last rowid, or the highest that any transaction has reserved if that is higher. */
    public long highestTaken(String table, long last) {
        return reservations.highestTaken(table, last);
    }

    /** Skips as many rowids as the triggers of open transactions will need in a table. */
    public long afterRoomForTriggers(String table, long highestTaken) {
        long room = reservations.roomIn(table);
        return Math.min(highestTaken, Long.MAX_VALUE - room) + room;
    }

    /**
     * Notes that a statement's triggers insert rows. Those can't be given rowids: they get the next ones at COMMIT. So
     * later reservations leave room for them, and the statement has to wait for the earlier ones. Repeating the call
     * before {@link #useRoom} keeps its place, so that the wait ends.
     *
     * @param first the lowest rowid that they would get now
     * @return the reserved rowids to wait for, highest first: once one is committed, the lower ones are safe
     */
    public List<Long> makeRoom(String table, long first, long count) {
        return owner.makeRoom(table, first, count);
    }

    /** Notes that the statement of {@link #makeRoom} has succeeded. */
    public void useRoom() {
        owner.useRoom();
    }

    public void reserve(String table, List<Long> rowids) {
        rowids.forEach(rowid -> owner.reserve(table, rowid));
    }

    /** Notes a table for {@link #reserveUntilApplied}. */
    public void insertedWithLock(String table) {
        insertedInto.add(table);
    }

    public void release() {
        owner.release();
    }
}
