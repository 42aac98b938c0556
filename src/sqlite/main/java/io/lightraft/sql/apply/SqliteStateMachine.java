package io.lightraft.sql.apply;

import static java.util.Objects.requireNonNull;

import io.lightraft.common.Disks;
import io.lightraft.node.api.LeaseMode;
import io.lightraft.node.api.state.ApplyActivity;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.FailedEntryException;
import io.lightraft.node.api.state.LeaseSettings;
import io.lightraft.node.api.state.RulesVersions;
import io.lightraft.node.api.state.StateCopy;
import io.lightraft.node.api.state.StateFile;
import io.lightraft.node.api.state.StateHashes;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.api.state.StateMachine.AppliedPosition;
import io.lightraft.node.api.state.StateMachine.DiskSpaceWaiter;
import io.lightraft.node.api.state.UnappliableEntryException;
import io.lightraft.node.api.state.WriteBlocker;
import io.lightraft.sql.analysis.StatementAnalyzer;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.BackgroundCheckpoint;
import io.lightraft.sql.connection.BackgroundCheckpoint.Turn;
import io.lightraft.sql.connection.BackgroundSync;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.DurableIndex;
import io.lightraft.sql.connection.FileUser;
import io.lightraft.sql.connection.NodeFault;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.WalRestart;
import io.lightraft.sql.connection.WorkMeter;
import io.lightraft.sql.connection.WriteAheadLog;
import io.lightraft.sql.connection.WriteGate;
import io.lightraft.sql.function.MathFingerprint;
import io.lightraft.sql.table.InternalTables;
import io.lightraft.sql.table.LineageTable;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import java.util.function.BiConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.sqlite.SQLiteConnection;

/**
 * The replicated database: a SQLite file to which {@link BatchApplier} applies each committed entry exactly once. The
 * file can be copied, and replaced by a copy.
 */
public final class SqliteStateMachine implements StateMachine<List<StatementResult>>, StateFile, AutoCloseable {

    private static final Duration SYNC_TIMEOUT = Duration.ofMinutes(1);

    /** A file of this size is copied within a second or so. */
    private static final long QUICK_COPY_BYTES = 64L << 20;

    private final OpenDatabase database;
    private final SqliteHashes hashes;
    private final WriteGate gate = new WriteGate();
    private final RunningEntry running = new RunningEntry();
    private final BatchApplier applier;
    private final BackgroundSync backgroundSync;
    private final BackgroundCheckpoint backgroundCheckpoint;
    private final WalRestart walRestart;
    private final DurableIndex durable = new DurableIndex();
    private final StatementAnalyzer analyzer;
    private final PendingWrites pendingWrites;
    private volatile Runnable onApplied = () -> {};

    private SqliteStateMachine(OpenDatabase database) {
        this.database = database;
        hashes = new SqliteHashes(database);
        analyzer = new StatementAnalyzer(database.file(), database::limits);
        analyzer.beginGeneration(gate.generation(), database.schemaVersion());
        gate.onGeneration(generation -> analyzer.beginGeneration(generation, database.schemaVersion()));
        pendingWrites = new PendingWrites(analyzer, gate::generation);
        database.addUser(gate); // first, so that the others resume in the new file's generation
        database.addUser(analyzer);
        database.addUser(database.writtenRows());
        database.addUser(hashes);
        database.addUser(hashes.damage());
        new File(database.file() + ".prebuilt").delete(); // an earlier release may have left this scratch file
        applier = new BatchApplier(database, hashes, gate, running);
        backgroundSync = new BackgroundSync(database.file());
        backgroundCheckpoint = new BackgroundCheckpoint(database.handle());
        database.addUser(backgroundCheckpoint);
        walRestart = new WalRestart(applier.writeAheadLog(), database.file(), database::limits, gate);
        database.addUser(walRestart);
        database.addUser(durable);
    }

    /**
     * Opens the database file, or creates it and its directories.
     *
     * @param seed the limits for a new file; an existing file keeps its own
     * @throws NodeFault if the file can't be used, with the reason
     */
    public static SqliteStateMachine open(Path file, ClusterLimits seed) {
        SqliteStateMachine machine = new SqliteStateMachine(OpenDatabase.open(file, seed));
        try {
            machine.applier.recover();
            return machine;
        } catch (SQLException | RuntimeException e) {
            try (machine) {
                throw new NodeFault("can't open the database " + file + ": " + NodeFault.reason(e), e);
            }
        }
    }

    public Path file() {
        return database.file();
    }

