package io.lightraft.sql.transaction.readcommitted;

import io.lightraft.sql.analysis.StatementAnalysis;
import io.lightraft.sql.apply.Counts;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.replay.ExpectedResult;
import io.lightraft.sql.transaction.rewrite.WritePlan;
import java.util.Optional;

/**
 * A recorded statement.
 *
 * @param sql as the client sent it
 * @param before what {@code last_insert_rowid()} and {@code changes()} were when it began
 * @param fails whether it has failed, and kept some of its rows
 */
record Step(RecordedStatement recorded, String sql, Counts before, ExpectedResult expected, boolean fails, Role role) {

    sealed interface Role {}

    /** A query under a table lock. It is not for the log: it shows whether others have changed its rows. */
    record Check() implements Role {}

    /** A SAVEPOINT or RELEASE, which no statement depends on. */
    record Savepoint() implements Role {}

    /** A PRAGMA, on which any later statement may depend. */
    record Opaque() implements Role {}

    /** @param locks present if they cover all that it reads and writes */
    record Write(WritePlan plan, StatementAnalysis tables, Optional<LockSet> locks) implements Role {}
}
