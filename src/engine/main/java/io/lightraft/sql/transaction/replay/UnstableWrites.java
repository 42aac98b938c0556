package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.rows.WrittenRows;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The writes of a transaction with row locks that a replay could do differently: those with triggers, and the guarded ones,
 * which are recorded as they were written. A write can be both. Not thread-safe.
 */
public final class UnstableWrites {
    /**
     * What it takes to use a table that they have written.
     *
     * @param guards keep others from changing what the writes depend on
     * @param isHashed whether {@link WrittenRows} notices every difference in it
     * @param isAppendedTo whether any of them has rowids in it that can be pinned
     * @param differsOnlyInRowids whether it needs no guards once those are pinned
     */
    public record Table(LockSet guards, boolean isHashed, boolean isAppendedTo, boolean differsOnlyInRowids) {
        /** For a table in which the writes depend only on rows that are locked. */
        public Table withoutGuards() {
            return new Table(new LockSet(), isHashed, isAppendedTo, differsOnlyInRowids);
        }

        private Table and(Table other) {
            return new Table(
                    new LockSet().addAll(guards).addAll(other.guards),
                    isHashed && other.isHashed,
                    isAppendedTo || other.isAppendedTo,
                    differsOnlyInRowids && other.differsOnlyInRowids);
        }
    }

    /**
     * What {@link RowListing} needs to know of a guarded write that has succeeded.
     *
     * @param hasHashes whether the transaction has a hash of each row that it has changed in its table
     */
    public record FirstRun(ExpectedResult result, boolean hasHashes) {}

    /** What {@link #rollBack} takes. */
    record Tables(Map<String, Table> ofTriggers, Map<String, Table> guarded) {}

    private Map<String, Table> tablesOfTriggers = new HashMap<>();
    private Map<String, Table> guardedTables = new HashMap<>();

    /** By their positions in the log. */
    private final NavigableMap<Integer, WrittenRows> writes = new TreeMap<>();

    /** The positions of the guarded writes. */
    private final NavigableSet<Integer> guarded = new TreeSet<>();

    /** Those of them that {@link RowListing} has yet to try. */
    private final NavigableMap<Integer, FirstRun> untried = new TreeMap<>();

    private final Map<String, List<WrittenRows>> unfixed = new HashMap<>();

    private final Set<String> withUsedRowids = new HashSet<>();

    public boolean isEmpty() {
        return tablesOfTriggers.isEmpty() && guardedTables.isEmpty();
    }

    int size() {
        return writes.size();
    }

    /** Returns the names of all {@link #table}s. */
    public Set<String> tableNames() {
        Set<String> names = new TreeSet<>(tablesOfTriggers.keySet());
        names.addAll(guardedTables.keySet());
        return names;
    }

    public Optional<Table> table(String name) {
        return Stream.concat(Stream.ofNullable(tablesOfTriggers.get(name)), Stream.ofNullable(guardedTables.get(name)))
                .reduce(Table::and);
    }

    /** Adds the write at a position of the log, with the tables that its triggers make unstable. */
    public void add(int position, WrittenRows write, Map<String, Table> ofTriggers) {
        writes.put(position, write);
        withUsedRowids.addAll(write.plan().effects().dependsOnRowidsIn());
        ofTriggers.forEach((name, table) -> {
            tablesOfTriggers.merge(name, table, Table::and);
            unfixed.computeIfAbsent(name, first -> new ArrayList<>()).add(write);
        });
    }

    /**
     * Notes that the write at a position is guarded, so that its replays must write the same values.
     *
     * @param run empty if it has failed partway, so that it can't be listed
     */
    public void addGuarded(int position, Map<String, Table> written, Optional<FirstRun> run) {
        guarded.add(position);
        written.forEach((name, table) -> guardedTables.merge(name, table, Table::and));
        run.ifPresent(first -> untried.put(position, first));
    }

    /** Returns the writes whose triggers have changed a table, and that aren't {@linkplain WrittenRows#fix fixed} in it. */
    public List<WrittenRows> unfixed(String table) {
        List<WrittenRows> ofTable = unfixed.getOrDefault(table, new ArrayList<>());
        ofTable.removeIf(write -> write.isFixedIn(table));
        return List.copyOf(ofTable);
    }

    /** Returns the writes whose triggers leave rowids in a table to SQLite, by their positions. */
    public Map<Integer, WrittenRows> numbering(String table) {
        Map<Integer, WrittenRows> found = new TreeMap<>(writes);
        found.values()
                .removeIf(write -> !write.plan().effects().numberedByTriggers().contains(table));
        return found;
    }

    /** Notes that a client has used rowids in a table without pinning them. */
    public void noteUsedRowids(String table) {
        withUsedRowids.add(table);
    }

    /** Whether a client or any of them, even one that was rolled back, may depend on the rowids in a table. */
    public boolean dependOnRowidsIn(String table) {
        return withUsedRowids.contains(table);
    }

    Optional<WrittenRows> at(int position) {
        return Optional.ofNullable(writes.get(position));
    }

    /** Notes a replay of the write {@link #at} a position. Returns false if it has left other rows than it has to. */
    boolean ran(int position, WrittenRows.Hashes now) {
        WrittenRows write = at(position).orElseThrow();
        return (!guarded.contains(position) || now.values() == write.last().values()) && write.ran(now);
    }

    boolean hasUntried() {
        return !untried.isEmpty();
    }

    /** Empty unless the write at a position is guarded, and might be listed. */
    Optional<FirstRun> untriedAt(int position) {
        return Optional.ofNullable(untried.get(position));
    }

    /** Notes that the write at a position keeps its guards. */
    void keepGuarded(int position) {
        untried.remove(position);
    }

    /** Notes that the write at a position now lists its rows. */
    void removeGuarded(int position) {
        guarded.remove(position);
        untried.remove(position);
        if (at(position)
                .filter(write -> write.plan().effects().writtenByTriggers().isEmpty())
                .isPresent()) {
            writes.remove(position);
        }
        if (guarded.isEmpty()) {
            guardedTables.clear();
        }
    }

    /** Whether any of them has to leave the same rows in a replay. */
    boolean hasFixed() {
        return !guarded.isEmpty() || writes.values().stream().anyMatch(WrittenRows::isFixedAnywhere);
    }

    void clear() {
        rollBack(0, new Tables(Map.of(), Map.of()));
        unfixed.clear();
    }

    Tables tables() {
        return new Tables(Map.copyOf(tablesOfTriggers), Map.copyOf(guardedTables));
    }

    void rollBack(int logEnd, Tables earlier) {
        writes.tailMap(logEnd).clear();
        guarded.tailSet(logEnd).clear();
        untried.tailMap(logEnd).clear();
        tablesOfTriggers = new HashMap<>(earlier.ofTriggers);
        guardedTables = new HashMap<>(guarded.isEmpty() ? Map.of() : earlier.guarded);
    }
}
