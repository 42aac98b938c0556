package io.lightraft.sql.apply;

import io.lightraft.node.api.state.ApplyActivity.Obstacle;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.FailedEntryException;
import io.lightraft.node.api.state.StateMachine.DiskSpaceWaiter;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.NodeFault;
import io.lightraft.sql.connection.WriteAheadLog;
import io.lightraft.sql.connection.WriteGate;
import io.lightraft.sql.memory.HeapBudget;
import io.lightraft.sql.memory.HeapCost;
import io.lightraft.sql.oldentries.DropNote;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.table.AppliedState;
import io.lightraft.sql.text.SqlHead;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Applies entries in batches, one transaction per batch, and writes the applied index in the same transaction. Batch
 * boundaries never affect a result. An entry whose outcome would depend on them (deferred keys are checked at COMMIT)
 * gets its own transaction. If one entry's failure rolls back the transaction, the batch is redone one entry at a time.
 * Confined to the apply worker.
 */
final class BatchApplier {

    private static final Set<String> DEFINITIONS = Set.of("CREATE", "ALTER", "DROP");

    /** An entry that fills the disk is to blame for that if it has written this many times its own size. */
    private static final int MAX_AMPLIFICATION = 16;

    /** How an attempt to apply a batch ended. */
    private sealed interface Attempt {}

    private record Committed(List<List<StatementResult>> results) implements Attempt {}

    /** Nothing was changed: an entry rolled the transaction back, or was refused. The entry has recorded why. */
    private record RolledBack() implements Attempt {}

    private final OpenDatabase database;
    private final EntryRunner entries;
    private final SqliteHashes hashes;
    private final WriteGate gate;
    private final WriteAheadLog writeAheadLog;
    private final RunningEntry running;
    private final EntryOutcomes outcomes = new EntryOutcomes();

    /** The decoded writes that are being applied. */
    private final HeapBudget.Claim heap = HeapBudget.OF_PROCESS.claim();

    private volatile BiConsumer<CommittedEntry, Command> beforeEachCommand = (entry, command) -> {};

    /** The index of the entry that was started last. */
    private long applying;

    private @Nullable DiskSpaceWaiter diskSpaceWaiter;

    BatchApplier(OpenDatabase database, SqliteHashes hashes, WriteGate gate, RunningEntry running) {
        this.database = database;
        this.hashes = hashes;
        writeAheadLog = new WriteAheadLog(database.file());
        this.gate = gate;
        this.running = running;
        entries = new EntryRunner(database);
    }

    /** Call it once the file is opened. Completes the entry of a {@link DropNote}, or forgets it if it has done nothing. */
    void recover() throws SQLException {
        Optional<DropNote> note = DropNote.read(database.writer());
        if (note.isEmpty()) {
            return;
        }
        DecodedEntry work = entries.decode(note.get().entry());
        if (note.get()
                .isColumnGone(
                        work.heads().get(0), database.writer(), database.state().index())) {
            work.skipStatements();
            applyTogether(List.of(work), new ArrayList<>());
            afterOwnTransaction(work, OptionalLong.empty());
            running.clear();
        } else {
            database.writer().begin();
            DropNote.remove(database.writer());
            database.writer().commit();
        }
        database.readRegistry();
    }

    WriteAheadLog writeAheadLog() {
        return writeAheadLog;
    }

    EntryOutcomes outcomes() {
        return outcomes;
    }

    /** Sets the waiter to call when the disk is full. Without one, a full disk is a failure. */
    void onFullDisk(DiskSpaceWaiter waiter) {
        diskSpaceWaiter = waiter;
    }

    /** Sets who is told of each command before it is applied. Thread-safe. */
    void beforeEachCommand(BiConsumer<CommittedEntry, Command> listener) {
        beforeEachCommand = listener;
    }

    /** Applies a batch as {@link SqliteStateMachine#apply} specifies. The caller must hold the write gate. */
    List<List<StatementResult>> apply(List<CommittedEntry> batch) {
        List<List<StatementResult>> results = new ArrayList<>(batch.size());
        try (heap) {
            applyAll(batch, results);
            return results;
        } catch (SQLException | RuntimeException | OutOfMemoryError | StackOverflowError e) {
            RuntimeException failure = rollBackAfter(e, applying);
            if (failure instanceof FailedEntryException && !results.isEmpty()) {
                return results; // they are committed. The caller passes the rest again, and gets the failure then
            }
            throw failure;
        } finally {
            running.clear();
        }
    }

