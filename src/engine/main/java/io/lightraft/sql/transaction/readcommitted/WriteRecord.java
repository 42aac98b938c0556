package io.lightraft.sql.transaction.readcommitted;

import io.lightraft.sql.analysis.StatementAnalysis;
import io.lightraft.sql.apply.Counts;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.memory.HeapCost;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.table.RunningHash;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.lock.RowLocks;
import io.lightraft.sql.transaction.outcome.Conflict;
import io.lightraft.sql.transaction.outcome.ConflictException;
import io.lightraft.sql.transaction.replay.ExpectedResult;
import io.lightraft.sql.transaction.replay.RecordCheck;
import io.lightraft.sql.transaction.replay.ReplayBudget;
import io.lightraft.sql.transaction.replay.TransactionConnection;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.rewrite.StatementPlanner;
import io.lightraft.sql.transaction.rowid.TransactionRowids;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What a READ COMMITTED transaction has written and locked. A record that can't be replayed is <em>pinned</em>: its
 * transaction keeps the database lock. Used by one thread at a time.
 */
public final class WriteRecord implements TransactionRecord {

    /**
     * The end of the statements for the log.
     *
     * @param counts what each node has after them. The session's differ after a statement that was not recorded
     */
    private record LogEnd(int statements, long bytes, long digest, Counts counts) {}

    /** All that ROLLBACK TO goes back to. */
    private record Savepoint(
            String name,
            LogEnd end,
            int steps,
            int hashes,
            int locks,
            int settings,
            boolean pinned,
            Set<String> writtenByTriggers,
            @Nullable Schema schema) {}

    /** What the meaning of a recorded write depends on. Statistics only change how it finds its rows. */
    private record Schema(List<String> definitions, Settings settings) {}

    private final SessionValues session;
    private final TransactionRowids rowids;
    private final RowLocks.Locker locker;
    private final ReadCommittedServices services;
    private final ReplayBudget budget = new ReplayBudget();
    private final RowHashes hashes = new RowHashes();
    private final List<byte[]> logged = new ArrayList<>();
    private final List<Savepoint> savepoints = new ArrayList<>();
    private final List<Statement> settings = new ArrayList<>();

    /** Those from before it was pinned. */
    private final Steps steps = new Steps();

    private LogEnd end;
    private Counts sessionCounts;
    private boolean pinned;
    private Set<String> writtenByTriggers = new HashSet<>();

    /** Null before its first write. */
    private @Nullable Schema schema;

    /** For a schema that the transaction has changed itself; null until they are needed. */
    private StatementPlanner.@Nullable Cache ownPlans;

    /** Read together with {@link #ownPlans}. */
    private List<SchemaObject> temporary = List.of();

    /** Creates an empty record. The session must have a rowid. */
    public WriteRecord(
            SessionValues session, TransactionRowids rowids, RowLocks.Locker locker, ReadCommittedServices services) {
        this.session = session;
        this.rowids = rowids;
        this.locker = locker;
        this.services = services;
        sessionCounts = new Counts(Objects.requireNonNull(session.rowid()), session.changes(), 0);
        end = new LogEnd(0, 0, 0, sessionCounts);
    }

    @Override
    public SessionValues session() {
        return session;
    }

    @Override
    public TransactionRowids rowids() {
        return rowids;
    }

    @Override
    public ReplayBudget budget() {
        return budget;
    }

    @Override
    public boolean isReplayable() {
        return !pinned;
    }

    @Override
    public long loggedBytes() {
        return end.bytes;
    }

    @Override
    public long heapBytes() {
        return HeapCost.ofArrays(logged.size(), end.bytes);
    }

    @Override
    public List<byte[]> command(IdempotencyKey key, long base) {
        List<byte[]> command = new ArrayList<>(logged.size() + 1);
        command.add(CommandCodec.encodeHead(
                new Command.Transaction(session, key, base, end.digest, logged.size(), List.of())));
        command.addAll(logged);
        return command;
    }

    @Override
    public RecordCheck checkOn(TransactionConnection connection) {
        return new StepReplay(this, connection);
    }

    /** Without foreign keys a row doesn't lock its parent, and deferred ones are checked only when it is applied. */
    @Override
    public boolean isCoveredByLocks() {
        Settings own = services.connections().settings(session);
        return !pinned
                && steps.areCoveredByLocks()
                && own.has(Setting.FOREIGN_KEYS)
                && !own.has(Setting.DEFER_FOREIGN_KEYS);
    }

    /** Whether COMMIT and ROLLBACK would be the same. */
    public boolean isEmpty() {
        return logged.isEmpty() && locker.count() == 0;
    }

    RowLocks.Locker locker() {
        return locker;
    }

