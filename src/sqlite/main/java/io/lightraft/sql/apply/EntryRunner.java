package io.lightraft.sql.apply;

import io.lightraft.common.DroppedWrites;
import io.lightraft.node.api.LeaseMode;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.node.api.state.UnappliableEntryException;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.IndexState;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.NodeFault;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.feed.ChangeRecorder;
import io.lightraft.sql.oldentries.DropNote;
import io.lightraft.sql.table.AppliedState;
import io.lightraft.sql.table.CommandParts;
import io.lightraft.sql.table.InternalTables;
import io.lightraft.sql.table.LineageTable;
import io.lightraft.sql.table.RunningHash;
import io.lightraft.sql.table.StatisticsTables;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Applies one entry of the log to the database, within an open transaction. Confined to the apply worker. */
final class EntryRunner {

    private static final StatementResult PARTS_MISSING = new StatementResult.Failed(
            SqlErrors.NOT_DONE, "the write expired: its remaining parts did not arrive within an hour. Send it again.");

    /** The first version of the rules that has {@link RefusedStatements}. */
    private static final int KNOWS_REFUSED_STATEMENTS = 4;

    private static final int MAX_STATEMENTS_IN_MEMORY = 1_000;

    private final OpenDatabase database;

    EntryRunner(OpenDatabase database) {
        this.database = database;
    }

    private DecodedEntry decoded(CommittedEntry entry, @Nullable Command command, Command.@Nullable Assembled parts) {
        return new DecodedEntry(entry, command, parts, database.writer().cache());
    }

    /**
     * Decodes an entry.
     *
     * @throws UnappliableEntryException if this release can't read it
     */
    DecodedEntry decode(CommittedEntry entry) {
        EntryHeader header = entry.header();
        if (header == null || database.skips(entry.index())) {
            return decoded(entry, null, null);
        }
        try {
            checkFormat(header);
            Command command = CommandCodec.decode(entry.command());
            checkRules(command);
            return decoded(entry, withStatements(command), null);
        } catch (IllegalArgumentException e) {
            throw new UnappliableEntryException(entry.index(), String.valueOf(e.getMessage()), e);
        }
    }

    private static void checkFormat(EntryHeader header) {
        if (header.formatVersion() != EntryHeader.FORMAT_VERSION) {
            throw new IllegalArgumentException("entry format version " + header.formatVersion()
                    + " is not supported by this release (it supports " + EntryHeader.FORMAT_VERSION
                    + "); start a newer release");
        }
    }

    private static void checkRules(Command command) {
        if (command instanceof Command.RaiseRules raise && raise.version() > Rules.NEWEST.version()) {
            throw new IllegalArgumentException("the cluster now uses rules of version " + raise.version()
                    + ", which this release does not support (it supports up to "
                    + Rules.NEWEST.version() + "); start a newer release");
        }
    }

    /** Decodes the statements of a short transaction, which are otherwise decoded each time they are read. */
    private static Command withStatements(Command command) {
        if (!(command instanceof Command.Transaction lazy) || lazy.count() > MAX_STATEMENTS_IN_MEMORY) {
            return command;
        }
        List<RecordedStatement> statements = new ArrayList<>(lazy.count());
        lazy.statements().forEach(statements::add);
        return new Command.Transaction(
                lazy.session(), lazy.key(), lazy.base(), lazy.digest(), lazy.count(), statements);
    }

    /**
     * Returns the work for an entry that was given up. A command that came in parts is not assembled, because that may
     * be the very thing no node can do. So its idempotency key is not remembered.
     */
    DecodedEntry givenUp(CommittedEntry entry) {
        Command command = decode(entry).command();
        Command.Assembled parts = command instanceof Command.Assembled whole ? whole : null;
        DecodedEntry work = decoded(entry, command, parts);
        work.giveUp();
        return work;
    }

    /** Updates Lightraft's own tables for an entry that has run, whatever its outcome. */
    void finish(DecodedEntry work) throws SQLException {
        if (work.parts() != null) {
            CommandParts.remove(database.writer(), work.parts());
        }
        if (work.skipsStatements()) {
            DropNote.remove(database.writer());
        }
        if (work.givenUp()) {
            refuseFromNowOn(work);
        }
    }

    /**
     * Records the statements of a given-up entry as refused. This also locks out older releases, which don't know about
     * refused statements and would run them and the entry.
     */
    private void refuseFromNowOn(DecodedEntry work) throws SQLException {
        WriteConnection writer = database.writer();
        InternalTables.raise(writer, KNOWS_REFUSED_STATEMENTS);
        if (work.command() != null) {
            RefusedStatements.add(writer, work.entry().index(), work.command());
        }
    }

    /** If the entry says that all parts of a command have arrived, returns the work for the assembled command. */
    DecodedEntry assemble(DecodedEntry work) throws SQLException {
        if (!(work.command() instanceof Command.Assembled whole)
                || !CommandParts.areComplete(database.writer(), whole)) {
            return work;
        }
        Command command =
                CommandCodec.decode(CommandParts.read(() -> database.writer().jdbc(), whole));
        return decoded(work.entry(), command, whole);
    }