    /**
     * Groups the entries into transactions, and applies those.
     *
     * @param results receives the results of every committed entry, even if a later entry fails; null for an entry
     *     without a command, as the API specifies
     */
    private void applyAll(List<CommittedEntry> batch, List<List<StatementResult>> results) throws SQLException {
        List<DecodedEntry> together = new ArrayList<>();
        for (CommittedEntry entry : batch) {
            if (entry.index() <= database.state().index()) {
                results.add(null);
                continue;
            }
            applying = entry.index();
            DecodedEntry work = entries.decode(entry);
            if (work.command() != null) {
                beforeEachCommand.accept(entry, work.command());
                database.chooseFirstRules(work.command());
            }
            boolean alone = needsOwnTransaction(work);
            boolean hasOtherSettings =
                    !together.isEmpty() && !settings(together.get(0)).equals(settings(work));
            if (alone || hasOtherSettings) {
                applyTogether(together, results);
                together.clear();
            }
            if (alone) {
                DecodedEntry whole = entries.assemble(work);
                claimHeap(whole);
                OptionalLong versionBefore = schemaVersion(whole);
                applyTogether(List.of(whole), results);
                afterOwnTransaction(whole, versionBefore);
                heap.close();
            } else {
                claimHeap(work);
                together.add(work);
            }
        }
        applyTogether(together, results);
        writeAheadLog.afterBatch(database.writer());
    }

    private void claimHeap(DecodedEntry work) {
        if (work.command() instanceof Command.Write write) {
            heap.force(HeapCost.ofApplying(write.statements()));
        }
    }

    /**
     * Applies an entry as a failed write, which still records its idempotency key and counts in the running hash. The
     * result is on disk when this returns. The caller must hold the write gate.
     */
    List<StatementResult> applyAsFailed(CommittedEntry entry) {
        try {
            DecodedEntry work = entries.givenUp(entry);
            database.writer().execute("PRAGMA synchronous = FULL");
            List<List<StatementResult>> results = new ArrayList<>(1);
            applyTogether(List.of(work), results);
            database.reopen(); // restores the usual setting, and reads the newly refused statements
            gate.nextGeneration();
            return results.get(0);
        } catch (SQLException | RuntimeException | OutOfMemoryError | StackOverflowError e) {
            throw rollBackAfter(e, entry.index());
        } finally {
            running.clear();
        }
    }

    /** Rolls back, discards the connection's state if the node can go on, and returns the exception to throw. */
    private RuntimeException rollBackAfter(Throwable cause, long index) {
        DamageCheck damage = hashes.damage();
        boolean awaitsRepair = damage.notice(cause) && damage.isRepairable();
        RuntimeException failure = awaitsRepair
                ? new FailedEntryException(index, "SQLite reports damage in " + database.file(), cause)
                : ApplyFailures.of(cause, index, database.file());
        try {
            database.writer().rollback();
            // A damaged file may not open again, and is about to be replaced.
            if (failure instanceof FailedEntryException && (!awaitsRepair || damage.isFoundSound())) {
                database.reopen();
                WriteAheadLog.discardRolledBack(database.writer());
            }
        } catch (SQLException | RuntimeException e) {
            failure.addSuppressed(e);
            if (failure instanceof FailedEntryException) {
                String message = "can't reopen " + database.file() + " after the entry at index " + index + " failed: "
                        + NodeFault.reason(e) + ". Restart this node.";
                return new NodeFault(message, failure);
            }
        }
        return failure;
    }

    private Settings settings(DecodedEntry work) {
        Settings own = work.command() == null ? null : work.command().session().settings();
        return own != null ? own : database.limits().settings();
    }

    private void begin(DecodedEntry work) throws SQLException {
        if (work.command() instanceof Command.RaiseRules raise
                && EngineChange.replacesFunctions(database, new Rules(raise.version()))) {
            database.reopenWithFunctionsOf(new Rules(raise.version()));
        } else if (database.writer().needsReopen()) {
            database.reopen();
        } else if (work.isFresh() && (database.hasVirtualTables() || work.affectsLaterEntries())) {
            database.readSchemaAnew(); // drops the statements that virtual tables keep prepared
        }
        database.writer().settings().use(settings(work));
        database.writer().begin();
    }

    private boolean needsOwnTransaction(DecodedEntry work) {
        Command command = work.command();
        boolean isShortTransaction =
                command instanceof Command.Transaction && !work.heads().isEmpty();
        if (command instanceof Command.Write || isShortTransaction) {
            boolean defersKeys = database.hasDeferredKeys() && !(isShortTransaction && work.hasOnlyRows());
            return defersKeys || settings(work).has(Setting.DEFER_FOREIGN_KEYS) || work.affectsLaterEntries();
        }
        return command != null && !(command instanceof Command.Part);
    }

    /** Returns the schema's version, if it shows all that the entry can change for other connections. */
    private OptionalLong schemaVersion(DecodedEntry work) throws SQLException {
        List<String> verbs = work.heads().stream()
                .filter(head -> head.changesSchema() || (head.isConfiguration() && Setting.of(head.word()) == null))
                .map(SqlHead::verb)
                .toList();
        return !verbs.isEmpty() && DEFINITIONS.containsAll(verbs)
                ? OptionalLong.of(database.writer().number("PRAGMA main.schema_version"))
                : OptionalLong.empty();
    }

