package io.lightraft.sql.transaction.rowid;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rowids that open transactions have been given, by table. Reservations end with their transaction, so a lone
 * client gets exactly SQLite's keys. Thread-safe.
 */
public final class RowidReservations {

    /** By the table's name as the schema spells it, and by their first rowids. Tables without reservations are absent. */
    private final Map<String, NavigableMap<Long, Range>> tables = new ConcurrentHashMap<>();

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
        private final Map<String, Room> rooms = new HashMap<>();
        private final Set<String> pinnedTables = new HashSet<>();
        private boolean released;
        private volatile boolean isCommitting;
        private volatile @Nullable String lostIn;
        private final Set<Map.Entry<String, Long>> lost = new HashSet<>();

        /** Returns a table's last rowid, or the highest that another transaction has reserved if that is higher. */
        long highestOfOthers(String table, long last) {
            synchronized (tables) {
                return ofOthers(table)
                        .findFirst()
                        .map(range -> Math.max(range.last, last))
                        .orElse(last);
            }
        }

        long lastNeededByOthers(String table, long last) {
            synchronized (tables) {
                Room own = rooms.get(table);
                long ownRoom = own == null ? 0 : own.size;
                // Its own floating rows come after those of any transaction that commits first.
                long highest = ofOthers(table)
                        .findFirst()
                        .map(range -> Math.max(plus(range.last, ownRoom), last))
                        .orElse(last);
                return plus(highest, roomIn(table) - ownRoom);
            }
        }

        OptionalLong highest(String table) {
            synchronized (tables) {
                return tables.getOrDefault(table, Collections.emptyNavigableMap()).descendingMap().values().stream()
                        .filter(range -> range.owner == this)
                        .mapToLong(range -> range.last)
                        .findFirst();
            }
        }

        /** Highest first. */
        private Stream<Range> ofOthers(String table) {
            return tables.getOrDefault(table, Collections.emptyNavigableMap()).descendingMap().values().stream()
                    .filter(range -> range.owner != this);
        }

        void startPinning(String table) {
            synchronized (tables) {
                pinnedTables.add(table);
            }
        }

        boolean pins(String table) {
            synchronized (tables) {
                return pinnedTables.contains(table);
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

        boolean has(String table, long rowid) {
            return ownerOf(table, rowid) == this;
        }

        LongStream makeRoom(String table, long first, long count) {
            synchronized (tables) {
                if (released) {
                    return LongStream.empty();
                }
                Room room = rooms.computeIfAbsent(table, name -> new Room());
                if (count > room.pending) {
                    long more = count - room.pending;
                    roomSizes.merge(table, more, Long::sum);
                    room.size += more;
                    room.pending = count;
                    room.ceiling = highestTaken(table, Long.MIN_VALUE);
                }
                List<LongStream> inTheWay = ofOthers(table)
                        .takeWhile(range -> range.last >= first)
                        .map(range -> descending(Math.min(range.last, room.ceiling), Math.max(range.first, first)))
                        .toList();
                return inTheWay.stream().flatMapToLong(rowids -> rowids);
            }
        }

        void useRoom() {
            synchronized (tables) {
                rooms.values().forEach(room -> room.pending = 0);
            }
        }

        void dropRoom(String table) {
            synchronized (tables) {
                Room room = rooms.remove(table);
                if (room != null) {
                    roomSizes.computeIfPresent(table, (name, size) -> size == room.size ? null : size - room.size);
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
                List.copyOf(rooms.keySet()).forEach(this::dropRoom);
            }
        }
    }

    private static @Nullable Range floor(NavigableMap<Long, Range> ranges, long rowid) {
        Map.Entry<Long, Range> entry = ranges.floorEntry(rowid);
        return entry == null ? null : entry.getValue();
    }

    /** Stops at the largest rowid. */
    static long plus(long rowid, long room) {
        return Math.min(rowid, Long.MAX_VALUE - room) + room;
    }

    private static LongStream descending(long highest, long lowest) {
        return highest < lowest
                ? LongStream.empty()
                : LongStream.rangeClosed(0, highest - lowest).map(i -> highest - i);
    }

    boolean isEmpty() {
        return tables.isEmpty();
    }

    long highestTaken(String table, long last) {
        synchronized (tables) {
            NavigableMap<Long, Range> rowids = tables.get(table);
            return rowids == null ? last : Math.max(last, rowids.lastEntry().getValue().last);
        }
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

    boolean isPinned(String table, long rowid) {
        Owner owner = ownerOf(table, rowid);
        return owner != null && owner.pins(table);
    }

    long roomIn(String table) {
        synchronized (tables) {
            return roomSizes.getOrDefault(table, 0L);
        }
    }

    /** Whether {@link #written} has to be told of a table's rows. */
    public boolean canBeLostIn(String table) {
        synchronized (tables) {
            NavigableMap<Long, Range> rowids = tables.get(table);
            return rowids != null && rowids.values().stream().anyMatch(range -> !range.owner.isCommitting);
        }
    }

    Owner newOwner() {
        return new Owner();
    }

    /**
     * Notes that a row is about to be committed. If its rowid is reserved for a transaction, that one has to conflict,
     * even if the row is deleted again: AUTOINCREMENT must not hand out a key twice.
     */
    public void written(String table, long rowid) {
        Owner owner = ownerOf(table, rowid);
        if (owner != null) {
            synchronized (tables) {
                owner.lostIn = table;
                owner.lost.add(Map.entry(table, rowid));
            }
        }
    }
}