    /**
     * Runs an entry's command within the open transaction.
     *
     * @param from the state before the entry
     * @return null if the entry holds nothing to run
     */
    @Nullable
    CommandOutcome execute(DecodedEntry work, AppliedState from) throws TransactionLost, SQLException {
        List<Member> members = work.entry().members();
        if (members != null) {
            InternalTables.write(database.writer(), members);
        }
        Command command = work.command();
        EntryHeader header = work.entry().header();
        if (command == null || header == null) {
            return null;
        }
        if (LineageTable.isIncomplete(database.lineage())) {
            LineageTable.complete(database.writer(), database.lineage(), header.seed());
        }
        IdempotencyKey key = command.key();
        long clockMillis = database.keys().advance(from.logClockMillis(), header.clockMillis());
        CommandParts.passTime(database.writer(), from.logClockMillis(), clockMillis);
        database.executor().feed().beginEntry(forFeed(work, clockMillis));
        List<StatementResult> first = key == null ? null : database.keys().find(key, clockMillis);
        if (first != null) {
            return CommandOutcome.answered(repeatedResults(command, first), from);
        }
        Optional<List<StatementResult>> refusal = work.refusal();
        CommandOutcome outcome = refusal.isEmpty()
                ? runCommand(work, command, header, from, clockMillis)
                : new CommandOutcome(CommandOutcome.Kind.ANSWERED, refusal.get(), from.lastInsertRowid(), 0);
        if (outcome.ran()) {
            database.executor().feed().endEntry();
        }
        if (key != null && outcome.isFinal()) {
            database.keys().remember(key, outcome.results(), isUndoneByFailure(command, outcome), clockMillis);
        }
        return outcome;
    }

    /** Whether a failure among a command's results means that nothing was done. */
    private boolean isUndoneByFailure(Command command, CommandOutcome outcome) {
        if (command instanceof Command.Write write) {
            return write.mode() == Command.Mode.ATOMIC;
        }
        return !outcome.ran() || !new Rules(database.rulesVersion()).treatsHeavyFailuresAlike();
    }

    static ChangeRecorder.Entry forFeed(DecodedEntry work, long logClockMillis) {
        EntryHeader header = Objects.requireNonNull(work.entry().header());
        return new ChangeRecorder.Entry(work.entry().index(), header.seed(), header.clockMillis(), logClockMillis);
    }

    /** Returns the remembered results of a command. If they were too long to keep, says so once for each statement. */
    private static List<StatementResult> repeatedResults(Command command, List<StatementResult> first) {
        boolean wereNotKept = first.size() == 1
                && first.get(0) instanceof StatementResult.Failed failed
                && failed.code() == SqlErrors.RESULT_NOT_KEPT;
        if (wereNotKept && command instanceof Command.Write write) {
            return Collections.nCopies(write.statements().size(), first.get(0));
        }
        return first;
    }

    private CommandOutcome runCommand(
            DecodedEntry work, Command command, EntryHeader header, AppliedState from, long clockMillis)
            throws TransactionLost, SQLException {
        WriteConnection writer = database.writer();
        if (command instanceof Command.Write write) {
            return runWrite(work, write, header, from);
        } else if (command instanceof Command.Transaction transaction) {
            return replay(work, transaction, from);
        }
        if (!(command instanceof Command.Part || command instanceof Command.FailedWrite)) {
            database.executor().privateSchema().unload();
        }
        switch (command) {
            case Command.FailedWrite failed -> {
                return CommandOutcome.answered(failed.results(), from);
            }
            case Command.Import rows -> {
                return new ImportRunner(database, work, header).run(rows, from);
            }
            case Command.BuildIndex build -> {
                IndexState state = new IndexBuildRunner(database, work, build, header).run();
                return CommandOutcome.answered(List.of(state.asResult()), from);
            }
            case Command.SetStatistics statistics -> {
                StatisticsTables.replace(writer, statistics);
                return CommandOutcome.answered(List.of(StatementResult.NOTHING), from);
            }
            case Command.Prebuild _ -> {
                return CommandOutcome.answered(List.of(), from);
            }
            case Command.HashContent _ -> {
                return CommandOutcome.answered(List.of(indexAsRow(work, from)), from);
            }
            case Command.Assembled incomplete -> { // it would have been assembled otherwise
                CommandParts.giveUp(writer, incomplete);
                return CommandOutcome.answered(List.of(PARTS_MISSING), from);
            }
            case Command.Part part -> CommandParts.add(writer, part, clockMillis);
            case Command.ChangeSettings settings -> InternalTables.change(writer, settings.changes());
            case Command.Register register -> InternalTables.register(writer, register.name(), register.value());
            case Command.RaiseRules raise -> raiseRules(raise, header, from);
            default -> throw new IllegalStateException("unsupported command type: " + command.getClass());
        }
        return CommandOutcome.answered(List.of(), from);
    }

