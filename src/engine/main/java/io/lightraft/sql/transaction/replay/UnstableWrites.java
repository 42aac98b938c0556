package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.rows.WrittenRows;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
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

        /** Whether a replay may leave other rows or values there. */
        public boolean varies() {
            return !guards.isEmpty() && !differsOnlyInRowids;
        }

        /** For a table in which the writes no longer vary. */
        private Table settled(boolean hasGeneratedRowids) {
            return new Table(hasGeneratedRowids ? guards : new LockSet(), true, isAppendedTo, true);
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
     * What {@link RowListing} needs to know of a write that has succeeded.
     *
     * @param hasHashes whether the transaction has a hash of each row that it has changed in its table
     */
    public record FirstRun(ExpectedResult result, boolean hasHashes) {}

    /** What {@link #rollBack} takes. */
    record Tables(Map<String, Table> ofTriggers, Map<String, Table> guarded) {}

    /**
     * A write whose triggers may leave other rows or values in some tables.
     *
     * @param unhashed those of the tables in which even a fixed write may differ unnoticed
     * @param run empty if it can't be listed
     */
    private record Varying(Set<String> tables, Set<String> unhashed, Optional<FirstRun> run) {}

    private Map<String, Table> tablesOfTriggers = new HashMap<>();
    private Map<String, Table> guardedTables = new HashMap<>();

    /** By their positions in the log. */
    private final NavigableMap<Integer, WrittenRows> writes = new TreeMap<>();

    private final NavigableMap<Integer, Varying> varying = new TreeMap<>();

    /** The positions of the guarded writes. */
    private final NavigableSet<Integer> guarded = new TreeSet<>();

    /** The positions of those that have become redo logs. */
    private final NavigableSet<Integer> redone = new TreeSet<>();

    /** Those that need guards, and that {@link RowListing} has yet to try. */
    private final NavigableMap<Integer, FirstRun> untried = new TreeMap<>();

    /** The positions of the writes whose triggers have changed a table, and that aren't fixed in it. */
    private final Map<String, NavigableSet<Integer>> unfixed = new HashMap<>();

    private final Set<String> withUsedRowids = new HashSet<>();
    private final Set<String> withInsertedRows = new HashSet<>();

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

    /**
     * Adds the write at a position of the log, with the tables that its triggers make unstable.
     *
     * @param run empty if it can't become a redo log
     */
    public void add(int position, WrittenRows write, Map<String, Table> ofTriggers, Optional<FirstRun> run) {
        writes.put(position, write);
        withUsedRowids.addAll(write.plan().effects().dependsOnRowidsIn());
        withInsertedRows.addAll(write.plan().effects().insertedByTriggers());
        ofTriggers.forEach((name, table) -> {
            tablesOfTriggers.merge(name, table, Table::and);
            unfixed.computeIfAbsent(name, first -> new TreeSet<>()).add(position);
        });
        Set<String> tables = ofTriggers.entrySet().stream()
                .filter(table -> table.getValue().varies())
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
        if (!tables.isEmpty()) {
            Set<String> unhashed = tables.stream()
                    .filter(name -> !Objects.requireNonNull(ofTriggers.get(name)).isHashed)
                    .collect(Collectors.toUnmodifiableSet());
            varying.put(position, new Varying(tables, unhashed, run));
        }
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

    /** {@linkplain WrittenRows#fix Fixes} the writes before a position whose triggers have changed a table. */
    public void fix(String table, int end) {
        Set<Integer> shown =
                unfixed.getOrDefault(table, Collections.emptyNavigableSet()).headSet(end);
        for (int position : List.copyOf(shown)) {
            shown.remove(position);
            at(position).orElseThrow().fix(table);
            if (varyingAt(position).contains(table)) {
                offer(position);
            }
        }
    }

    private void offer(int position) {
        Optional.ofNullable(varying.get(position))
                .flatMap(Varying::run)
                .ifPresent(first -> untried.put(position, first));
    }

    /** Returns the tables in which the triggers of the write at a position may leave other rows or values. */
    private Set<String> varyingAt(int position) {
        Varying write = varying.get(position);
        return write == null ? Set.of() : write.tables;
    }

    /** Returns those of them in which no replay would notice that. */
    Set<String> uncheckedAt(int position) {
        Varying write = varying.get(position);
        if (write == null) {
            return Set.of();
        }
        Set<String> tables = new HashSet<>(write.tables);
        tables.removeIf(at(position).orElseThrow()::isFixedIn);
        tables.addAll(write.unhashed);
        return tables;
    }

    /** Whether a client has used what the triggers of the write at a position may do differently. */
    private boolean hasShownTriggers(int position) {
        return varyingAt(position).stream().anyMatch(at(position).orElseThrow()::isFixedIn);
    }

    /** Returns the writes whose triggers leave rowids in a table to SQLite, by their positions. */
    public Map<Integer, WrittenRows> numbering(String table) {
        Map<Integer, WrittenRows> found = new TreeMap<>(writes);
        found.values()
                .removeIf(write -> !write.plan().effects().numberedByTriggers().contains(table));
        return found;
    }

    /** Whether the triggers of any of them, even one that was rolled back, insert into a table. */
    public boolean mayHaveInsertedInto(String table) {
        return withInsertedRows.contains(table);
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
        boolean mayDiffer = !guarded.contains(position) && !redone.contains(position);
        return (mayDiffer || now.values() == write.last().values()) && write.ran(now);
    }

    boolean isGuarded(int position) {
        return guarded.contains(position);
    }

    boolean hasUntried() {
        return !untried.isEmpty();
    }

    /**
     * Returns the writes that a listing should turn into redo logs: the untried ones whose triggers a client has seen, and
     * the earlier ones that those build on. They all become untried.
     */
    Set<Integer> chooseRedoLogs() {
        Set<Integer> chosen = new HashSet<>();
        Set<String> used = new HashSet<>();
        for (int position : varying.descendingKeySet()) {
            WrittenRows write = at(position).orElseThrow();
            boolean isBuiltOn = !Collections.disjoint(used, uncheckedAt(position));
            if (isBuiltOn || (untried.containsKey(position) && hasShownTriggers(position))) {
                offer(position);
                chosen.add(position);
                used.addAll(write.plan().effects().used());
            }
        }
        return chosen;
    }

    int redoLogCount() {
        return redone.size();
    }

    /** Empty unless the write at a position needs guards, and might be listed. */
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
        if (!redone.contains(position)
                && at(position)
                        .filter(write ->
                                write.plan().effects().writtenByTriggers().isEmpty())
                        .isPresent()) {
            writes.remove(position);
        }
        if (guarded.isEmpty()) {
            guardedTables.clear();
        }
    }

    /** Notes that the write at a position is now a redo log. */
    void markRedone(int position) {
        redone.add(position);
        varying.remove(position);
        removeGuarded(position);
    }

    /** Lets later statements use the tables in which no write varies any longer. */
    void settleTables() {
        Set<String> stillVarying = new HashSet<>();
        varying.values().forEach(write -> stillVarying.addAll(write.tables));
        tablesOfTriggers.replaceAll((name, table) -> stillVarying.contains(name)
                ? table
                : table.settled(!numbering(name).isEmpty()));
    }

    /** Whether any of them has to leave the same rows in a replay, and depends on others' COMMITs for that. */
    boolean needGuards() {
        return !guarded.isEmpty()
                || varying.keySet().stream().anyMatch(this::hasShownTriggers)
                || writes.values().stream().anyMatch(this::hasShownFloatingRowids);
    }

    private boolean hasShownFloatingRowids(WrittenRows write) {
        return write.plan().effects().numberedByTriggers().stream()
                .anyMatch(table -> write.isFixedIn(table) && dependOnRowidsIn(table));
    }

    /** Returns the guards of the tables that a client has used. */
    LockSet guardsOfShownTables() {
        LockSet guards = new LockSet();
        tablesOfTriggers.forEach((name, table) -> {
            if (writes.values().stream().anyMatch(write -> write.isFixedIn(name))) {
                guards.addAll(table.guards);
            }
        });
        return guards;
    }

    void clear() {
        rollBack(0, new Tables(Map.of(), Map.of()));
    }

    Tables tables() {
        return new Tables(Map.copyOf(tablesOfTriggers), Map.copyOf(guardedTables));
    }

    void rollBack(int logEnd, Tables earlier) {
        writes.tailMap(logEnd).clear();
        varying.tailMap(logEnd).clear();
        guarded.tailSet(logEnd).clear();
        redone.tailSet(logEnd).clear();
        untried.tailMap(logEnd).clear();
        unfixed.values().forEach(positions -> positions.tailSet(logEnd).clear());
        tablesOfTriggers = new HashMap<>(earlier.ofTriggers);
        guardedTables = new HashMap<>(guarded.isEmpty() ? Map.of() : earlier.guarded);
    }
}
