package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.apply.Counts;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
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
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the guarded writes of a record by {@link ListedWrite}s, so that they need no guards. During a replay each runs
 * in both forms, which must have the same result and leave the same rows.
 *
 * <p>A few rows go into the statement. More go through the log at once, as the parts of a command that is never assembled,
 * and the statement reads them from there. So their size is not limited by any node's heap.
 */
public final class RowListing implements AutoCloseable {
    /** The original runs again if the listed form differs. */
    static final int RUNS_PER_WRITE = 3;

    private static final String SAVEPOINT = "_lightraft_listing";

    /** About as much as an ordinary statement may have. */
    private static final int MAX_INLINE_BYTES = 64 << 10;

    /** Where parts go. */
    public interface PartLog {
        /** Returns once this node has applied the part, or false if the disk is full. After other failures it throws. */
        boolean append(Command.Part part) throws TransactionEndedException;
    }

    /** @param parts those of the command that the statement reads; empty if it has its rows itself */
    private record Listed(Statement statement, UUID command, List<RowSpool.Slice> parts) {}

    private record Replacement(int position, RecordedStatement statement, Listed listed) {}

    private final TransactionRecord record;
    private final RowSpool spool;
    private final long maxBytes;
    private final List<Replacement> replacements = new ArrayList<>();

    /**
     * Prepares a listing, for {@link Replayer#replayAllWith} and then {@link #replaceWrites}.
     *
     * @param database a temporary file is kept beside it
     * @param maxBytes the limit on all parts together
     */
    public RowListing(TransactionRecord record, Path database, long maxBytes) {
        this.record = record;
        this.maxBytes = maxBytes;
        spool = new RowSpool(database);
    }

    /**
     * Runs the write at a position of the log, and finds its replacement if it is guarded.
     *
     * @param unchecked like the original, but without comparing its rows. Those of the replacement are compared instead
     */
    StatementResult run(TransactionConnection connection, int position, Replayer.Run original, Replayer.Run unchecked)
            throws SQLException, TransactionLost, TransactionEndedException {
        WrittenRows written = record.unstable().untriedAt(position).orElse(null);
        if (written == null) {
            return original.run();
        }
        RecordedStatement recorded = record.log().get(position);
        ListedWrite form = record.planner(connection)
                .listed(recorded.statement())
                .filter(listed -> listed.isFullyReported() || record.reads().isEmpty()) // one might answer differently
                .orElse(null);
        if (form == null) {
            record.unstable().keepGuarded(position);
            return original.run();
        }
        Counts before = connection.counts();
        execute(connection, "SAVEPOINT", before);
        TouchedRows touched = new TouchedRows(Integer.MAX_VALUE);
        StatementResult result;
        connection.onRowChanged(touched);
        try {
            result = unchecked.run();
        } finally {
            connection.onRowChanged(null);
        }
        Counts after = connection.counts();
        if (form.deletes()) {
            execute(connection, "ROLLBACK TO", before);
        }
        Optional<Replacement> replacement = list(
                        connection, form, written.keysIn(form.table(), touched), after.rowsAffected())
                .map(listed -> new Replacement(position, withTextOf(recorded, listed.statement), listed));
        execute(connection, "ROLLBACK TO", before);
        if (replacement.isPresent() && doesTheSame(connection, replacement.get(), result, written)) {
            replacements.add(replacement.get());
        } else {
            record.unstable().keepGuarded(position);
            execute(connection, "ROLLBACK TO", before);
            result = original.run();
        }
        execute(connection, "RELEASE", after);
        return result;
    }

    private static RecordedStatement withTextOf(RecordedStatement original, Statement listed) {
        return new RecordedStatement(OriginalText.addTo(listed, original.statement()), original.moment());
    }

    private static void execute(TransactionConnection connection, String savepointVerb, Counts next)
            throws SQLException {
        connection.execute(savepointVerb + " " + SAVEPOINT);
        connection.continueFrom(next);
    }

