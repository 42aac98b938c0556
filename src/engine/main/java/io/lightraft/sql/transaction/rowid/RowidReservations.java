package io.lightraft.sql.transaction.rowid;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The rowids that open transactions have been given, by table. Reservations end with their transaction, so a lone
 * client gets exactly SQLite's keys. Thread-safe.
 */
public final class RowidReservations {

    /** By the table's name as the schema spells it. Tables without reservations are absent. */
    private final Map<String, NavigableMap<Long, Owner>> tables = new ConcurrentHashMap<>();

    /** The reservations of one transaction. */
    final class Owner {

        private final List<Map.Entry<String, Long>> reserved = new ArrayList<>();
        private boolean released;
        private volatile @Nullable String lostIn;
        private final Set<Map.Entry<String, Long>> lost = new HashSet<>();

        /** Returns the highest rowid of a table that another transaction has reserved, or null if there is none. */
        @Nullable
        Long highestOfOthers(String table) {
            synchronized (tables) {
                NavigableMap<Long, Owner> rowids = tables.getOrDefault(table, Collections.emptyNavigableMap());
                for (Map.Entry<Long, Owner> rowid : rowids.descendingMap().entrySet()) {
                    if (rowid.getValue() != this) {
                        return rowid.getKey();
                    }
                }
                return null;
            }
        }

        void reserve(String table, long rowid) {
            synchronized (tables) {
                if (released) {
                    return;
                }
                NavigableMap<Long, Owner> rowids = tables.computeIfAbsent(table, name -> new TreeMap<>());
                if (rowids.putIfAbsent(rowid, this) == null) {
                    reserved.add(Map.entry(table, rowid));
                }
            }
        }

        /** Returns the table in which somebody else has written a row with one of these rowids, or null. */
        @Nullable
        String lostIn() {
            return lostIn;
        }

        List<Map.Entry<String, Long>> lost() {
            synchronized (tables) {
                return List.copyOf(lost);
            }
        }

        /** Ends all reservations, and ignores later ones. */
        void release() {
            synchronized (tables) {
                released = true;
                for (Map.Entry<String, Long> rowid : reserved) {
                    tables.computeIfPresent(rowid.getKey(), (table, rowids) -> {
                        rowids.remove(rowid.getValue());
                        return rowids.isEmpty() ? null : rowids;
                    });
                }
                reserved.clear();
            }
        }
    }

    boolean isEmpty() {
        return tables.isEmpty();
    }

    long highestTaken(String table, long last) {
        synchronized (tables) {
            NavigableMap<Long, Owner> rowids = tables.get(table);
            return rowids == null ? last : Math.max(last, rowids.lastKey());
        }
    }

    Owner newOwner() {
        return new Owner();
    }

    /**
     * Notes that a row is about to be committed. If its rowid is reserved for another transaction, that one has to
     * conflict, even if the row is deleted again: AUTOINCREMENT must not hand out a key twice.
     *
     * @param writer the transaction that wrote the row, or null if a log entry did
     */
    public void written(String table, long rowid, @Nullable TransactionRowids writer) {
        NavigableMap<Long, Owner> rowids = tables.get(table);
        if (rowids != null) {
            synchronized (tables) {
                Owner owner = rowids.get(rowid);
                boolean isOwnRow = writer != null && owner == writer.owner;
                if (owner != null && !isOwnRow) {
                    owner.lostIn = table;
                    owner.lost.add(Map.entry(table, rowid));
                }
            }
        }
    }
}
