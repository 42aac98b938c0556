package io.lightraft.sql;

import io.lightraft.sql.schema.IndexDefinition;
import java.util.ArrayList;
import java.util.List;

/**
 * What the leader tells the planner about a table or an index with few rows. SQLite would scan it, and go on doing so when
 * one transaction fills it. Without any statistics it would take it for a million rows, and scan the large tables instead.
 * So it gets a modest size and keys that are nearly unique, whatever its rows are like.
 */
final class SmallTables {

    /** From this size on, a table is measured. */
    static final long MEASURED_ROWS = 1_000;

    /**
     * Sizes are rounded up to this. With much less, SQLite joins two such tables by nested scans. With much more, it no longer
     * begins a join with a small table that it has to search.
     */
    private static final long ROWS_UNIT = 100;

    private SmallTables() {}

    /** Returns the rows of {@code sqlite_stat1} for a small table. */
    static List<IndexStatistics> assumed(String table, long rows, List<IndexDefinition> indexes, boolean hasRowid) {
        List<IndexStatistics> all = new ArrayList<>();
        if (indexes.stream().allMatch(index -> index.where() != null)) {
            all.add(new IndexStatistics(null, String.valueOf(rounded(rows)), List.of()));
        }
        indexes.forEach(index -> all.add(assumed(index.primary() && !hasRowid ? table : index.name(), rows, index)));
        return all;
    }

    /** Replaces what was measured of the partial indexes that have few entries. */
    static List<IndexStatistics> corrected(List<IndexStatistics> measured, List<IndexDefinition> indexes) {
        return measured.stream()
                .map(row -> indexes.stream()
                        .filter(index -> index.name().equals(row.index()) && row.entries() < MEASURED_ROWS)
                        .map(index -> assumed(index.name(), row.entries(), index))
                        .findAny()
                        .orElse(row))
                .toList();
    }

    /** Two rows for each key let a unique index win over the others. */
    private static IndexStatistics assumed(String name, long entries, IndexDefinition index) {
        String stat = rounded(entries) + " 2".repeat(index.terms().size() - 1) + (index.unique() ? " 1" : " 2");
        return new IndexStatistics(name, stat, List.of());
    }

    private static long rounded(long rows) {
        return Math.max(1, (rows + ROWS_UNIT - 1) / ROWS_UNIT) * ROWS_UNIT;
    }
}
