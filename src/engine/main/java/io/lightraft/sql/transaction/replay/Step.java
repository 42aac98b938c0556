package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.text.SqlText;

/** One or more consecutive statements of a transaction's log, with what a replay needs in order to check them. */
sealed interface Step {
    /** The log before its first statement. */
    RecordedLog.End start();

    Footprint footprint();

    /** The work of its first run, in SQLite's steps. */
    long work();

    /**
     * One statement.
     *
     * @param text as the client sent it
     * @param fails whether it has failed, and may have kept some of its rows
     *
     */
    record Single(
            RecordedLog.End start,
            Footprint footprint,
            long work,
            RecordedStatement recorded,
            SqlText text,
            ExpectedResult expected,
            boolean fails)
            implements Step {
        Single with(RecordedStatement other) {
            return new Single(start, footprint, work, other, text, expected, fails);
        }
    }

    /** Many statements that are kept only as they are encoded for the log, and are checked by its digest. */
    record Merged(RecordedLog.End start, Footprint footprint, long work, RecordedLog.End end) implements Step {}
}