    /** Returns the meter of the connection that applies entries. */
    public WorkMeter meter() {
        return database.meter();
    }

    public ClusterLimits limits() {
        return database.limits();
    }

    /**
     * Returns the short texts stored by {@link Command.Register}, by name. Each change creates a new map. Thread-safe.
     */
    public Map<String, String> registry() {
        return database.registry();
    }

    /**
     * Returns the lineage, which identifies the cluster that the data belongs to. It is "original" for every cluster
     * that an older release created. Thread-safe.
     */
    public String lineage() {
        return database.lineage();
    }

    @Override
    public RulesVersions rules() {
        return new RulesVersions(
                Rules.NEWEST.version(),
                Rules.FLOOR.version(),
                database::rulesVersion,
                (version, engines) -> CommandCodec.encode(new Command.RaiseRules(version, engines)),
                () -> LineageTable.isIncomplete(database.lineage()),
                engines -> EngineChange.isRecorded(database, engines));
    }

    @Override
    public LeaseSettings readLeases() {
        return LeaseSettings.of(() -> Objects.requireNonNullElse(limits().readLeases(), LeaseMode.NONE));
    }

    /** Returns the index of the last entry that is applied to the file. Thread-safe. */
    public long appliedIndex() {
        return database.state().index();
    }

    /**
     * Returns the highest index that a reader may have seen since the start. It rises before {@link #appliedIndex}, and
     * stays if the file is replaced by an older one. Thread-safe.
     */
    public long shownIndex() {
        return database.shownIndex();
    }

    /** Returns the index of the last applied entry that ran statements. Thread-safe. */
    public long lastSqlIndex() {
        return database.state().lastSqlIndex();
    }

    /** Returns the last_insert_rowid() that the last applied entry left. Thread-safe. */
    public long lastInsertRowid() {
        return database.state().lastInsertRowid();
    }

    /**
     * Whether several transactions can be checked together and then be sure to commit. A deferred key is only checked
     * when the entry is applied. Thread-safe.
     */
    public boolean allowsGroupCommit() {
        return !database.hasDeferredKeys();
    }

    /** Sets who is told of each row that an entry writes to these tables; see {@code WriteConnection.onRowWritten}. */
    public void onRowWritten(Predicate<String> tables, ObjLongConsumer<String> listener) {
        database.onRowWritten(tables, listener);
    }

    /** Sets who is told of each command before it is applied. It must return at once. */
    public void beforeEachCommand(BiConsumer<CommittedEntry, Command> listener) {
        applier.beforeEachCommand(listener);
    }

    /** Sets what to run when readers can see new entries or a new file. It must return at once. */
    public void onApplied(Runnable listener) {
        onApplied = listener;
    }

    /** Returns the node's analyzer. Its generations are those of the {@link #writeGate}. */
    public StatementAnalyzer analyzer() {
        return analyzer;
    }

    public PendingWrites pendingWrites() {
        return pendingWrites;
    }

    public WrittenRows writtenRows() {
        return database.writtenRows();
    }

    public WalRestart walRestart() {
        return walRestart;
    }

    public WriteGate writeGate() {
        return gate;
    }

    @Override
    public AppliedPosition applied() {
        return InternalTables.applied(database.writer().jdbc());
    }

    /**
     * Records, in the database of a stopped node, that an entry is to be applied as a no-op.
     *
     * @param seed as in {@link #open}
     * @throws NodeFault if the file can't be used, or the entry has already been applied
     */
    public static void skip(Path file, ClusterLimits seed, long index) {
        try (SqliteStateMachine machine = open(file, seed)) {
            if (index <= machine.database.state().index()) {
                throw new NodeFault("entry " + index + " can't be skipped: it has already been applied to " + file
                        + ", which is at index " + machine.database.state().index());
            }
            machine.database.writer().execute("INSERT OR IGNORE INTO _lightraft_skips VALUES(?)", index);
        } catch (SQLException e) {
            throw new NodeFault("can't write to " + file + ": " + SqlErrors.message(e), e);
        }
    }

    /** Applies entries to a copy, and makes it the initial state of a new cluster. See {@link StateCopy}. */
    public static void recoverCopy(
            Path copy, Iterable<List<CommittedEntry>> batches, AppliedPosition after, UUID lineage) throws IOException {
        try (SqliteStateMachine machine = open(copy, ClusterLimits.DEFAULT)) {
            machine.damage().differing().keepNoFile();
            batches.forEach(machine::applyAll);
            machine.database.recover(after, lineage);
        } catch (FailedEntryException | UnappliableEntryException e) {
            throw new IOException(e.getMessage(), e);
        } catch (SQLException e) {
            throw new IOException("can't write to " + copy + ": " + SqlErrors.message(e), e);
        }
    }

