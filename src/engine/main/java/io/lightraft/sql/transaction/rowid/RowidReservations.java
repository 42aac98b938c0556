package io.lightraft.sql.transaction.rowid;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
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

    /** By table, the sizes of all {@link Room}s together. Guarded by {@link #tables}. */
    private final Map<String, Long> roomSizes = new HashMap<>();

    /** The rowids that new reservations leave free below them, for one transaction's triggers in one table. */
    private static final class Room {
        long size;
        /** The part of the size that is for a statement that has yet to succeed. */
        long pending;
        /** Reservations above this have left room for that statement. */
        long ceiling;
    }

    /** The reservations of one transaction. */
    final class Owner {

        private final List<Map.Entry<String, Long>> reserved = new ArrayList<>();
        private final Map<String, Room> rooms = new HashMap<>();
        private boolean released;
        private volatile boolean isCommitting;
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

        List<Long> makeRoom(String table, long first, long count) {
            synchronized (tables) {
                if (released) {
                    return List.of();
                }
                Room room = rooms.computeIfAbsent(table, name -> new Room());
                if (count > room.pending) {
                    long more = count - room.pending;
                    roomSizes.merge(table, more, Long::sum);
                    room.size += more;
                    room.pending = count;
                    room.ceiling = highestTaken(table, Long.MIN_VALUE);
                }
                return tables.getOrDefault(table, Collections.emptyNavigableMap()).descendingMap().entrySet().stream()
                        .takeWhile(rowid -> rowid.getKey() >= first)
                        .filter(rowid -> rowid.getKey() <= room.ceiling && rowid.getValue() != this)
                        .map(Map.Entry::getKey)
                        .toList();
            }
        }

        void useRoom() {
            synchronized (tables) {
                rooms.values().forEach(room -> room.pending = 0);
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

        /** Notes that the transaction commits with the write lock, so that nobody can take its rowids any more. */
        void markCommitting() {
            isCommitting = true;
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
                rooms.forEach((table, room) ->
                        roomSizes.computeIfPresent(table, (name, size) -> size == room.size ? null : size - room.size));
                rooms.clear();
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

    long roomIn(String table) {
        synchronized (tables) {
            return roomSizes.getOrDefault(table, 0L);
        }
    }

    /** Whether {@link #written} has to be told of a table's rows. */
    public boolean canBeLostIn(String table) {
        synchronized (tables) {
            NavigableMap<Long, Owner> rowids = tables.get(table);
            return rowids != null && rowids.values().stream().anyMatch(owner -> !owner.isCommitting);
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
