package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.apply.Counts;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.RecordedStatement;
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
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Replaces the guarded writes of a record by {@link ListedWrite}s, so that they need no guards. During a replay each first
 * returns its rows and is undone. Its listed form must then have the result, and leave the rows, of its first run.
 */
public final class RowListing implements AutoCloseable {
    /** The original runs again if the listed form differs. */
    static final int RUNS_PER_WRITE = 3;

    private static final String SAVEPOINT = "_lightraft_listing";

    /** Where parts go. */
    public interface PartLog {
        /** Returns once this node has applied the part, or false if the disk is full. After other failures it throws. */
        boolean append(Command.Part part) throws TransactionEndedException;
    }

    private record Replacement(int position, RecordedStatement statement, ListedRows rows) {}

    private final TransactionRecord record;
    private final RowSpool spool;
    private final List<Replacement> replacements = new ArrayList<>();

    /**
     * Prepares a listing, for {@link Replayer#replayAllWith} and then {@link #replaceWrites}.
     *
     * @param database a temporary file is kept beside it
     * @param maxBytes the limit on all parts together
     */
    public RowListing(TransactionRecord record, Path database, long maxBytes) {
        this.record = record;
        spool = new RowSpool(database, maxBytes);
    }

    /** Runs the write at a position of the log, or its replacement if it is guarded and has one. */
    StatementResult run(TransactionConnection connection, int position, Replayer.Run original)
            throws SQLException, TransactionLost, TransactionEndedException {
        UnstableWrites.FirstRun first = record.unstable().untriedAt(position).orElse(null);
        if (first == null) {
            return original.run();
        }
        Counts before = connection.counts();
        execute(connection, "SAVEPOINT", before);
        Optional<Replacement> replacement = list(connection, position, first);
        execute(connection, "ROLLBACK TO", before);
        Optional<StatementResult> same =
                replacement.isPresent() ? runIfSame(connection, replacement.get(), first) : Optional.empty();
        if (same.isPresent()) {
            replacements.add(replacement.orElseThrow());
        } else {
            record.unstable().keepGuarded(position);
            execute(connection, "ROLLBACK TO", before);
        }
        StatementResult result = same.isPresent() ? same.get() : original.run();
        execute(connection, "RELEASE", connection.counts());
        return result;
    }

    private static void execute(TransactionConnection connection, String savepointVerb, Counts next)
            throws SQLException {
        connection.executeAndContinue(savepointVerb + " " + SAVEPOINT, next);
    }

    /** Empty if the write has no listed form, or its rows are too large. The caller must undo what it has written. */
    private Optional<Replacement> list(TransactionConnection connection, int position, UnstableWrites.FirstRun first)
            throws SQLException, TransactionLost {
        RecordedStatement recorded = record.log().get(position);
        ListedWrite form = record.planner(connection)
                .listed(recorded.statement(), first.hasHashes())
                .filter(listed -> listed.isFullyReported() || record.reads().isEmpty()) // one might answer differently
                .orElse(null);
        if (form == null) {
            return Optional.empty();
        }
        ListedRows rows = new ListedRows(form, spool);
        boolean hasAll = connection.writeForRows(
                new RecordedStatement(form.returningRows(), recorded.moment()),
                returned -> form.joined(returned).map(rows::add).orElse(false));
        return (hasAll ? rows.finish() : Optional.<Statement>empty())
                .map(listed -> OriginalText.addTo(listed, recorded.statement()))
                .map(listed -> new Replacement(position, recorded.with(listed, recorded.moment()), rows));
    }

    /** Empty if it does something else than the first run. */
    private Optional<StatementResult> runIfSame(
            TransactionConnection connection, Replacement replacement, UnstableWrites.FirstRun first)
            throws SQLException, TransactionLost, TransactionEndedException {
        Counts counts = connection.counts();
        for (int index = 0; index < replacement.rows.partCount(); index++) {
            connection.addPart(replacement.rows.part(index));
        }
        connection.continueFrom(counts);
        WrittenRows written = record.unstable().at(replacement.position).orElseThrow();
        StatementPlanner planner = record.planner(connection);
        RowSource rows = RowSource.of(connection);
        long before = WrittenRows.before(written.plan(), planner, rows);
        TouchedRows touched = new TouchedRows(Integer.MAX_VALUE, written.plan());
        connection.onRowChanged(touched);
        try {
            StatementResult own = connection.write(replacement.statement);
            boolean isSame = first.result().matches(own)
                    && record.unstable().ran(replacement.position, written.hash(before, touched, planner, rows));
            return isSame ? Optional.of(own) : Optional.empty();
        } finally {
            connection.onRowChanged(null);
        }
    }

    /** Changes the record. Its transaction must have given up the write lock, so that the parts can be applied. */
    public void replaceWrites(PartLog log) throws TransactionEndedException {
        for (Replacement replacement : replacements) {
            if (store(replacement.rows, log)) {
                record.replaceGuarded(replacement.position, replacement.statement);
            } else {
                record.unstable().keepGuarded(replacement.position);
            }
        }
    }

    private boolean store(ListedRows rows, PartLog log) throws TransactionEndedException {
        for (int index = 0; index < rows.partCount(); index++) {
            Command.Part part = rows.part(index);
            if (!log.append(part)) {
                return false;
            }
            record.addPart(part.bytes().length);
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
