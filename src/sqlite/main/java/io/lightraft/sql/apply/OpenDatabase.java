package io.lightraft.sql.apply;

import io.lightraft.common.Disks;
import io.lightraft.common.PrivateFiles;
import io.lightraft.node.api.state.StateMachine.AppliedPosition;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.DatabaseHandle;
import io.lightraft.sql.connection.FileUser;
import io.lightraft.sql.connection.NodeFault;
import io.lightraft.sql.connection.WorkMeter;
import io.lightraft.sql.connection.WriteAheadLog;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.feed.ChangeRecorder;
import io.lightraft.sql.schema.ForeignKey;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.table.AppliedState;
import io.lightraft.sql.table.IdempotencyStore;
import io.lightraft.sql.table.InternalTables;
import io.lightraft.sql.table.LineageTable;
import io.lightraft.sql.table.RunningHash;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.support.JdbcUtils;

/**
 * The database file as the apply worker has it open: the writing connection, the command executor, and the state read
 * from the file. All of these are recreated when the file is replaced. Confined to the apply worker, except for the
 * path, the getters of the volatile fields, the listener and the list of the file's other users, and making copies.
 */
final class OpenDatabase {

    private final Path file;
    private final DatabaseHandle handle;
    private final WorkMeter meter = new WorkMeter();
    private final List<FileUser> users = new CopyOnWriteArrayList<>();
    /** Keeps the file from being replaced while it is copied. A copy holds the read lock. */
    private final ReadWriteLock replaceLock = new ReentrantReadWriteLock();
    /** See {@link SqliteStateMachine#openingLock}. */
    private final ReadWriteLock opening = new ReentrantReadWriteLock();

    private volatile ClusterLimits limits;
    private volatile String lineage;
    private volatile int rulesVersion;
    private volatile Map<String, String> registry = Map.of();
    private volatile WriteConnection writer;
    private final WrittenRows writtenRows = new WrittenRows();
    private volatile ObjLongConsumer<String> onRowWritten = (table, rowid) -> {};
    private volatile Predicate<String> needsRows = table -> false;
    private CommandExecutor executor;
    private IdempotencyStore keys;
    private final AtomicLong shownIndex = new AtomicLong();
    private volatile AppliedState state;
    private volatile Set<Long> skips;
    private volatile long schemaVersion;
    private volatile boolean deferredKeys;
    private boolean virtualTables;

    private OpenDatabase(WriteConnection first) throws SQLException {
        file = first.file();
        handle = new DatabaseHandle(file);
        use(first, UnaryOperator.identity());
    }

    /** Opens the file; see {@link SqliteStateMachine#open}. */
    static OpenDatabase open(Path file, ClusterLimits seed) {
        WriteConnection writer = null;
        try {
            PrivateFiles.createDirectories(Disks.directoryOf(file));
            DatabaseCopies.finishReplacement(file);
            writer = new WriteConnection(PrivateFiles.ensure(file), seed);
            return new OpenDatabase(writer);
        } catch (IOException | SQLException | IllegalStateException | DataAccessException e) {
            JdbcUtils.closeConnection(writer == null ? null : writer.connection());
            boolean isDamaged = NestedExceptionUtils.getMostSpecificCause(e) instanceof SQLException sql
                    && SqlErrors.isDamagedFile(sql);
            String advice = isDamaged
                    ? ". If the other nodes work, move this node's files away, and it is rebuilt from them: docs/members.md#replacing-a-lost-disk"
                    : "";
            throw new NodeFault("can't open the database " + file + ": " + NodeFault.reason(e) + advice, e);
        }
    }

    private void connect() throws SQLException {
        use(new WriteConnection(file, limits), UnaryOperator.identity());
    }

