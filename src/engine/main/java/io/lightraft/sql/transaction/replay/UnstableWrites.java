package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.rows.WrittenRows;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The writes of a transaction with row locks that a replay could do differently: those with triggers, and those without a
 * repeatable form. Not thread-safe.
 */
public final class UnstableWrites {
    /**
     * What it takes to use a table that they have written.
     *
     * @param guards keep others from changing what the writes depend on
     * @param isHashed whether {@link WrittenRows} notices every difference in it
     */
    public record Table(LockSet guards, boolean isHashed) {}

    private Map<String, Table> tables = new HashMap<>();

    /** By their positions in the log. */
    private final NavigableMap<Integer, WrittenRows> writes = new TreeMap<>();

    private final Map<String, List<WrittenRows>> unfixed = new HashMap<>();

    public boolean isEmpty() {
        return tables.isEmpty();
    }

    int size() {
        return writes.size();
    }

    public Optional<Table> table(String name) {
        return Optional.ofNullable(tables.get(name));
    }

    /** Adds the write at a position of the log, with the tables that it makes unstable. */
    void add(int position, WrittenRows write, Map<String, Table> written) {
        writes.put(position, write);
        written.forEach((name, table) -> {
            tables.merge(
                    name,
                    table,
                    (known, more) -> new Table(
                            new LockSet().addAll(known.guards).addAll(more.guards), known.isHashed && more.isHashed));
            unfixed.computeIfAbsent(name, first -> new ArrayList<>()).add(write);
        });
    }

    /** Returns the writes to a table that aren't {@linkplain WrittenRows#fix fixed} yet. */
    public List<WrittenRows> unfixed(String table) {
        List<WrittenRows> ofTable = unfixed.getOrDefault(table, new ArrayList<>());
        ofTable.removeIf(WrittenRows::isFixed);
        return List.copyOf(ofTable);
    }

    Optional<WrittenRows> at(int position) {
        return Optional.ofNullable(writes.get(position));
    }

    /** Returns what {@link #rollBack} takes. */
    Map<String, Table> tables() {
        return Map.copyOf(tables);
    }

    void rollBack(int logEnd, Map<String, Table> earlier) {
        writes.tailMap(logEnd).clear();
        tables = new HashMap<>(earlier);
    }
}
