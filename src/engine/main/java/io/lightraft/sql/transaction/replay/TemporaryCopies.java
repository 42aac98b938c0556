package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.transaction.rewrite.TableCopy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The tables from which a transaction has copied rows to TEMP tables. Those keep their rows, so a table that is rebuilt
 * from them would lose what others have committed since. Immutable.
 */
public record TemporaryCopies(List<Source> sources) {

    static final TemporaryCopies NONE = new TemporaryCopies(List.of());

    /**
     * One table that was copied.
     *
     * @param table in lower case
     * @param index the {@code last_sql_index} at that time
     * @param repeatable the statement, as long as running it again would go unnoticed
     */
    public record Source(String table, long index, Optional<TableCopy> repeatable) {}

    public TemporaryCopies with(Set<String> tables, long index, Optional<TableCopy> repeatable) {
        List<Source> all = new ArrayList<>(sources);
        tables.forEach(table -> all.add(new Source(table, index, repeatable)));
        return of(all.stream());
    }

    /** Notes that no copy so far can be repeated. */
    public TemporaryCopies settled() {
        return of(sources.stream().map(source -> new Source(source.table, source.index, Optional.empty())));
    }

    /** Forgets a copy that each replay makes again. */
    public TemporaryCopies without(TableCopy copy) {
        return of(sources.stream().filter(source -> !source.repeatable.equals(Optional.of(copy))));
    }

    private static TemporaryCopies of(Stream<Source> sources) {
        return new TemporaryCopies(sources.distinct().toList());
    }

    /** Returns those of these tables that others may have changed since they were copied. */
    public List<Source> outdatedAmong(Set<String> tables, TableChanges changes) {
        return sources.stream()
                .filter(source -> tables.contains(source.table))
                .filter(source -> changes.changedSince(source.index, TableSet.of(source.table)))
                .toList();
    }
}