    private void afterOwnTransaction(DecodedEntry work, OptionalLong versionBefore) throws SQLException {
        Command command = work.command();
        if (command instanceof Command.HashContent) {
            hashes.hashContent();
            return;
        } else if (command instanceof Command.Prebuild) {
            return;
        }
        if (command instanceof Command.Register register && !RefusedStatements.isRefusal(register.name())) {
            database.readRegistry(); // users, tokens and locks mean nothing to a statement
            return;
        }
        if (command != null && command.onlyChangesPlans()) {
            database.reopen();
            gate.nextCompatibleGeneration();
            return;
        }
        boolean changedCluster = command instanceof Command.ChangeSettings
                || command instanceof Command.Register
                || command instanceof Command.RaiseRules;
        boolean changedSchema = database.executor().hasChangedSchema();
        String enginesBefore = EngineChange.recorded(database);
        if (changedCluster
                || database.writer().needsReopen()
                || SchemaReader.hasTemporaryObjects(database.writer().cache())) {
            database.reopen();
        } else if (changedSchema || database.executor().hasChangedSetting()) {
            database.readSchemaAnew();
        }
        boolean changedEngines = !enginesBefore.equals(EngineChange.recorded(database));
        if (changedEngines && LoadedDatabase.hasTables(database.writer())) {
            hashes.hashContent(); // the nodes may have computed differently until now
        }
        boolean othersSeeNewSchema = changedSchema && !hasKeptVersion(work, versionBefore);
        if (othersSeeNewSchema && onlyWritesStatistics(work)) {
            gate.nextCompatibleGeneration();
        } else if (changedCluster || othersSeeNewSchema) {
            gate.nextGeneration(); // every concurrent transaction that has written conflicts
        }
    }

    private static boolean onlyWritesStatistics(DecodedEntry work) {
        return !work.heads().isEmpty()
                && work.heads().stream().allMatch(head -> head.countsRows() && head.isStatisticsTable());
    }

    /** The version stays after TEMP objects, and after CREATE TABLE IF NOT EXISTS for a table that exists. */
    private boolean hasKeptVersion(DecodedEntry work, OptionalLong versionBefore) throws SQLException {
        // The version is a signed counter, and one that has wrapped around is not trusted.
        return versionBefore.isPresent() && versionBefore.getAsLong() >= 0 && versionBefore.equals(schemaVersion(work));
    }

    private void applyTogether(List<DecodedEntry> batch, List<List<StatementResult>> results) throws SQLException {
        if (batch.isEmpty()) {
            return;
        }
        Attempt attempt = transactionWithRetries(batch);
        while (attempt instanceof RolledBack && batch.size() == 1) {
            attempt = transactionWithRetries(batch); // again; the statement that lost it now just fails
        }
        if (attempt instanceof Committed committed) {
            for (int i = 0; i < batch.size(); i++) {
                List<StatementResult> ofEntry = Objects.requireNonNullElse(committed.results.get(i), List.of());
                outcomes.add(batch.get(i).entry().index(), EntryOutcomes.of(batch.get(i), ofEntry));
            }
            results.addAll(committed.results);
            return;
        }
        for (DecodedEntry work : batch) {
            applyTogether(List.of(work), results);
        }
    }

    /** Applies a batch in one transaction. */
    private Attempt transaction(List<DecodedEntry> batch) throws SQLException {
        DecodedEntry first = batch.get(0);
        if (first.command() instanceof Command.Load load && first.refusal().isEmpty()) {
            return load(first, load);
        }
        List<List<StatementResult>> done = new ArrayList<>(batch.size());
        List<AppliedState> states = new ArrayList<>(batch.size());
        List<DifferingRows.Finding> differences = new ArrayList<>(0);
        AppliedState next = database.state();
        begin(first);
        try {
            for (DecodedEntry work : batch) {
                CommandOutcome outcome = execute(work, next);
                boolean conflict = outcome != null && outcome.kind() == CommandOutcome.Kind.CONFLICT;
                boolean mustRunAlone = batch.size() > 1 && (conflict || changedPlanning(work));
                if (mustRunAlone) {
                    return rollBack();
                }
                if (conflict) { // undo its statements, but still record the entry
                    database.writer().rollback();
                    begin(work);
                }
                if (outcome != null && outcome.ran()) {
                    database.executor()
                            .differingRows()
                            .forEach(row -> differences.add(
                                    new DifferingRows.Finding(work.entry().index(), row)));
                }
                entries.finish(work);
                next = entries.after(next, work, outcome);
                states.add(next);
                done.add(outcome == null ? null : work.timed(outcome.results()));
            }
            entries.write(next);
        } catch (CommandExecutor.TransactionLost lost) {
            return rollBack();
        }
        hashes.damage().foundDiffering(differences); // first, as the commit overwrites the old values
        database.willShow(next.index());
        Attempt attempt = commit(batch, done);
        if (attempt instanceof Committed) {
            database.committed(next);
            hashes.applied(states);
        }
        return attempt;
    }