    /**
     * Takes a new connection, and reads the state through it.
     *
     * @param functions given the rules in force, returns those whose SQL functions the connection gets
     */
    private void use(WriteConnection opened, UnaryOperator<Rules> functions) throws SQLException {
        writer = opened;
        writer.reportTo(meter);
        writer.number("PRAGMA wal_autocheckpoint = 0"); // see WriteAheadLog
        writer.number("PRAGMA journal_size_limit = -1");
        InternalTables.prepare(writer, writer.limits());
        limits = InternalTables.readLimits(writer.jdbc());
        writer.use(limits);
        executor = new CommandExecutor(writer, true, functions);
        executor.countIn(writtenRows);
        writer.onRowWritten((table, rowid) -> onRowWritten.accept(table, rowid));
        writer.requireRowsOf(table -> needsRows.test(table));
        keys = new IdempotencyStore(writer);
        state = InternalTables.readState(writer.jdbc());
        skips = new HashSet<>(writer.jdbc().queryForList("SELECT entry_index FROM _lightraft_skips", Long.class));
        rulesVersion = InternalTables.version(writer.jdbc());
        lineage = LineageTable.latest(writer.jdbc());
        readRegistry();
        readSchemaAnew();
    }

    void readRegistry() {
        registry = InternalTables.registry(writer.jdbc());
        limits = InternalTables.readLimits(writer.jdbc()); // some settings are stored in the registry
    }

    Path file() {
        return file;
    }

    WorkMeter meter() {
        return meter;
    }

    DatabaseHandle handle() {
        return handle;
    }

    ClusterLimits limits() {
        return limits;
    }

    /** See {@link LineageTable#latest}. */
    String lineage() {
        return lineage;
    }

    /** The version of the rules in force; see {@link InternalTables#raise}. */
    int rulesVersion() {
        return rulesVersion;
    }

    /** See {@link InternalTables#registry}. */
    Map<String, String> registry() {
        return registry;
    }

    WriteConnection writer() {
        return writer;
    }

    CommandExecutor executor() {
        return executor;
    }

    IdempotencyStore keys() {
        return keys;
    }

    /** Returns the state after the last entry that was committed to the file. */
    AppliedState state() {
        return state;
    }

    /** See {@link SqliteStateMachine#shownIndex}. */
    long shownIndex() {
        return Math.max(shownIndex.get(), state.index());
    }

    /** Call it before the commit that lets readers see an entry. */
    void willShow(long index) {
        shownIndex.accumulateAndGet(index, Math::max);
    }

    /** Records the state that was just committed to the file. */
    void committed(AppliedState newState) {
        state = newState;
        if (LineageTable.isIncomplete(lineage)) {
            // The rules come first: a complete lineage tells other threads that they are the cluster's.
            rulesVersion = InternalTables.version(writer.jdbc());
            lineage = LineageTable.latest(writer.jdbc());
        }
    }

    /**
     * Call it before each command, outside a transaction. A write that waited for a new cluster's first leader precedes
     * the command that names the rules. It must mean the same on a node of any release that replays the log.
     */
    void chooseFirstRules(Command command) throws SQLException {
        boolean comesFirst = LineageTable.isIncomplete(lineage) && !(command instanceof Command.RaiseRules);
        if (comesFirst && rulesVersion > Rules.UNTIL_NAMED.version()) {
            writer.begin();
            InternalTables.downgradeForNewCluster(writer, Rules.UNTIL_NAMED.version());
            writer.commit();
            reopen();
        }
    }

    /** Writes the initial state of a new cluster. It is synced, because the log relies on it and can't replay it. */
    void bootstrap(AppliedPosition beginning) throws SQLException {
        writer.execute("PRAGMA synchronous = FULL");
        writer.begin();
        bootstrap(beginning, LineageTable.first(beginning.confState()));
        write(state.at(beginning, RunningHash.of(limits)), beginning);
        writer.execute("PRAGMA synchronous = NORMAL");
    }

    /** Makes the current content the initial state of a new cluster with another lineage. */
    void recover(AppliedPosition beginning, UUID newLineage) throws SQLException {
        writer.begin();
        bootstrap(beginning, newLineage);
        if (new Rules(rulesVersion).hasChangeFeed()) {
            // Consumers may have passed on changes that are lost. The other nodes copy this state, so it may use the
            // clock.
            ChangeRecorder.appendResets(
                    writer,
                    new ChangeRecorder.Entry(
                            beginning.index(),
                            newLineage.getLeastSignificantBits(),
                            System.currentTimeMillis(),
                            state.logClockMillis()));
        }
        write(state.at(beginning, state.runningHash()), beginning);
    }

    private void bootstrap(AppliedPosition beginning, UUID newLineage) throws SQLException {
        LineageTable.begin(writer, beginning, newLineage);
        lineage = newLineage.toString();
    }

