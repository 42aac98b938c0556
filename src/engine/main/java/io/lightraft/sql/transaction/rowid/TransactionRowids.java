package io.lightraft.sql.transaction.rowid;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The reserved rowids of one transaction. Used by one thread at a time, except for {@link #release}. */
public final class TransactionRowids {
    private final RowidReservations.Owner owner;
    private final RowidReservations reservations;
    /** The tables in which SQLite may have chosen rowids. */
    private final Set<String> insertedInto = new HashSet<>();

    public TransactionRowids(RowidReservations reservations) {
        this.reservations = reservations;
        owner = reservations.newOwner();
    }

    /** Whether any transaction has reserved rowids. */
    public boolean areAnyReserved() {
        return !reservations.isEmpty();
    }

    /** Returns a table's last rowid, or the highest that another transaction has reserved if that is higher. */
    public long highestOfOthers(String table, long last) {
        return owner.highestOfOthers(table, last);
    }

    /**
     * Notes that the transaction commits with the write lock, so that nobody can take its rowids any more.
     *
     * @return the tables in which SQLite may have chosen rowids. Others don't see them until the transaction is applied,
     *     so the caller must reserve the last of each
     */
    public Set<String> markCommitting() {
        owner.markCommitting();
        return insertedInto;
    }

    /** Returns the table in which somebody else has written a row with a reserved rowid, or null. */
    public @Nullable String lostIn() {
        return owner.lostIn();
    }

    /** Whether a rowid is reserved for this transaction, and nobody else has written a row with any of those. */
    public boolean isUntouched(String table, long rowid) {
        return owner.has(table, rowid) && owner.lostIn() == null;
    }

    public boolean isReservedByOthers(String table, long rowid) {
        RowidReservations.Owner holder = reservations.ownerOf(table, rowid);
        return holder != null && holder != owner;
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
        return RowidReservations.plus(highestTaken, reservations.roomIn(table));
    }

    /** Like {@link #afterRoomForTriggers}, but a lone transaction gets the table's last rowid back. */
    public long lastNeededByOthers(String table, long last) {
        return owner.lastNeededByOthers(table, last);
    }

    /** Returns the highest rowid that it has reserved in a table. */
    public OptionalLong highest(String table) {
        return owner.highest(table);
    }

    /**
     * Notes that a statement inserts rows that can't be given rowids, as by a trigger: they get the next ones at COMMIT. So
     * later reservations leave room for them, and the statement has to wait for the earlier ones. Repeating the call
     * before {@link #useRoom} keeps its place, so that the wait ends.
     *
     * @param first the lowest rowid that they would get now
     * @return the reserved rowids to wait for, highest first: once one is committed, the lower ones are safe
     */
    public LongStream makeRoom(String table, long first, long count) {
        return owner.makeRoom(table, first, count);
    }

    /** Notes that the statement of {@link #makeRoom} has succeeded. */
    public void useRoom() {
        owner.useRoom();
    }

    public void reserve(String table, long rowid) {
        owner.reserve(table, rowid);
    }

    public void reserve(String table, long first, long last) {
        LongStream.rangeClosed(first, last).forEach(rowid -> owner.reserve(table, rowid));
    }

    /** Ends {@link #makeRoom} in a table. */
    public void dropRoom(String table) {
        owner.dropRoom(table);
    }

    /** Notes that its triggers' rows in a table get reserved rowids from now on. */
    public void startPinning(String table) {
        owner.startPinning(table);
    }

    /** See {@link #startPinning}. */
    public boolean pins(String table) {
        return owner.pins(table);
    }

    /** Whether a rowid is reserved by a transaction that {@link #pins} in its table. It may have no lock on that row. */
    public boolean isPinned(String table, long rowid) {
        return reservations.isPinned(table, rowid);
    }

    /** Notes a table for {@link #markCommitting}. */
    public void insertedWithLock(String table) {
        insertedInto.add(table);
    }

    public void release() {
        owner.release();
    }
}