    private Attempt rollBack() throws SQLException {
        database.writer().rollback();
        return new RolledBack();
    }

    /** Commits a batch that has run. An entry that violates a deferred key, and so runs alone, is refused instead. */
    private Attempt commit(List<DecodedEntry> batch, List<List<StatementResult>> done) throws SQLException {
        try {
            database.writer().commit();
            return new Committed(done);
        } catch (SQLException e) {
            List<StatementResult> results = done.get(0);
            if (batch.size() > 1 || results == null || !SqlErrors.isPrimary(e, SqlErrors.CONSTRAINT)) {
                throw e;
            }
            database.writer().rollback();
            batch.get(0).refuse(Collections.nCopies(results.size(), SqlErrors.failed(e)));
            return new RolledBack();
        }
    }

    private @Nullable CommandOutcome execute(DecodedEntry work, AppliedState from)
            throws CommandExecutor.TransactionLost, SQLException {
        applying = work.entry().index();
        running.start(work, database.writer());
        try {
            return entries.execute(work, from);
        } finally {
            running.stopInterrupts();
            running.checkNotCancelled(); // overrides any result or failure, which the interrupt may have caused
        }
    }

    /** Whether a transaction has left the connection so that later entries would be planned differently. */
    private boolean changedPlanning(DecodedEntry work) {
        return work.command() instanceof Command.Transaction
                && database.writer().needsReopen();
    }

    /** Replaces the whole database with a loaded one. */
    private Attempt load(DecodedEntry work, Command.Load load) throws SQLException {
        applying = work.entry().index();
        running.start(work, null);
        List<StatementResult> done = List.of(StatementResult.NOTHING);
        AppliedState before = database.state();
        AppliedState next = entries.after(before, work, CommandOutcome.answered(done, before));
        LoadedDatabase loaded = new LoadedDatabase(database, load, EntryRunner.forFeed(work, next.logClockMillis()));
        UUID partsId = work.parts() == null ? null : work.parts().command();
        if (loaded.replacePresent(next, partsId) instanceof LoadedDatabase.Refused refused) {
            work.refuse(List.of(refused.failure()));
            return new RolledBack();
        }
        gate.nextGeneration();
        return new Committed(List.of(done));
    }

    /**
     * Runs {@link #transaction}, and retries while the disk is full or another program has the file locked. Neither may
     * ever become an entry's result.
     */
    private Attempt transactionWithRetries(List<DecodedEntry> batch) throws SQLException {
        DiskSpaceWaiter waiter = diskSpaceWaiter;
        boolean waits = false;
        try {
            while (true) {
                try {
                    return transaction(batch);
                } catch (SQLException e) {
                    boolean locked = SqlErrors.isPrimary(e, SqlErrors.BUSY);
                    boolean isTemporary = locked || SqlErrors.isDiskFull(e);
                    if (waiter == null || !isTemporary) {
                        throw e;
                    }
                    database.writer().rollback();
                    database.readSchemaAnew(); // a rolled back ANALYZE leaves its statistics in the connection
                    String impediment = impediment(locked);
                    long written = locked ? 0 : WriteAheadLog.discardRolledBack(database.writer());
                    if (written > 0 && batch.size() > 1) {
                        return new RolledBack(); // to find out which entry writes so much
                    }
                    running.blockedBy(isAmplified(batch.get(0), written) ? Obstacle.OWN_OUTPUT : Obstacle.DISK);
                    boolean isFirstWait = !waits;
                    waits = waiter.awaitDiskSpace(impediment, isFirstWait);
                    if (!waits) { // the node is stopping
                        throw e;
                    }
                }
            }
        } finally {
            if (waiter != null && waits) {
                waiter.diskSpaceFound(); // also if another failure ends the wait
            }
        }
    }

    private static boolean isAmplified(DecodedEntry work, long writtenBytes) {
        long size = work.parts() == null
                ? work.entry().command().remaining()
                : (long) work.parts().parts() * Command.PART_BYTES;
        return work.command() instanceof Command.Write && writtenBytes > MAX_AMPLIFICATION * size;
    }

    private String impediment(boolean locked) {
        String cause = locked ? "another program holds a lock on the database" : "disk full";
        long nextIndex = database.state().index() + 1;
        return cause + ": can't apply entries from index " + nextIndex + " to " + database.file();
    }
}
