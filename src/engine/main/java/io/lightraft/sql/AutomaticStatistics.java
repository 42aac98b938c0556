package io.lightraft.sql;

import io.lightraft.sql.TableSizes.TableSize;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.apply.WrittenRows;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.AsciiCase;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the planner's statistics current, in rounds on the leader. As in PostgreSQL, a table is measured again once a tenth
 * of its rows has been written. It leaves a small database alone, and the rows of an operator. Confined to one thread.
 */
final class AutomaticStatistics {

    private static final Logger log = LoggerFactory.getLogger(AutomaticStatistics.class);

    /** Until an indexed table is this large, plans matter little, and no statistics appear in a database unasked. */
    private static final long MIN_ROWS = 100_000;

    /** A table is outdated when one in this many of its rows has been written. */
    private static final int OUTDATING_SHARE = 10;

    /** Nobody knows what was written before the process started. To measure a larger table just in case costs too much. */
    private static final long MAX_ROWS_TO_RECHECK = 1_000_000;

    /** An operator's averages that are off by this factor are so on purpose. */
    private static final int DELIBERATE_FACTOR = 10;

    private static final ReadOptions LOCAL =
            new ReadOptions(ReadLevel.NONE, null, ReadOptions.DEFAULT.timeout(), false);

    private final TableSizes sizes;
    private final Reads reads;
    private final ReaderPool readers;
    private final StatisticsStore store;

    /** The rows that were written to each table since it was measured. All names here are in lower case. */
    private final Map<String, Long> written = new HashMap<>();

    /** The statistics that this process has found right, and since which {@link #written} is complete. */
    private final Map<String, List<IndexStatistics>> checked = new HashMap<>();

    /** The tables whose operator was told that their statistics are far off. */
    private final Set<String> reported = new HashSet<>();

    AutomaticStatistics(Reads reads, ReaderPool readers, StatisticsStore store) {
        this.reads = reads;
        this.readers = readers;
        this.store = store;
        sizes = new TableSizes(reads);
    }

    void update() throws IOException {
        if (!readers.limits().analyzesAutomatically()) {
            return;
        }
        SchemaCatalog catalog = readers.analyzer().schema().catalog();
        countWrites(catalog);
        StoredStatistics stored = catalog.find("sqlite_stat1") == null ? StoredStatistics.NONE : store.read(LOCAL);
        Map<String, TableSize> now = new LinkedHashMap<>(sizes.indexed(LOCAL));
        boolean isLarge = now.values().stream().anyMatch(size -> size.rows() >= MIN_ROWS);
        if (!isLarge && !hasMeasuredTable(stored)) {
            return;
        }
        Map<String, TableSize> then = sizes.analyzed(LOCAL);
        now.putAll(sizes.unindexed(
                LOCAL, table -> (isLarge || isMeasured(stored, table)) && mayHaveChanged(stored, table)));
        Round round = new Round(stored);
        for (Map.Entry<String, TableSize> size : now.entrySet()) {
            String name = size.getKey();
            SchemaObject table = catalog.find(name);
            try {
                if (table != null && table.isStoredTable() && (isLarge || isMeasured(stored, name))) {
                    round.examine(table, size.getValue(), then.getOrDefault(name, TableSize.NOT_ANALYZED));
                }
            } catch (SqlFailure e) { // the other tables may do better
                warn(name, e);
            }
        }
        round.store();
    }

    private boolean mayHaveChanged(StoredStatistics stored, String table) {
        String name = AsciiCase.lower(table);
        List<IndexStatistics> rows = stored.of(name);
        long entries = rows.stream().mapToLong(IndexStatistics::entries).max().orElse(0);
        return !rows.equals(checked.get(name))
                || entries < SmallTables.MEASURED_ROWS
                || written.getOrDefault(name, 0L) > entries / OUTDATING_SHARE;
    }

    private static boolean hasMeasuredTable(StoredStatistics stored) {
        return stored.tables().keySet().stream().anyMatch(table -> isMeasured(stored, table));
    }

    /** Such statistics are kept current even when the database is small again, or they would stay wrong for good. */
    private static boolean isMeasured(StoredStatistics stored, String table) {
        return !stored.isEdited(table)
                && stored.of(table).stream().anyMatch(row -> row.entries() >= SmallTables.MEASURED_ROWS);
    }

    private void countWrites(SchemaCatalog catalog) {
        WrittenRows.Tally tally = readers.writtenRows().take(catalog);
        if (!tally.isComplete()) {
            checked.clear();
        }
        tally.byTable().forEach((table, rows) -> written.merge(table, rows, Long::sum));
        for (Set<String> names : List.of(written.keySet(), checked.keySet(), reported)) {
            names.removeIf(name -> catalog.find(name) == null);
        }
    }