    private void write(AppliedState newState, AppliedPosition beginning) throws SQLException {
        InternalTables.write(writer, beginning.members());
        InternalTables.write(writer, newState);
        writer.commit();
        state = newState;
    }

    /** Returns the indexes of the entries that are applied as no-ops. */
    Set<Long> skipped() {
        return skips;
    }

    boolean skips(long index) {
        return skips.contains(index);
    }

    /** Returns {@code PRAGMA schema_version}, as of the last {@link #readSchemaAnew}. */
    long schemaVersion() {
        return schemaVersion;
    }

    /** Whether the schema has keys that are checked at COMMIT, as of the last {@link #readSchemaAnew}. */
    boolean hasDeferredKeys() {
        return deferredKeys;
    }

    /** Whether the schema has virtual tables, as of the last {@link #readSchemaAnew}. */
    boolean hasVirtualTables() {
        return virtualTables;
    }

    /**
     * Rereads the schema and its statistics. Call this after each change to them, so that this connection plans queries
     * like a fresh one on a restarted node. Otherwise it might, for example, keep a table size from a dropped index,
     * and join tables in another order.
     */
    void readSchemaAnew() throws SQLException {
        writer.settings().use(Settings.NONE); // reverse_unordered_selects would reverse the statistics too
        writer.execute("PRAGMA writable_schema = RESET");
        meter.schemaLoad();
        writer.use(limits); // the limits depend on the longest definition
        schemaVersion = writer.number("PRAGMA main.schema_version");
        List<SchemaObject> objects = SchemaReader.of(writer.connection()).objects();
        deferredKeys = objects.stream().map(SchemaObject::sql).anyMatch(ForeignKey::anyIsDeferredIn);
        virtualTables = objects.stream().anyMatch(SchemaObject::isVirtualTable);
    }

    void onRowWritten(Predicate<String> tables, ObjLongConsumer<String> listener) {
        needsRows = tables;
        onRowWritten = listener;
    }

    WrittenRows writtenRows() {
        return writtenRows;
    }

    Lock openingLock() {
        return opening.readLock();
    }

    /** Registers another user of the file, to be suspended while the file is replaced. */
    void addUser(FileUser user) {
        users.add(user);
    }

    /** See {@link io.lightraft.node.api.state.StateFile#copyTo}. */
    AppliedPosition copyTo(Path target) throws IOException {
        replaceLock.readLock().lock();
        try {
            return DatabaseCopies.copy(file, target, limits);
        } finally {
            replaceLock.readLock().unlock();
        }
    }

    /** Replaces the file with another one, after all other users have stopped using it. */
    void replaceWith(Path other) throws IOException, SQLException {
        DatabaseHandle old = new DatabaseHandle(file);
        replaceLock.writeLock().lock();
        try {
            users.forEach(FileUser::suspend);
            closeFile();
            old.keepBlocks();
            opening.writeLock().lock();
            try {
                DatabaseCopies.replace(file, other);
                connect();
            } finally {
                opening.writeLock().unlock();
            }
            users.forEach(FileUser::resume);
        } finally {
            replaceLock.writeLock().unlock();
            old.release();
        }
    }

    /** Reopens the file, to apply new limits or to discard state that only this connection has. */
    void reopen() throws SQLException {
        closeConnection();
        connect();
    }

    /** Reopens the file for one transaction, with the SQL functions of rules that are not in force yet. */
    void reopenWithFunctionsOf(Rules raised) throws SQLException {
        closeConnection();
        use(new WriteConnection(file, limits), inForce -> raised);
        writer.markForReopen();
    }

    /**
     * Closes the file. If no reader is open, the file is then complete without a {@code -wal}, unless the disk is too
     * full for that.
     */
    void close() throws SQLException {
        try {
            WriteAheadLog.truncate(writer);
        } catch (SQLException | RuntimeException e) {
            try {
                closeFile();
            } catch (SQLException closing) {
                e.addSuppressed(closing);
            }
            throw e;
        }
        closeFile();
    }

    private void closeFile() throws SQLException {
        try {
            closeConnection();
        } finally {
            handle.release();
        }
    }

    private void closeConnection() throws SQLException {
        WriteConnection closing = writer;
        try (closing) {
            executor.close();
        }
    }
}
