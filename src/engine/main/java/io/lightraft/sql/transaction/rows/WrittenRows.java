package io.lightraft.sql.transaction.rows;

import io.lightraft.sql.command.RecordedStatement.PinnedRowids;
import io.lightraft.sql.transaction.lock.LongSet;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.rewrite.RowId;
import io.lightraft.sql.transaction.rewrite.StatementPlanner;
import io.lightraft.sql.transaction.rewrite.TableShape;
import io.lightraft.sql.transaction.rewrite.ValueHashes;
import io.lightraft.sql.transaction.rewrite.WritePlan;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Hashes of the rows that a write has left, for one whose replay could leave others. Each run updates them, but must match
 * in the tables that are {@linkplain #fix fixed}. Not thread-safe.
 */
public final class WrittenRows {
    /**
     * What one run has left. The hashes are sums, as the order of the rows doesn't matter.
     *
     * @param values of all tables, without the keys that triggers have left to SQLite
     * @param appended the pins that would repeat its rowids, in the tables whose rowids it ignores
     */
    public record Hashes(long values, Map<String, Long> byTable, List<PinnedRowids> appended) {
        /** The table is spelled as in the schema. */
        public Optional<PinnedRowids> appendedTo(String table) {
            return appended.stream()
                    .filter(rowids -> rowids.table().equals(table))
                    .findFirst();
        }
    }

    private final WritePlan plan;
    private final List<RowId> ownRows;
    private Hashes last = new Hashes(0, Map.of(), List.of());
    private Set<String> fixed = Set.of();

    /** Describes a write, with the rows of its table that the update hook doesn't report. */
    public WrittenRows(WritePlan plan, List<RowId> ownRows) {
        this.plan = plan;
        this.ownRows = ownRows;
    }

    /** Returns a hash of the rows that the write's triggers may delete unreported. Call it before the write runs. */
    public static long before(WritePlan plan, StatementPlanner planner, RowSource rows)
            throws SQLException, TransactionEndedException {
        long hash = 0;
        for (String name : plan.effects().emptied()) {
            Optional<TableShape> table = planner.table(name).filter(TableShape::reportsRows);
            if (table.isPresent()) {
                hash += ofRow(0, rows.row(table.get().rowidsSummaryQuery(), List.of()));
            }
        }
        return hash;
    }

    public WritePlan plan() {
        return plan;
    }

    public boolean isFixedIn(String table) {
        return fixed.contains(table);
    }

    /** Requires all further runs to leave the same rows in a table. */
    public void fix(String table) {
        Set<String> more = new HashSet<>(fixed);
        more.add(table);
        fixed = Set.copyOf(more);
    }

    public Hashes last() {
        return last;
    }

    /** Notes a run. Returns false if it has left other rows in a table that is fixed. */
    public boolean ran(Hashes now) {
        for (String table : fixed) {
            if (!Objects.equals(now.byTable.get(table), last.byTable.get(table))) {
                return false;
            }
        }
        last = now;
        return true;
    }

    /**
     * Hashes the rows that a run has just left.
     *
     * @param before the result of {@link #before}
     */
    public Hashes hash(long before, TouchedRows touched, StatementPlanner planner, RowSource written)
            throws SQLException, TransactionEndedException {
        long values = before;
        Map<String, Long> byTable = new HashMap<>();
        List<PinnedRowids> appended = new ArrayList<>(1);
        plan.effects().emptied().forEach(name -> byTable.put(name, before));
        for (Map.Entry<String, TouchedRows.Rows> rows : touched.tables().entrySet()) {
            TableShape table =
                    planner.table(rows.getKey()).filter(TableShape::reportsRows).orElse(null);
            LongSet rowids = rows.getValue().rowids;
            if (table != null && plan.effects().ignoresRowidsIn(table.name())) {
                LongSummaryStatistics inserted = touched.insertedInto(table).summaryStatistics();
                if (inserted.getCount() > 0) {
                    appended.add(new PinnedRowids(rows.getKey(), inserted.getMin(), inserted.getMax()));
                }
            }
            for (int i = 0; table != null && i < rowids.size(); i++) {
                List<@Nullable Object> row = written.row(table.rowQuery(), List.of(rowids.get(i)));
                long hash = ofRow(rowids.get(i), row);
                byTable.merge(table.name(), hash, Long::sum);
                boolean mayGetOtherKey = rows.getValue().changes.get(i) == TouchedRows.Change.INSERTED
                        && plan.effects().numberedByTriggers().contains(table.name())
                        && !table.name().equals(plan.table());
                values += mayGetOtherKey ? ofRow(0, table.withoutRowid(row)) : hash;
            }
        }
        for (RowId row : ownRows) {
            long hash = ofRow(
                    row.id(),
                    written.row(planner.table(plan.table()).orElseThrow().rowQuery(), row.key()));
            byTable.merge(plan.table(), hash, Long::sum);
            values += hash;
        }
        return new Hashes(values, Map.copyOf(byTable), List.copyOf(appended));
    }

    private static long ofRow(long id, List<@Nullable Object> values) {
        return ValueHashes.ofRow(List.of(id, ValueHashes.ofRow(values)));
    }
}
