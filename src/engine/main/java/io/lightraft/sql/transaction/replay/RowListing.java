package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.apply.Counts;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.connection.WorkLimit;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.rewrite.ListedWrite;
import io.lightraft.sql.transaction.rewrite.OriginalText;
import io.lightraft.sql.transaction.rewrite.RedoLog;
import io.lightraft.sql.transaction.rewrite.StatementPlanner;
import io.lightraft.sql.transaction.rewrite.TableShape;
import io.lightraft.sql.transaction.rewrite.WritePlan;
import io.lightraft.sql.transaction.rows.RowSource;
import io.lightraft.sql.transaction.rows.TouchedRows;
import io.lightraft.sql.transaction.rows.WrittenRows;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Replaces the writes of a record that need guards by forms that don't: a {@link ListedWrite}, whose triggers still run, or
 * a {@link RedoLog}, which costs more. During a replay each write first reports its rows and is undone. Its new form must
 * then have the result, and leave the rows, that its client has seen.
 */
public final class RowListing implements AutoCloseable {
    /** Each form takes two, and the original runs again if both differ. */
    static final int RUNS_PER_WRITE = 5;

    /** Every node reads the schema twice for each redo log. This many characters of it take about a third of a second. */
    private static final long MAX_SCHEMA_CHARS_OF_REDO_LOGS = 4_000_000;

    /** What the rest of a redo log's fixed work counts as. */
    private static final long CHARS_PER_REDO_LOG = 10_000;

    private static final String SAVEPOINT = "_lightraft_listing";

    /** Where parts go. */
    public interface PartLog {
        /** Returns once this node has applied the part, or false if the disk is full. After other failures it throws. */
        boolean append(Command.Part part) throws TransactionEndedException;
    }

    private enum Form {
        LISTED_WRITE,
        REDO_LOG
    }

    /** @param captured what the run has left from which a redo log was made */
    private record Candidate(RecordedStatement statement, ListedRows rows, Optional<WrittenRows.Hashes> captured) {}

    private record Run(StatementResult result, WrittenRows.Hashes left, long steps) {}

    private record Replacement(int position, Form form, Candidate candidate, Run run) {}

    private final TransactionRecord record;
    private final UnstableWrites unstable;
    private final RowSpool spool;
    private final RedoPolicy policy;
    private final Set<Integer> wantedRedoLogs;
    private final List<Replacement> replacements = new ArrayList<>();
    private int redoLogs;

    /**
     * Prepares a listing, for {@link Replayer#replayAllWith} and then {@link #replaceWrites}.
     *
     * @param database a temporary file is kept beside it
     * @param maxBytes the limit on all parts together
     */
    public RowListing(TransactionRecord record, Path database, long maxBytes) {
        this.record = record;
        unstable = record.unstable();
        spool = new RowSpool(database, maxBytes);
        policy = new RedoPolicy(unstable);
        wantedRedoLogs = unstable.chooseRedoLogs();
        redoLogs = unstable.redoLogCount() + wantedRedoLogs.size();
    }

    /** Runs the write at a position of the log, or its replacement if it needs guards and has one. */
    StatementResult run(TransactionConnection connection, int position, Replayer.Run original)
            throws SQLException, TransactionLost, TransactionEndedException {
        UnstableWrites.FirstRun first = unstable.untriedAt(position).orElse(null);
        Optional<Replacement> replacement = first == null ? Optional.empty() : replace(connection, position, first);
        policy.pass(
                position, replacement.filter(one -> one.form == Form.REDO_LOG).isPresent());
        if (replacement.isEmpty()) {
            unstable.keepGuarded(position);
            return original.run();
        }
        replacements.add(replacement.get());
        return replacement.get().run.result;
    }

    /** Leaves the writes of the replacement on the connection, or none. */
    private Optional<Replacement> replace(TransactionConnection connection, int position, UnstableWrites.FirstRun first)
            throws SQLException, TransactionLost, TransactionEndedException {
        Counts before = connection.counts();
        execute(connection, "SAVEPOINT", before);
        for (Form form : formsOf(position)) {
            Optional<Candidate> candidate = switch (form) {
                case LISTED_WRITE -> list(connection, position, first);
                case REDO_LOG -> capture(connection, position, first);
            };
            execute(connection, "ROLLBACK TO", before);
            Optional<Run> same =
                    candidate.isPresent() ? runIfSame(connection, position, candidate.get(), first) : Optional.empty();
            if (same.isPresent()) {
                execute(connection, "RELEASE", connection.counts());
                return Optional.of(new Replacement(position, form, candidate.orElseThrow(), same.get()));
            }
            execute(connection, "ROLLBACK TO", before);
        }
        execute(connection, "RELEASE", before);
        return Optional.empty();
    }

    /** A listed write still needs guards for its triggers once a client has seen their rows, and to search a view. */
    private List<Form> formsOf(int position) {
        if (!unstable.isGuarded(position)) {
            return List.of(Form.REDO_LOG);
        }
        return wantedRedoLogs.contains(position) || planAt(position).searchesView()
                ? List.of(Form.REDO_LOG, Form.LISTED_WRITE)
                : List.of(Form.LISTED_WRITE, Form.REDO_LOG);
    }

    private WritePlan planAt(int position) {
        return unstable.at(position).orElseThrow().plan();
    }

    private static void execute(TransactionConnection connection, String savepointVerb, Counts next)
            throws SQLException {
        connection.executeAndContinue(savepointVerb + " " + SAVEPOINT, next);
    }