    private static StatementResult indexAsRow(DecodedEntry work, AppliedState from) {
        List<List<@Nullable Object>> rows = List.of(List.of(work.entry().index()));
        return new StatementResult.Rows(List.of(new Column("index", null)), rows, 0, from.lastInsertRowid());
    }

    private void raiseRules(Command.RaiseRules raise, EntryHeader header, AppliedState from) throws SQLException {
        if (LineageTable.isIncomplete(database.lineage())) {
            InternalTables.downgradeForNewCluster(database.writer(), raise.version());
        }
        InternalTables.raise(database.writer(), raise.version());
        if (new Rules(raise.version()).recordsDroppedWrites() && !recordsDroppedWrites()) {
            InternalTables.write(database.writer(), from.dropped()); // nodes that differ by now must go on differing
        }
        if (namesFirstRules()) {
            InternalTables.change(database.writer(), Map.of(LeaseMode.SETTING, LeaseMode.ALL.number()));
        }
        EngineChange.apply(database, raise.version(), raise.engines(), header);
    }

    /**
     * Whether the cluster is new, and no command has named its rules yet. Writes that waited for its first leader may
     * have come before. A cluster that really ran under the rules of those writes has recorded its engines.
     */
    private boolean namesFirstRules() {
        return LineageTable.isIncomplete(database.lineage())
                || (database.rulesVersion() == Rules.UNTIL_NAMED.version()
                        && EngineChange.recorded(database).isEmpty());
    }

    private CommandOutcome replay(DecodedEntry work, Command.Transaction transaction, AppliedState from)
            throws TransactionLost, SQLException {
        try {
            return Replay.replay(database.executor(), transaction, work, from);
        } catch (Inconclusive e) {
            work.makeFresh();
            throw e;
        }
    }

    private CommandOutcome runWrite(DecodedEntry work, Command.Write write, EntryHeader header, AppliedState from)
            throws TransactionLost, SQLException {
        try {
            return database.executor().execute(write, work.isQuick(), header, from, work.lost(), work::ran);
        } catch (Inconclusive e) {
            work.makeFresh();
            throw e;
        } catch (TransactionLost loss) {
            // Virtual tables keep statements of their own prepared, which may have added to the count.
            boolean mayBeMiscounted =
                    database.hasVirtualTables() || database.executor().feed().isWatching();
            if (loss.failure.equals(StatementRunner.TOO_HEAVY) && mayBeMiscounted && !work.isFresh()) {
                work.makeFresh();
            } else {
                work.lost().put(loss.statement, loss.failure);
            }
            throw loss;
        }
    }

    /** The state after an entry. */
    AppliedState after(AppliedState before, DecodedEntry work, @Nullable CommandOutcome outcome) {
        CommittedEntry entry = work.entry();
        if (entry.index() != before.index() + 1) {
            throw new NodeFault(
                    "gap in the log: the entry at index " + entry.index() + " does not follow index " + before.index());
        }
        EntryHeader header = entry.header();
        CommandOutcome after = outcome != null ? outcome : CommandOutcome.answered(List.of(), before);
        ConfState conf = entry.confState() != null ? entry.confState() : before.confState();
        long clockMillis = before.logClockMillis();
        if (header != null && outcome != null) {
            clockMillis = database.keys().advance(clockMillis, header.clockMillis());
        }
        long lastSqlIndex = countsAsSql(work, after) ? entry.index() : before.lastSqlIndex();
        long hash = before.runningHash();
        if (outcome != null || database.skips(entry.index())) {
            long withChanges = database.executor().feed().foldInto(hash, entry.index());
            hash = RunningHash.fold(withChanges, entry.index(), after.results());
        }
        return new AppliedState(
                entry.index(),
                entry.term(),
                conf,
                clockMillis,
                after.lastInsertRowid(),
                after.rowsAffected(),
                lastSqlIndex,
                hash,
                droppedAfter(before, work, after.results(), hash));
    }

    private DroppedWrites droppedAfter(
            AppliedState before, DecodedEntry work, List<StatementResult> results, long hash) {
        if (recordsDroppedWrites()) {
            return WriteMarks.add(before.dropped(), work, results);
        }
        boolean beginsRecord =
                work.command() instanceof Command.RaiseRules raise && new Rules(raise.version()).recordsDroppedWrites();
        return beginsRecord ? before.dropped() : DroppedWrites.unrecorded(hash);
    }

    private boolean recordsDroppedWrites() {
        return new Rules(database.rulesVersion()).recordsDroppedWrites();
    }

    /** Writes the state after a batch, within its transaction. */
    void write(AppliedState next) throws SQLException {
        InternalTables.write(database.writer(), next);
        if (recordsDroppedWrites() && !next.dropped().equals(database.state().dropped())) {
            InternalTables.write(database.writer(), next.dropped());
        }
    }

    /** Whether an entry becomes the one on which later transactions must be based. */
    private boolean countsAsSql(DecodedEntry work, CommandOutcome after) {
        boolean mayBeInGroup =
                work.command() instanceof Command.Transaction && new Rules(database.rulesVersion()).allowsGroupCommit();
        return mayBeInGroup ? after.ran() : !after.results().isEmpty();
    }
}