    @Override
    public void bootstrap(AppliedPosition beginning) {
        gate.enterToApply();
        try {
            database.bootstrap(beginning);
            hashes.applied(List.of(database.state()));
        } catch (SQLException e) {
            throw new NodeFault(
                    "can't write the cluster's initial state to " + file() + ": " + SqlErrors.message(e), e);
        } finally {
            gate.leave();
        }
    }

    /**
     * Returns the first entry at or after {@code index} that was not applied as the log has it, because an operator
     * skipped it or no node could apply it. Returns {@link Long#MAX_VALUE} if there is none. Thread-safe.
     */
    public long alteredFrom(long index) {
        return Stream.concat(RefusedStatements.list(registry()).keySet().stream(), database.skipped().stream())
                .filter(altered -> altered >= index)
                .min(Comparator.naturalOrder())
                .orElse(Long.MAX_VALUE);
    }

    @Override
    public boolean skips(long index) {
        return database.skips(index);
    }

    @Override
    public StateHashes hashes() {
        return hashes;
    }

    /** Returns the check that every user of the file tells of its errors. */
    public DamageCheck damage() {
        return hashes.damage();
    }

    @Override
    public String mathFingerprint() {
        try {
            return MathFingerprint.ofThisMachine();
        } catch (SQLException e) {
            throw new NodeFault("can't test SQLite's math functions on this machine: " + SqlErrors.message(e), e);
        }
    }

    @Override
    public void onFullDisk(DiskSpaceWaiter waiter) {
        applier.onFullDisk(waiter);
    }

    OpenDatabase database() {
        return database;
    }

    /**
     * Turns off content hashes, for when nobody will ask for them. An entry could otherwise cause a useless full read.
     */
    void suspendHashes() {
        hashes.suspend();
    }

    /** Returns the hash of the results of all entries so far. It is equal on nodes that applied the same entries. */
    public long runningHash() {
        return database.state().runningHash();
    }

    /** Returns a hash of the results of a recent entry, which a restore gets too. Thread-safe. */
    public OptionalInt outcomeOf(long index) {
        return applier.outcomes().get(index);
    }

    /**
     * Applies a batch in one transaction, except for entries that need their own; each transaction commits separately.
     * So if a fault stops a batch, the entries before the faulty one may have been applied, as {@link #applied} shows.
     *
     * @return a result for each entry that was applied. There are fewer results than entries if a later entry can't be
     *     applied on this node. The caller then passes the rest again, and gets the failure if it recurs
     */
    @Override
    public List<List<StatementResult>> apply(List<CommittedEntry> batch) {
        gate.enterToApply();
        try {
            return applier.apply(batch);
        } finally {
            gate.leave();
            onApplied.run();
        }
    }

    /** Applies all entries, unlike {@link #apply}, which may stop before an entry that fails. */
    void applyAll(List<CommittedEntry> entries) {
        for (int done = 0; done < entries.size(); ) {
            done += apply(entries.subList(done, entries.size())).size();
        }
        afterResults();
    }

    /** Checkpoints without the write gate, so that transactions go on meanwhile. */
    @Override
    public void afterResults() {
        long frames = durable.observe(database.writer(), appliedIndex());
        Turn turn = backgroundSync.hasFailed() ? Turn.REMAINDER : backgroundCheckpoint.startIfDue(frames, limits());
        if (turn == Turn.REMAINDER || (turn == Turn.USUAL && frames >= WriteAheadLog.FRAMES_PER_CHECKPOINT)) {
            makeDurable();
        } else if (turn == Turn.USUAL) {
            backgroundSync.startIfDue(frames);
        }
    }

    @Override
    public List<StatementResult> applyAsFailed(CommittedEntry entry) {
        gate.enterToApply();
        try {
            return applier.applyAsFailed(entry);
        } finally {
            gate.leave();
        }
    }

    @Override
    public void interrupt() {
        SqliteConnections.interrupt(database.writer().connection());
    }

    /**
     * Returns the lock that a user of the file holds while it opens a connection. SQLite opens the file and its
     * write-ahead log one after the other, so it could otherwise combine a replaced file with the new one's log.
     */
    public Lock openingLock() {
        return database.openingLock();
    }