    private static void warn(String table, SqlFailure failure) {
        log.warn("Can't update the statistics of the table {}: {}", table, SqlFailure.forLog(failure));
    }

    /** The results of one round, which are stored together. */
    private final class Round {
        private final StoredStatistics stored;
        private final Map<String, List<IndexStatistics>> replaced = new LinkedHashMap<>();
        private final Map<String, List<IndexStatistics>> sampled = new LinkedHashMap<>();

        Round(StoredStatistics stored) {
            this.stored = stored;
        }

        void examine(SchemaObject table, TableSize now, TableSize then) throws IOException {
            String name = table.name();
            if (stored.isEdited(name)) {
                examineEdited(table, now, then);
            } else if (isDue(name, now, then)) {
                List<IndexStatistics> rows = measurer().estimate(table, now.rows());
                if (Set.copyOf(rows).equals(Set.copyOf(stored.of(name)))) {
                    markCurrent(name, stored.of(name));
                } else {
                    replaced.put(name, rows);
                }
            }
        }

        private boolean isDue(String table, TableSize now, TableSize then) {
            String name = AsciiCase.lower(table);
            long changed = Math.max(written.getOrDefault(name, 0L), Math.abs(now.rows() - then.rows()));
            return now.rows() < SmallTables.MEASURED_ROWS // that costs next to nothing
                    || changed > then.rows() / OUTDATING_SHARE
                    || now.indexes() > then.indexes()
                    || (!stored.of(name).equals(checked.get(name)) && now.rows() <= MAX_ROWS_TO_RECHECK);
        }

        /**
         * Averages alone can give worse plans than no statistics, and a dump or an earlier release leaves no more. But
         * samples would overrule averages that are far off on purpose.
         */
        private void examineEdited(SchemaObject table, TableSize now, TableSize then) throws IOException {
            String name = AsciiCase.lower(table.name());
            if (now.rows() >= MIN_ROWS && now.outdates(then) && reported.add(name)) {
                log.info(
                        "The statistics of the table {} are outdated, but were not measured here, and are left alone."
                                + " Unless you have set them by hand, run ANALYZE",
                        table.name());
            }
            List<IndexStatistics> rows = stored.of(name);
            boolean lacksSamples = rows.stream().anyMatch(row -> row.index() != null)
                    && rows.stream().allMatch(row -> row.samples().isEmpty());
            if (!lacksSamples || rows.equals(checked.get(name))) {
                markCurrent(name, rows);
                return;
            }
            List<IndexStatistics> fresh = measurer().measure(table).stream()
                    .filter(one -> rows.stream().anyMatch(one::isOfSameIndexAs))
                    .toList();
            boolean areOnlyOld = fresh.stream()
                    .allMatch(one -> rows.stream()
                            .filter(one::isOfSameIndexAs)
                            .allMatch(row -> row.resembles(one, DELIBERATE_FACTOR)));
            if (areOnlyOld && fresh.stream().anyMatch(one -> !one.samples().isEmpty())) {
                sampled.put(table.name(), fresh);
            } else {
                markCurrent(name, rows);
            }
        }

        private TableMeasurer measurer() {
            return new TableMeasurer(readers, reads.call(new Session(), LOCAL));
        }

        private void markCurrent(String table, List<IndexStatistics> rows) {
            written.remove(AsciiCase.lower(table));
            checked.put(AsciiCase.lower(table), rows);
        }

        void store() throws IOException {
            SchemaCatalog catalog = readers.analyzer().schema().catalog();
            if (replaced.isEmpty()
                    && sampled.isEmpty()
                    && stored.leftBehind(catalog).isEmpty()) {
                return;
            }
            StoredStatistics latest = store.read(LOCAL);
            Predicate<String> isWrittenByOthers = table -> !latest.of(table).equals(stored.of(table));
            replaced.keySet().removeIf(isWrittenByOthers);
            sampled.keySet().removeIf(isWrittenByOthers);
            try {
                store.store(LOCAL, replaced, sampled);
                replaced.forEach(this::markCurrent);
            } catch (SqlFailure together) { // one table's samples may be too long, or all of them together
                for (String table : Stream.concat(replaced.keySet().stream(), sampled.keySet().stream())
                        .toList()) {
                    storeAlone(table);
                }
            }
        }

        private void storeAlone(String table) throws IOException {
            List<IndexStatistics> rows = replaced.get(table);
            try {
                if (rows == null) {
                    store.store(LOCAL, Map.of(), Map.of(table, sampled.getOrDefault(table, List.of())));
                } else {
                    store.replace(LOCAL, Map.of(table, rows));
                    markCurrent(table, rows);
                }
            } catch (SqlFailure e) {
                warn(table, e);
            }
        }
    }
}
