package io.lightraft.sql.apply;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.table.RunningHash;
import io.lightraft.sql.text.SqlHead;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * A hash of the results of each recent entry. Backups store it for a restore to compare, so it is part of their format.
 * Thread-safe.
 *
 * <p>The running hash can't serve: ANALYZE also measures the cluster's members, which a restore doesn't have, so the rowids
 * and counts of later writes to the statistics differ there.
 */
final class EntryOutcomes {

    /** Enough for the entries between two saves of a busy cluster's backup. */
    private static final int MAX_KEPT = 1 << 18;

    private final int[] outcomes = new int[MAX_KEPT];
    private long first = 1;
    private long last;

    static int of(DecodedEntry work, List<StatementResult> results) {
        long hash = work.entry().index();
        for (int number = 0; number < results.size(); number++) {
            StatementResult result = results.get(number);
            if (result instanceof StatementResult.Failed failed) {
                hash = RunningHash.foldValues(hash, (long) number, (long) failed.code());
            } else if (work.command() instanceof Command.Write
                    && number < work.heads().size()) {
                hash = fold(hash, work.heads().get(number), result);
            } // A transaction needs no more: it fails if any of its results differs from the leader's.
        }
        return Long.hashCode(hash);
    }

    /** Leaves out the counts that a statement has only inherited from the one before it. */
    private static long fold(long before, SqlHead head, StatementResult result) {
        if (!head.countsRows() || head.isStatisticsTable()) {
            return before;
        }
        StatementResult.Changed counts = WriteMarks.countsOf(result);
        boolean hasInserted = head.inserts() && counts.rowsAffected() > 0;
        long hash = RunningHash.foldValues(before, counts.rowsAffected(), hasInserted ? counts.lastInsertRowid() : 0);
        if (result instanceof StatementResult.Rows returned) {
            for (List<@Nullable Object> row : returned.rows()) {
                hash = RunningHash.foldValues(hash, row.toArray());
            }
        }
        return hash;
    }

    /** Call it once the entry is committed to the file. */
    synchronized void add(long index, int outcome) {
        first = index == last + 1 ? Math.max(first, index - MAX_KEPT + 1) : index;
        last = index;
        outcomes[(int) (index % MAX_KEPT)] = outcome;
    }

    synchronized OptionalInt get(long index) {
        return first <= index && index <= last
                ? OptionalInt.of(outcomes[(int) (index % MAX_KEPT)])
                : OptionalInt.empty();
    }
}
