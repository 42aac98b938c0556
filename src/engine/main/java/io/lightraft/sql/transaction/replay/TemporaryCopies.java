package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.command.Statement;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Where the rows of a transaction's TEMP tables came from. They stay as they were copied, so a table that is rebuilt from
 * them would lose what others have committed since. Tables are named in lower case. Immutable.
 */
public record TemporaryCopies(Map<String, Copy> byTable) {

    static final TemporaryCopies NONE = new TemporaryCopies(Map.of());

    /**
     * What one TEMP table depends on.
     *
     * @param index the {@code last_sql_index} when it was first written
     * @param fill its only write, if that could be repeated unnoticed: nothing has used the table, or changed its sources
     */
    public record Copy(String table, Set<String> sources, long index, Optional<Statement> fill) {}

    /** Adds a write to a TEMP table. */
    public TemporaryCopies with(Copy write) {
        Map<String, Copy> all = new HashMap<>(byTable);
        all.merge(write.table, write, (earlier, later) -> {
            Set<String> sources = new TreeSet<>(earlier.sources);
            sources.addAll(later.sources);
            return new Copy(earlier.table, sources, earlier.index, Optional.empty());
        });
        return new TemporaryCopies(all);
    }

    /** Notes a statement that has read some tables, and changed others. */
    public TemporaryCopies afterUseOf(Set<String> read, Set<String> changed) {
        Map<String, Copy> all = new HashMap<>(byTable);
        all.replaceAll((table, copy) -> read.contains(table) || !Collections.disjoint(copy.sources, changed)
                ? new Copy(table, copy.sources, copy.index, Optional.empty())
                : copy);
        return new TemporaryCopies(all);
    }

    /** Forgets sources that are locked against others, and that the copies are up to date with. */
    public TemporaryCopies without(Set<String> locked) {
        Map<String, Copy> all = new HashMap<>(byTable);
        all.replaceAll((table, copy) -> {
            Set<String> sources = new TreeSet<>(copy.sources);
            return sources.removeAll(locked) ? new Copy(table, sources, copy.index, Optional.empty()) : copy;
        });
        return new TemporaryCopies(all);
    }

    /** Returns the copies that may lack something which was committed to one of these tables. */
    public List<Copy> outdatedIn(Set<String> tables, TableChanges changes) {
        return byTable.values().stream()
                .filter(copy -> copy.sources.stream()
                        .filter(tables::contains)
                        .anyMatch(source -> changes.changedSince(copy.index, TableSet.of(source))))
                .toList();
    }
}
