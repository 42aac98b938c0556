package io.lightraft.sql.apply;

import io.lightraft.common.DroppedWrites;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.table.RunningHash;
import java.util.List;
import java.util.OptionalLong;

/** Adds an entry to the {@link DroppedWrites}. Those are stored, so this is part of the rules. */
final class WriteMarks {

    private static final long FAILED = 1;
    private static final long NO_ROWS = 2;

    private WriteMarks() {}

    /** An entry's mark is a hash of its index, and of those of its statements that had no effect. */
    static DroppedWrites add(DroppedWrites before, DecodedEntry work, List<StatementResult> results) {
        OptionalLong mark = OptionalLong.empty();
        long furtherRows = 0;
        for (int number = 0; number < results.size(); number++) {
            StatementResult result = results.get(number);
            boolean hasFailed = result instanceof StatementResult.Failed;
            if (!hasFailed && !countsRows(work, number)) {
                continue;
            }
            long rows = hasFailed ? 0 : countsOf(result).rowsAffected();
            if (rows > 0) {
                furtherRows += rows - 1;
            } else {
                mark = OptionalLong.of(RunningHash.foldValues(
                        mark.orElse(0), work.entry().index(), (long) number, hasFailed ? FAILED : NO_ROWS));
            }
        }
        DroppedWrites after = furtherRows == 0 ? before : before.plusFurtherRows(furtherRows);
        return mark.isPresent() ? after.plus(mark.getAsLong()) : after;
    }

    /** A transaction needs no such test: it fails as a whole if one of its counts differs from the leader's. */
    private static boolean countsRows(DecodedEntry work, int number) {
        return work.command() instanceof Command.Write
                && number < work.heads().size()
                && work.heads().get(number).countsRows();
    }

    /** Returns the counts of a statement that has succeeded. */
    static StatementResult.Changed countsOf(StatementResult result) {
        return result instanceof StatementResult.Rows rows
                ? new StatementResult.Changed(rows.rowsAffected(), rows.lastInsertRowid())
                : (StatementResult.Changed) result;
    }
}