    /** Returns the write of that many rows. Empty if they are not that many, or too large. */
    private Optional<Listed> list(
            TransactionConnection connection, ListedWrite form, Iterator<List<@Nullable Object>> keys, long count)
            throws SQLException {
        String query = form.rowQuery();
        List<RowSpool.Slice> parts = new ArrayList<>();
        ByteArrayOutputStream array = new ByteArrayOutputStream();
        byte[] json = new byte[0];
        boolean mayHaveBlobs = false;
        for (long left = count; left > 0; left--) {
            if (keys.hasNext()) {
                json = read(connection, query, keys.next());
            } else if (!form.mayRepeatRows()) {
                return Optional.empty();
            }
            if (json.length == 0) {
                return Optional.empty();
            } else if (array.size() > 0 && array.size() + json.length + "[]".length() > Command.PART_BYTES) {
                if (!spool(finish(array), parts)) {
                    return Optional.empty();
                }
            }
            mayHaveBlobs = mayHaveBlobs || ListedWrite.mayHaveBlob(json);
            array.write(array.size() == 0 ? '[' : ',');
            array.writeBytes(json);
        }
        if (array.size() == 0 || keys.hasNext()) {
            return Optional.empty();
        }
        byte[] last = finish(array);
        UUID command = UUID.randomUUID();
        if (parts.isEmpty() && last.length <= MAX_INLINE_BYTES) {
            return Optional.of(new Listed(form.ofRows(last, mayHaveBlobs), command, parts));
        }
        return spool(last, parts)
                ? Optional.of(new Listed(form.ofParts(command, mayHaveBlobs), command, parts))
                : Optional.empty();
    }

    /** Returns nothing if the row is gone, or too large for JSON. */
    private static byte[] read(TransactionConnection connection, String query, List<@Nullable Object> key)
            throws SQLException {
        try {
            return ListedWrite.joined(connection.rowIfDefined(query, key.toArray()));
        } catch (SQLException e) {
            if (SqlErrors.isPrimary(e, SqlErrors.TOO_BIG)) {
                return new byte[0];
            }
            throw e;
        }
    }

    private static byte[] finish(ByteArrayOutputStream array) {
        array.write(']');
        byte[] json = array.toByteArray();
        array.reset();
        return json;
    }

    /** Returns false if the part exceeds a size limit, or can't be written. */
    private boolean spool(byte[] part, List<RowSpool.Slice> parts) {
        if (part.length > Command.PART_BYTES || spool.size() + part.length > maxBytes) {
            return false;
        }
        try {
            parts.add(spool.add(part));
            return true;
        } catch (IOException e) {
            return false; // the write keeps its guards
        }
    }

    private Command.Part part(Listed listed, int number) {
        try {
            return new Command.Part(listed.command, number, spool.read(listed.parts.get(number)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean doesTheSame(
            TransactionConnection connection, Replacement replacement, StatementResult result, WrittenRows written)
            throws SQLException, TransactionLost, TransactionEndedException {
        Counts counts = connection.counts();
        for (int number = 0; number < replacement.listed.parts.size(); number++) {
            connection.addPart(part(replacement.listed, number));
        }
        connection.continueFrom(counts);
        StatementPlanner planner = record.planner(connection);
        RowSource rows = RowSource.of(connection);
        long before = WrittenRows.before(written.plan(), planner, rows);
        TouchedRows touched = new TouchedRows(Integer.MAX_VALUE);
        connection.onRowChanged(touched);
        try {
            StatementResult own = connection.write(replacement.statement);
            return !(own instanceof StatementResult.Failed)
                    && ExpectedResult.of(result).matches(own)
                    && record.unstable().ran(replacement.position, written.hash(before, touched, planner, rows));
        } finally {
            connection.onRowChanged(null);
        }
    }

    /** Changes the record. Its transaction must have given up the write lock, so that the parts can be applied. */
    public void replaceWrites(PartLog log) throws TransactionEndedException {
        for (Replacement replacement : replacements) {
            if (store(replacement.listed, log)) {
                record.replaceGuarded(replacement.position, replacement.statement);
            } else {
                record.unstable().keepGuarded(replacement.position);
            }
        }
    }

    private boolean store(Listed listed, PartLog log) throws TransactionEndedException {
        for (int number = 0; number < listed.parts.size(); number++) {
            if (!log.append(part(listed, number))) {
                return false;
            }
            record.addPart(listed.parts.get(number).length());
        }
        return true;
    }

    @Override
    public void close() {
        try {
            spool.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
