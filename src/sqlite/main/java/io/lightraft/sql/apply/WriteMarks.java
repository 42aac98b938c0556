package io.lightraft.sql.apply;

import io.lightraft.common.DroppedWrites;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.table.RunningHash;
import java.util.List;
import java.util.OptionalLong;

/** Computes the marks of {@link DroppedWrites}. They are stored, and so part of the rules. */
final class WriteMarks {

    private static final long FAILED = 1;
    private static final long NO_ROWS = 2;

    private WriteMarks() {}

    /** Returns a hash of the entry's index and of its statements that had no effect. Empty if all had one. */
    static OptionalLong ofDropped(DecodedEntry work, List<StatementResult> results) {
        OptionalLong mark = OptionalLong.empty();
        for (int number = 0; number < results.size(); number++) {
            StatementResult result = results.get(number);
            boolean hasFailed = result instanceof StatementResult.Failed;
            if (hasFailed || (countsRows(work, number) && rowsOf(result) == 0)) {
                mark = OptionalLong.of(RunningHash.foldValues(
                        mark.orElse(0), work.entry().index(), (long) number, hasFailed ? FAILED : NO_ROWS));
            }
        }
        return mark;
    }

    /** A transaction needs no such test: it fails as a whole if one of its counts differs from the leader's. */
    private static boolean countsRows(DecodedEntry work, int number) {
        return work.command() instanceof Command.Write
                && number < work.heads().size()
                && work.heads().get(number).countsRows();
    }

    private static long rowsOf(StatementResult result) {
        return result instanceof StatementResult.Rows rows
                ? rows.rowsAffected()
                : ((StatementResult.Changed) result).rowsAffected();
    }
}
