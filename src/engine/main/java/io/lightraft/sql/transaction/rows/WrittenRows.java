package io.lightraft.sql.transaction.rows;

import io.lightraft.sql.transaction.lock.LongSet;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.rewrite.RowId;
import io.lightraft.sql.transaction.rewrite.StatementPlanner;
import io.lightraft.sql.transaction.rewrite.TableShape;
import io.lightraft.sql.transaction.rewrite.ValueHashes;
import io.lightraft.sql.transaction.rewrite.WritePlan;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A hash of the rows that a write has left, for one whose replay could leave others. Each run updates it until it is
 * {@linkplain #fix fixed}, and must match it from then on. Not thread-safe.
 */
public final class WrittenRows {
    private final WritePlan plan;
    private final List<RowId> ownRows;
    private long hash;
    private boolean isFixed;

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
                hash = fold(hash, 0, rows.row(table.get().rowidsSummaryQuery(), List.of()));
            }
        }
        return hash;
    }

    public WritePlan plan() {
        return plan;
    }

    public boolean isFixed() {
        return isFixed;
    }

    public void fix() {
        isFixed = true;
    }

    /**
     * Notes a run of the write.
     *
     * @param before the result of {@link #before}
     * @return false if it is fixed, and this run has left other rows
     */
    public boolean ran(long before, TouchedRows touched, StatementPlanner planner, RowSource written)
            throws SQLException, TransactionEndedException {
        long now = before;
        for (Map.Entry<String, TouchedRows.Rows> rows : touched.tables().entrySet()) {
            TableShape table =
                    planner.table(rows.getKey()).filter(TableShape::reportsRows).orElse(null);
            LongSet rowids = rows.getValue().rowids;
            for (int i = 0; table != null && i < rowids.size(); i++) {
                now = fold(now, rowids.get(i), written.row(table.rowQuery(), List.of(rowids.get(i))));
            }
        }
        for (RowId row : ownRows) {
            now = fold(
                    now,
                    row.id(),
                    written.row(planner.table(plan.table()).orElseThrow().rowQuery(), row.key()));
        }
        if (!isFixed) {
            hash = now;
        }
        return hash == now;
    }

    /** A sum, as the order of the rows doesn't matter. */
    private static long fold(long hash, long id, List<@Nullable Object> values) {
        return hash + ValueHashes.ofRow(List.of(id, ValueHashes.ofRow(values)));
    }
}
