package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.analysis.TableSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The tables that a transaction's statements have locked as a whole. Immutable.
 *
 * @param sinceIndex for each, the index of the last entry that its first statement saw
 */
record LockedTables(Map<String, Long> sinceIndex) {

    static final LockedTables NONE = new LockedTables(Map.of());

    LockedTables with(Set<String> tables, long index) {
        if (includes(tables)) {
            return this;
        }
        Map<String, Long> all = new TreeMap<>(sinceIndex);
        tables.forEach(table -> all.putIfAbsent(table, index));
        return new LockedTables(all);
    }

    boolean includes(Set<String> tables) {
        return sinceIndex.keySet().containsAll(tables);
    }

    Optional<String> firstChanged(TableChanges changes) {
        return sinceIndex.entrySet().stream()
                .filter(table -> changes.changedSince(table.getValue(), TableSet.of(table.getKey())))
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
