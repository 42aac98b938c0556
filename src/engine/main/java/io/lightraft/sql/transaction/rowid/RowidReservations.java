package io.lightraft.sql.transaction.rowid;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The rowids that open transactions have been given, by table. Reservations end with their transaction, so a lone
 * client gets exactly SQLite's keys. Thread-safe.
 */
public final class RowidReservations {

    /** By the table's name as the schema spells it, and by their first rowids. Tables without reservations are absent. */
    private final Map<String, NavigableMap<Long, Range>> tables = new ConcurrentHashMap<>();

    /** Completes when the serial keys of all transactions that have been rolled back so far are committed, or given up. */
    private final AtomicReference<CompletableFuture<?>> spending =
            new AtomicReference<>(CompletableFuture.completedFuture(null));

    /** Consecutive rowids of one transaction. */
    private static final class Range {
        final Owner owner;
        final String table;
        final long first;
        long last;

        Range(Owner owner, String table, long rowid) {
            this.owner = owner;
            this.table = table;
            first = rowid;
            last = rowid;
        }
    }

    /** The reservations of one transaction. */
    final class Owner {

        private final List<Range> reserved = new ArrayList<>();
        private final BiPredicate<String, Long> isInUse;
        private boolean released;
        private volatile boolean isCommitting;
        private volatile @Nullable String lostIn;

        private Owner(BiPredicate<String, Long> isInUse) {
            this.isInUse = isInUse;
        }

        /** Returns a table's last rowid, or the highest that another transaction has reserved if that is higher. */
        long highestOfOthers(String table, long last) {
            synchronized (tables) {
                NavigableMap<Long, Range> ranges = tables.get(table);
                if (ranges == null) {
                    return last; // as for most new rows, each of which asks
                }
                for (Range range : ranges.descendingMap().values()) {
                    if (range.owner != this) {
                        return Math.max(range.last, last);
                    }
                }
                return last;
            }
        }

        void reserve(String table, long rowid) {
            synchronized (tables) {
                if (released) {
                    return;
                }
                NavigableMap<Long, Range> rowids = tables.computeIfAbsent(table, name -> new TreeMap<>());
                Range below = floor(rowids, rowid);
                if (below != null && below.owner == this && below.last == rowid - 1) {
                    below.last = rowid;
                } else if (below == null || below.last < rowid) {
                    Range range = new Range(this, table, rowid);
                    rowids.put(rowid, range);
                    reserved.add(range);
                }
            }
        }

        /** Returns the table in which somebody else has written a row with one of these rowids, or null. */
        @Nullable
        String lostIn() {
            return lostIn;
        }

        /** Notes that the transaction commits with the write lock, so that nobody can take its rowids any more. */
        void markCommitting() {
            isCommitting = true;
        }

        /** Ends all reservations, and ignores later ones. */
        void release() {
            synchronized (tables) {
                released = true;
                for (Range range : reserved) {
                    tables.computeIfPresent(range.table, (table, rowids) -> {
                        rowids.remove(range.first);
                        return rowids.isEmpty() ? null : rowids;
                    });
                }
                reserved.clear();
            }
        }
    }

    private static @Nullable Range floor(NavigableMap<Long, Range> ranges, long rowid) {
        Map.Entry<Long, Range> entry = ranges.floorEntry(rowid);
        return entry == null ? null : entry.getValue();
    }

    /** @param spent never fails */
    void addSpending(CompletableFuture<?> spent) {
        spending.updateAndGet(earlier -> CompletableFuture.allOf(earlier, spent));
    }

    CompletableFuture<?> spending() {
        return Objects.requireNonNull(spending.get());
    }

    boolean isEmpty() {
        return tables.isEmpty();
    }

    @Nullable
    Owner ownerOf(String table, long rowid) {
        NavigableMap<Long, Range> rowids = tables.get(table);
        if (rowids == null) {
            return null;
        }
        synchronized (tables) {
            Range range = floor(rowids, rowid);
            return range != null && rowid <= range.last ? range.owner : null;
        }
    }

    /** Whether {@link #written} has to be told of a table's rows. */
    public boolean canBeLostIn(String table) {
        synchronized (tables) {
            NavigableMap<Long, Range> rowids = tables.get(table);
            return rowids != null && rowids.values().stream().anyMatch(range -> !range.owner.isCommitting);
        }
    }

    Owner newOwner(BiPredicate<String, Long> isInUse) {
        return new Owner(isInUse);
    }

    /**
     * Notes that a row is about to be committed. If its rowid is reserved for a transaction, that one has to conflict,
     * even if the row is deleted again: AUTOINCREMENT must not hand out a key twice.
     */
    public void written(String table, long rowid) {
        Owner owner = ownerOf(table, rowid);
        if (owner != null && owner.isInUse.test(table, rowid)) {
            owner.lostIn = table;
        }
    }
}