    /** Empty if the write has no listed form, or its rows are too large. The caller must undo what it has written. */
    private Optional<Candidate> list(TransactionConnection connection, int position, UnstableWrites.FirstRun first)
            throws SQLException, TransactionLost {
        RecordedStatement recorded = record.log().get(position);
        ListedWrite form = record.planner(connection)
                .listed(recorded.statement(), first.hasHashes())
                .filter(listed -> listed.isFullyReported() || record.reads().isEmpty()) // one might answer differently
                .orElse(null);
        if (form == null) {
            return Optional.empty();
        }
        ListedRows rows = new ListedRows(spool);
        boolean hasAll = connection.writeForRows(
                new RecordedStatement(form.returningRows(), recorded.moment()),
                returned -> form.joined(returned).map(rows::add).orElse(false));
        return (hasAll ? rows.finish().map(form::of) : Optional.<Statement>empty())
                .map(listed -> OriginalText.addTo(listed, recorded.statement()))
                .map(listed -> new Candidate(recorded.with(listed, recorded.moment()), rows, Optional.empty()));
    }

    /** Like {@link #list}, for a redo log. */
    private Optional<Candidate> capture(TransactionConnection connection, int position, UnstableWrites.FirstRun first)
            throws SQLException, TransactionLost, TransactionEndedException {
        RedoLog log = redoLogOf(connection, position, first).orElse(null);
        if (log == null) {
            return Optional.empty();
        }
        RecordedStatement recorded = record.log().get(position);
        ListedRows rows = new ListedRows(spool);
        connection.redoCapture().start((kind, change) -> log.add(kind) && rows.add(change));
        Run run;
        boolean hasAll;
        try {
            run = observe(
                    connection,
                    position,
                    log.capturing(recorded.limitedTo(record.reach().at(position))));
        } finally {
            hasAll = connection.redoCapture().stop();
        }
        if (!hasAll || !first.result().matches(run.result) || ExpectedResult.bytes(run.result) > Command.PART_BYTES) {
            return Optional.empty();
        }
        return rows.finish()
                .map(changes -> log.of(recorded.limitedTo(List.of()), changes, run.result))
                .map(redo -> new Candidate(redo, rows, Optional.of(run.left)));
    }

    private Optional<RedoLog> redoLogOf(TransactionConnection connection, int position, UnstableWrites.FirstRun first)
            throws SQLException {
        WritePlan plan = planAt(position);
        StatementPlanner planner = record.planner(connection);
        if (!wantedRedoLogs.contains(position)) {
            redoLogs++;
        }
        // Capturing may change the order of a write that had no trigger, and with it the values.
        boolean mayDifferUnnoticed = !first.hasHashes()
                && !plan.effects().withTriggers().contains(plan.table())
                && planner.table(plan.table())
                        .filter(table -> !table.reportsRows())
                        .isPresent();
        if (mayDifferUnnoticed
                || !record.mayHaveRedoLogs(connection)
                || spool.isFull() // a full disk admits a DELETE, but not its redo log
                || redoLogs * (CHARS_PER_REDO_LOG + planner.schemaChars()) > MAX_SCHEMA_CHARS_OF_REDO_LOGS
                || !policy.allows(unstable.at(position).orElseThrow())) {
            return Optional.empty();
        }
        Map<String, Long> floating = new HashMap<>();
        for (String name : plan.effects().numberedByTriggers()) {
            if (plan.effects().ignoresRowidsIn(name)) {
                TableShape table = planner.table(name).orElseThrow();
                floating.put(name, (Long) Objects.requireNonNull(
                        connection.row(table.lastRowidQuery()).get(0)));
            }
        }
        return RedoLog.of(plan, floating, planner);
    }

    /** Empty if it does something else than the write. */
    private Optional<Run> runIfSame(
            TransactionConnection connection, int position, Candidate candidate, UnstableWrites.FirstRun first)
            throws SQLException, TransactionLost, TransactionEndedException {
        Counts counts = connection.counts();
        for (int index = 0; index < candidate.rows.partCount(); index++) {
            connection.addPart(candidate.rows.part(index));
        }
        connection.continueFrom(counts);
        Run run = observe(connection, position, candidate.statement);
        boolean isSame = first.result().matches(run.result)
                && candidate
                        .captured
                        .map(left -> left.byTable().equals(run.left.byTable()))
                        .orElse(true)
                && unstable.ran(position, run.left);
        return isSame ? Optional.of(run) : Optional.empty();
    }

    private Run observe(TransactionConnection connection, int position, RecordedStatement form)
            throws SQLException, TransactionLost, TransactionEndedException {
        WrittenRows written = unstable.at(position).orElseThrow();
        StatementPlanner planner = record.planner(connection);
        RowSource rows = RowSource.of(connection);
        long before = WrittenRows.before(written.plan(), planner, rows);
        TouchedRows touched = new TouchedRows(Integer.MAX_VALUE, written.plan());
        WorkLimit work = connection.measureWork();
        connection.onRowChanged(touched);
        try {
            StatementResult result = connection.write(form);
            return new Run(result, written.hash(before, touched, planner, rows), work.usedLimit());
        } finally {
            connection.onRowChanged(null);
        }
    }

    /** Changes the record. Its transaction must have given up the write lock, so that the parts can be applied. */
    public void replaceWrites(PartLog log) throws TransactionEndedException {
        boolean hasRoom = true;
        for (Replacement replacement : replacements) {
            hasRoom = hasRoom && store(replacement.candidate.rows, log); // a redo log may rely on the earlier ones
            if (!hasRoom) {
                unstable.keepGuarded(replacement.position);
            } else if (replacement.form == Form.REDO_LOG) {
                record.replaceInLog(replacement.position, replacement.candidate.statement);
                record.budget().chargeSlowerForm(replacement.run.steps);
                unstable.markRedone(replacement.position);
            } else {
                record.replaceGuarded(replacement.position, replacement.candidate.statement);
            }
        }
        record.settle();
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