    /** Sets how long a write may run as an entry before this node proposes to give it up. There is no limit by default. */
    public void limitEntries(Duration work) {
        running.limit(work);
    }

    @Override
    public @Nullable ApplyActivity activity() {
        return running.activity();
    }

    @Override
    public void cancel(long index) {
        running.cancel(index);
    }

    @Override
    public @Nullable WriteBlocker writeBlocker() {
        return gate.blocker();
    }

    /** Registers another user of the file. Anything else that opens the file must be registered first. */
    public void addUser(FileUser user) {
        database.addUser(user);
    }

    @Override
    public AppliedPosition copyTo(Path target) throws IOException {
        try {
            return database.copyTo(target);
        } catch (IOException e) {
            damage().notice(e);
            throw e;
        }
    }

    /**
     * Copies the database as users know it, a SQLite file without Lightraft's own tables. Entries continue to be
     * applied meanwhile. Thread-safe.
     *
     * @param target a file that does not exist yet; the caller deletes it, even if this method fails
     */
    public void exportTo(Path target) throws IOException {
        copyTo(target);
        damage().checkCopy(target);
        DatabaseCopies.removeInternalTables(target);
    }

    @Override
    public AppliedPosition inspect(Path copy) throws IOException {
        return DatabaseCopies.inspect(copy);
    }

    @Override
    public AppliedPosition replaceWith(Path copy) throws IOException {
        try {
            database.replaceWith(copy);
            onApplied.run();
            return applied();
        } catch (SQLException e) {
            throw new NodeFault("can't replace " + file() + " with the snapshot: " + SqlErrors.message(e), e);
        }
    }

    @Override
    public long rewriteTo(Path target) throws IOException {
        try {
            return DatabaseCopies.rewrite(file(), target);
        } catch (IOException e) {
            damage().notice(e);
            throw e;
        }
    }

    /** A quarter of what makes the copy slow, as replaying takes longer than copying; less if the disk is getting full. */
    @Override
    public long bytesWorthACopy() {
        long slowBytes = Math.max(0, file().toFile().length() - QUICK_COPY_BYTES);
        return Math.min(slowBytes, Disks.freeBytesBeside(file())) / 4;
    }

    @Override
    public boolean onlyDeletes(byte[] command) {
        try {
            return Deletions.isOnly(CommandCodec.decode(ByteBuffer.wrap(command)));
        } catch (IllegalArgumentException ofALaterRelease) {
            return false;
        }
    }

    /** Returns the size of the file's free pages, which later rows reuse; 0 if it can't be read. Thread-safe. */
    public long reusableBytes() {
        return bytesOf("freelist_count");
    }

    /** Returns the size that the file has once all of the write-ahead log is in it; 0 if it can't be read. Thread-safe. */
    public long databaseBytes() {
        return bytesOf("page_count");
    }

    private long bytesOf(String countOfPages) {
        openingLock().lock();
        try (SQLiteConnection connection = SqliteConnections.openReadOnly(file())) {
            JdbcTemplate jdbc = SqliteConnections.jdbc(connection);
            long pages = requireNonNull(jdbc.queryForObject("PRAGMA " + countOfPages, Long.class));
            return pages * requireNonNull(jdbc.queryForObject("PRAGMA page_size", Long.class));
        } catch (SQLException | DataAccessException e) {
            return 0;
        } finally {
            openingLock().unlock();
        }
    }

    @Override
    public long durableIndex() {
        return durable.get();
    }

    @Override
    public boolean makeDurable() {
        try {
            boolean isDurable = backgroundSync.finish(SYNC_TIMEOUT)
                    && backgroundCheckpoint.isIdle()
                    && WriteAheadLog.checkpoint(database.writer());
            walRestart.checkNoWriteLost();
            return isDurable;
        } catch (DataAccessException | IOException | SQLException e) {
            if (e.getCause() instanceof SQLException sql && SqlErrors.isDiskFull(sql)) {
                return false; // the data stays in the write-ahead log, so the Raft log must keep its entries
            }
            throw new NodeFault("can't sync " + file() + " to disk", e);
        }
    }

    /** Closes the file. If no reader is open, the file is then complete without a {@code -wal}. */
    @Override
    public void close() {
        try {
            backgroundSync.close();
            backgroundCheckpoint.finish();
            walRestart.suspend();
            analyzer.close();
            damage().suspend();
            hashes.suspend();
            database.close();
        } catch (SQLException e) {
            throw new NodeFault("closing " + file() + " failed: " + SqlErrors.message(e), e);
        }
    }
}
