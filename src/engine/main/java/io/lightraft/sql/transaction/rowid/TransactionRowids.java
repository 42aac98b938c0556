package io.lightraft.sql.transaction.rowid;

import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.transaction.lock.LockKey;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.lock.RowLocks;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** The reserved rowids of one transaction. Used by one thread at a time, except for {@link #release} and {@link #serialKeys}. */
public final class TransactionRowids {
    private final RowidReservations.Owner owner;
    private final RowidReservations reservations;
    /** The tables in which SQLite may have chosen rowids. */
    private final Set<String> insertedInto = new HashSet<>();

    private final Map<String, Long> serialKeys = new ConcurrentHashMap<>(0);

    public TransactionRowids(RowidReservations reservations) {
        this(reservations, (table, rowid) -> true);
    }

    /** With row locks, only a rowid that it has locked can be lost. ROLLBACK TO frees the others. */
    public TransactionRowids(RowidReservations reservations, RowLocks.Locker locker) {
        this(
                reservations,
                (table, rowid) -> locker.excludes(
                        new LockSet().add(LockKey.ofRow(AsciiCase.lower(table), rowid), LockMode.KEY_SHARE)));
    }

    private TransactionRowids(RowidReservations reservations, BiPredicate<String, Long> isInUse) {
        this.reservations = reservations;
        owner = reservations.newOwner(isInUse);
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

    public boolean isReservedByOthers(String table, long rowid) {
        RowidReservations.Owner holder = reservations.ownerOf(table, rowid);
        return holder != null && holder != owner;
    }

    public void reserve(String table, long rowid) {
        owner.reserve(table, rowid);
    }

    /** Notes a key that its client may have seen, and that no other row may get. */
    public void noteSerialKey(String table, long key) {
        serialKeys.merge(table, key, Math::max);
    }

    /** Returns the highest key of {@link #noteSerialKey} for each table. */
    public Map<String, Long> serialKeys() {
        return Map.copyOf(serialKeys);
    }

    /** Notes a table for {@link #markCommitting}. */
    public void insertedWithLock(String table) {
        insertedInto.add(table);
    }

    /** Keeps its serial keys reserved until an entry has committed their counters, or has failed. */
    public void releaseAfter(CompletableFuture<?> entry) {
        serialKeys.forEach(owner::reserve); // with the write lock it has reserved none
        reservations.addSpending(entry.handle((results, failure) -> {
            release();
            return true;
        }));
    }

    /** Returns the end of all entries of {@link #releaseAfter} that are under way, of any transaction. */
    public CompletableFuture<?> keysBeingSpent() {
        return reservations.spending();
    }

    public void release() {
        owner.release();
    }
}
