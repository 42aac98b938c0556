package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.apply.Counts;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.rewrite.ListedWrite;
import io.lightraft.sql.transaction.rewrite.OriginalText;
import io.lightraft.sql.transaction.rewrite.StatementPlanner;
import io.lightraft.sql.transaction.rows.RowSource;
import io.lightraft.sql.transaction.rows.TouchedRows;
import io.lightraft.sql.transaction.rows.WrittenRows;
import java.io.ByteArrayOutputStream;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the guarded writes of a record by {@link ListedWrite}s during a replay, so that they need no guards. Each runs
 * in both forms, and is replaced only if they have the same result and leave the same rows.
 */
final class RowListing implements Replayer.Observer {
    /** The original runs again if the listed form differs. */
    static final int RUNS_PER_WRITE = 3;

    private static final String SAVEPOINT = "_lightraft_listing";

    /** Far below the limit on a value. */
    private static final int CHUNK_BYTES = 64 << 10;

    private final TransactionRecord record;
    private final TransactionConnection connection;

    /** How much the record may still grow. */
    private long roomBytes;

    RowListing(TransactionRecord record, TransactionConnection connection, long roomBytes) {
        this.record = record;
        this.connection = connection;
        this.roomBytes = roomBytes;
    }

    @Override
    public StatementResult run(int position, Replayer.Run original)
            throws SQLException, TransactionLost, TransactionEndedException {
        WrittenRows written = record.unstable().takeUntried(position).orElse(null);
        if (written == null) {
            return original.run();
        }
        RecordedStatement recorded = record.log().get(position);
        ListedWrite form =
                record.planner(connection).listed(recorded.statement()).orElse(null);
        if (form == null) {
            return original.run();
        }
        Counts before = connection.counts();
        execute("SAVEPOINT", before);
        TouchedRows touched = new TouchedRows(Integer.MAX_VALUE);
        StatementResult result;
        connection.onRowReplayed(touched);
        try {
            result = original.run();
        } finally {
            connection.onRowReplayed(null);
        }
        Counts after = connection.counts();
        if (form.deletes()) {
            execute("ROLLBACK TO", before);
        }
        Optional<RecordedStatement> listed = chunks(form, written.keysIn(form.table(), touched), after.rowsAffected())
                .map(chunks -> OriginalText.addTo(form.ofRows(chunks), recorded.statement()))
                .map(statement -> new RecordedStatement(statement, recorded.moment()));
        execute("ROLLBACK TO", before);
        if (listed.isPresent() && doesTheSame(listed.get(), result, written)) {
            long loggedBytes = record.loggedBytes();
            record.replaceGuarded(position, listed.get());
            roomBytes -= record.loggedBytes() - loggedBytes;
        } else {
            execute("ROLLBACK TO", before);
            result = original.run();
        }
        execute("RELEASE", after);
        return result;
    }

    private void execute(String savepointVerb, Counts next) throws SQLException {
        connection.execute(savepointVerb + " " + SAVEPOINT);
        connection.continueFrom(next);
    }

    /** Returns that many rows as JSON arrays. Empty if they are not that many, or too large. */
    private Optional<List<byte[]>> chunks(ListedWrite form, Iterator<List<@Nullable Object>> keys, long count)
            throws SQLException {
        String query = form.rowQuery();
        List<byte[]> chunks = new ArrayList<>();
        ByteArrayOutputStream chunk = new ByteArrayOutputStream();
        List<@Nullable Object> row = List.of();
        long bytes = 0;
        for (long left = count; left > 0; left--) {
            if (keys.hasNext()) {
                row = connection.rowIfDefined(query, keys.next().toArray());
            } else if (!form.mayRepeatRows()) {
                return Optional.empty();
            }
            if (row.isEmpty() || !(row.get(0) instanceof byte[] json) || bytes + json.length > roomBytes) {
                return Optional.empty();
            }
            bytes += json.length + 1;
            chunk.write(chunk.size() == 0 ? '[' : ',');
            chunk.writeBytes(json);
            if (left == 1 || chunk.size() >= CHUNK_BYTES) {
                chunk.write(']');
                chunks.add(chunk.toByteArray());
                chunk.reset();
            }
        }
        return chunks.isEmpty() || keys.hasNext() ? Optional.empty() : Optional.of(chunks);
    }

    private boolean doesTheSame(RecordedStatement listed, StatementResult result, WrittenRows written)
            throws SQLException, TransactionLost, TransactionEndedException {
        StatementPlanner planner = record.planner(connection);
        RowSource rows = RowSource.of(connection);
        long before = WrittenRows.before(written.plan(), planner, rows);
        TouchedRows touched = new TouchedRows(Integer.MAX_VALUE);
        connection.onRowChanged(touched);
        try {
            StatementResult own = connection.write(listed);
            return !(own instanceof StatementResult.Failed)
                    && ExpectedResult.of(result).matches(own)
                    && written.last().equals(written.hash(before, touched, planner, rows));
        } finally {
            connection.onRowChanged(null);
        }
    }
}