    ReadCommittedServices services() {
        return services;
    }

    RowHashes hashes() {
        return hashes;
    }

    Steps steps() {
        return steps;
    }

    Counts logCounts() {
        return end.counts;
    }

    Counts sessionCounts() {
        return sessionCounts;
    }

    void setSessionCounts(Counts counts) {
        sessionCounts = counts;
    }

    /** Returns the tables whose rows may differ from replay to replay. The caller adds to them. */
    Set<String> writtenByTriggers() {
        return writtenByTriggers;
    }

    StatementAnalysis analysis(SqlText text) {
        return services.tables().analysis(services.connections().settings(session), text);
    }

    StatementPlanner planner(TransactionConnection connection) throws SQLException {
        if (!connection.hasChangedSchema()) {
            return services.plans().on(connection);
        } else if (ownPlans == null) {
            ownPlans = new StatementPlanner.Cache(SchemaCatalog.read(connection.sqlite()));
            temporary = SchemaReader.of(connection.sqlite()).temporaryObjects();
        }
        return new StatementPlanner(ownPlans, connection.sqlite());
    }

    /** Whether a TEMP object hides a table or is a trigger on it, which its plans don't know. */
    boolean hasTemporary(String table) {
        return ownPlans != null
                && temporary.stream()
                        .anyMatch(object -> AsciiCase.lower(object.table()).equals(table));
    }

    void willChangeSchema(TransactionConnection connection) {
        connection.willChangeSchema();
        ownPlans = null;
    }

    /** Ends a transaction that has written under another schema. One that only holds locks stays open. */
    void checkSchema(TransactionConnection connection) throws SQLException, ConflictException {
        if (schema != null && !schema.equals(schemaOf(connection))) {
            throw new ConflictException(Conflict.SCHEMA);
        }
    }

    private Schema schemaOf(TransactionConnection connection) throws SQLException {
        return new Schema(planner(connection).definitions(), connection.settings(session));
    }

    /** The transaction must hold the database lock. */
    void pin() {
        pinned = true;
    }

    void addCheck(Execution query, String sql) {
        keep(query, sql, new Step.Check());
    }

    /** Adds a statement for the log, which has run with the {@link #logCounts}. */
    void add(Execution write, String sql, Step.Role role) throws SQLException {
        byte[] encoded = CommandCodec.encode(write.recorded());
        long digest = RunningHash.fold(end.digest, logged.size(), List.of(write.result()));
        logged.add(encoded);
        end = new LogEnd(logged.size(), end.bytes + encoded.length, digest, write.after());
        if (role instanceof Step.Write && schema == null) {
            schema = schemaOf(write.connection());
        }
        budget.chargeMemory(encoded.length);
        keep(write, sql, role);
    }

    private void keep(Execution run, String sql, Step.Role role) {
        if (!pinned) {
            StatementResult result = run.result();
            steps.add(new Step(
                    run.recorded(),
                    sql,
                    run.before(),
                    ExpectedResult.of(result),
                    result instanceof StatementResult.Failed,
                    role));
            budget.chargeRun(run.steps(), run.recorded().statement(), result);
        }
    }

    void addSetting(Statement pragma) {
        settings.add(pragma);
    }

    /** Marks the present, after the SAVEPOINT itself was added. */
    void addSavepoint(String name) {
        savepoints.add(new Savepoint(
                name,
                end,
                steps.size(),
                hashes.size(),
                locker.count(),
                settings.size(),
                pinned,
                Set.copyOf(writtenByTriggers),
                schema));
    }

    OptionalInt findSavepoint(String name) {
        return IntStream.iterate(savepoints.size() - 1, i -> i >= 0, i -> i - 1)
                .filter(i -> savepoints.get(i).name.equals(name))
                .findFirst();
    }

    void release(int savepoint) {
        savepoints.subList(savepoint, savepoints.size()).clear();
    }

    /** Forgets what came after a savepoint, and releases its locks. Returns the settings, which must run again. */
    List<Statement> rollBackTo(int savepoint) {
        Savepoint saved = savepoints.get(savepoint);
        release(savepoint + 1);
        end = saved.end;
        logged.subList(end.statements, logged.size()).clear();
        steps.truncate(saved.steps);
        hashes.truncate(saved.hashes);
        locker.releaseAfter(saved.locks, new LockSet());
        pinned = saved.pinned;
        writtenByTriggers = new HashSet<>(saved.writtenByTriggers);
        schema = saved.schema;
        ownPlans = null;
        List<Statement> later = settings.subList(saved.settings, settings.size());
        List<Statement> lasting = List.copyOf(later);
        later.clear();
        return lasting;
    }
}
