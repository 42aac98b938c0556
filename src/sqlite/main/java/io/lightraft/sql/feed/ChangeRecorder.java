package io.lightraft.sql.feed;

import io.lightraft.sql.command.ReachedRows;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.Cleanup;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.function.StepBudget;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.table.RunningHash;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.FeedPragma;
import io.lightraft.sql.text.SqlHead;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The feed's part of one writing connection. Whoever runs statements calls {@link #beforeStatement} and {@link
 * #afterStatement} around each. The applier also marks where entries and transactions end, which appends their changes.
 * Any method may change SQLite's {@code changes()} and {@code last_insert_rowid()}, unless it says otherwise. Confined
 * to the connection's user.
 */
public final class ChangeRecorder implements AutoCloseable {

    /**
     * The log entry that is being applied.
     *
     * @param timeMillis the leader's clock, which readers see
     * @param logMillis the log's clock, which never goes back; changes expire by it
     */
    public record Entry(long index, long seed, long timeMillis, long logMillis) {}

    /** Takes the rows of a watched table that are written without setting off its triggers. */
    public interface Rows {
        /** Announces a row by its rowid, which is null if the table has none, and its primary key. */
        void willChange(List<@Nullable Object> identity) throws SQLException;
    }

    private static final Set<String> DEFINITIONS = Set.of("CREATE", "ALTER", "DROP");

    private final WriteConnection writer;
    private final Rules rules;
    private final boolean enabled;
    private final WatchedSchema schema;
    private final RowCapture capture;
    private final FeedCommands commands;
    private final ChangeLog log;
    /** Null until the first entry begins, and always under rules without a feed. */
    private @Nullable Entry entry;

    /** Whether triggers that the schema doesn't show may delete rows by REPLACE. */
    private boolean otherTriggersReplace;

    private long numberBeforeEntry;
    private long bytesBeforeEntry;

    /**
     * Creates the triggers of the watched tables. No transaction may be open.
     *
     * @param records false if the connection's writes are always rolled back; its triggers then do nothing
     */
    public ChangeRecorder(WriteConnection writer, Rules rules, StepBudget budget, boolean records) throws SQLException {
        this.writer = writer;
        this.rules = rules;
        enabled = rules.hasChangeFeed();
        schema = new WatchedSchema(writer, rules);
        capture = new RowCapture(writer, schema, budget, records);
        commands = new FeedCommands(writer, schema, rules);
        log = new ChangeLog(writer);
        if (enabled) {
            schema.open();
        }
    }

    /** Appends a reset for each watched table, because a load, a restore or a recovery replaces the database. */
    public static void appendResets(WriteConnection writer, Entry entry) throws SQLException {
        ChangeLog log = new ChangeLog(writer);
        log.load();
        log.beginTransaction();
        for (String table : new StoredChanges(writer.connection()).watched()) {
            log.append(entry, Change.Op.RESET, Change.Layout.withoutColumns(table));
        }
    }

    /** Begins an attempt at an entry, and forgets what an earlier attempt has left. */
    public void beginEntry(Entry begun) throws SQLException {
        if (enabled) {
            entry = begun;
            forgetTransaction();
            log.load();
            numberBeforeEntry = log.newestNumber();
            bytesBeforeEntry = log.totalBytes();
        }
    }

    /** Whether any table is watched, or was on this connection. */
    public boolean isWatching() {
        return !schema.isEmpty();
    }

    public boolean watches(String table) throws SQLException {
        return isWatching()
                && new StoredChanges(writer.connection())
                        .watched().stream().map(AsciiCase::lower).anyMatch(AsciiCase.lower(table)::equals);
    }

    /** Empty unless the table's changes are recorded. */
    public Optional<Rows> rowsOf(String table) throws SQLException {
        if (schema.isEmpty()) {
            return Optional.empty();
        }
        schema.refresh();
        return capture.rowsOf(table);
    }

    /**
     * Captures nothing of rows that other TEMP triggers skip, until the result is closed. Nodes may run those before or
     * after the capture triggers. A table whose rows can't be told apart here gets a reset in any case.
     */
    public Cleanup ignoreRowsBeyond(List<ReachedRows> reach) {
        capture.ignoreRowsBeyond(reach);
        return () -> {
            capture.ignoreRowsBeyond(List.of());
            reach.forEach(rows -> schema.resetIfUnlisted(rows.table()));
        };
    }

    /** Expects triggers that the schema doesn't show, until the result is closed. */
    public Cleanup runsTriggers(List<SchemaObject> triggers) {
        otherTriggersReplace =
                isWatching() && triggers.stream().map(SchemaObject::sql).anyMatch(schema::mayReplace);
        return () -> otherTriggersReplace = false;
    }

    /** Leaves the session's counts alone. */
    public void beforeStatement(String sql, SqlHead head) throws SQLException {
        if (schema.isEmpty()) {
            return;
        }
        schema.refresh();
        capture.beforeStatement(otherTriggersReplace || schema.mayReplace(sql));
        if (DEFINITIONS.contains(head.verb()) || head.isSchemaTable()) {
            schema.invalidate();
        }
        // The capture triggers would block DROP COLUMN, and follow a renamed table. DROP TABLE needs them, as its
        // cascades are changes.
        if (head.verb().equals("ALTER") && head.table() != null) {
            CaptureTriggers.drop(writer.connection(), head.table());
        }
    }

    /**
     * Checks a statement that has run. Leaves the session's counts alone.
     *
     * @return its result, or a failure if it must be undone
     * @throws SQLException if the statement failed only because its changes could not be captured
     */
    public StatementResult afterStatement(SqlHead head, StatementResult result) throws SQLException {
        capture.checkFault();
        boolean hasDefined = DEFINITIONS.contains(head.verb()) && !(result instanceof StatementResult.Failed);
        if (!hasDefined || !isWatching()) {
            return result;
        }
        return commands.checkTriggers() instanceof StatementResult.Failed refusal ? refusal : result;
    }

    /** Whether this is one of the pragmas for {@link #run}. Under older rules SQLite gets them, and ignores them. */
    public boolean handles(SqlHead head) {
        return enabled && FeedPragma.of(head) != null;
    }

    /** Runs a pragma. Returns its failure, or {@link StatementResult#NOTHING} on success. */
    public StatementResult run(String sql, SqlHead head, long timeMillis) throws SQLException {
        String argument = FeedPragma.argument(sql);
        return switch (Objects.requireNonNull(FeedPragma.of(head))) {
            case WATCH -> commands.watch(argument);
            case UNWATCH -> commands.unwatch(argument);
            case CONSUMED -> {
                log.forgetConsumers();
                yield commands.consumed(argument, timeMillis);
            }
        };
    }

    /** Whether the watched tables may have changed on this connection, so that others lack triggers. */
    public boolean hasChangedTriggers() {
        return schema.mayNeedRefresh();
    }

    /** Whether {@link #endTransaction} has anything to do. */
    public boolean hasPending() {
        return schema.isAffected() || schema.mayNeedRefresh();
    }

    /** Appends the net changes since the last transaction ended. No savepoint may be rolled back past this call. */
    public void endTransaction() throws SQLException {
        schema.refresh();
        if (!schema.isAffected()) {
            return;
        }
        Entry current = Objects.requireNonNull(entry);
        List<Watch> affected = schema.affected();
        log.beginTransaction();
        appendTableEvents(current, affected);
        boolean fits = capture.forEachChange((op, layout, before, after) -> {
            log.append(current, op, layout, before, after);
            return !log.isTransactionOversized();
        });
        if (!fits) {
            // Readers get a reset for each table instead of its rows.
            log.undoTransaction();
            for (Watch watch : affected) {
                watch.needsReset |= watch.rowsTouched;
            }
            appendTableEvents(current, affected);
        }
        forgetTransaction();
    }

    private void appendTableEvents(Entry current, List<Watch> affected) throws SQLException {
        for (Watch watch : affected) {
            if (watch.isReset()) {
                log.append(current, Change.Op.RESET, Change.Layout.withoutColumns(watch.name));
            } else if (watch.columnsChanged) {
                log.append(
                        current,
                        Change.Op.SCHEMA,
                        Objects.requireNonNull(watch.table).usualLayout());
            }
        }
    }

    /** Ends a transaction that was rolled back completely. Leaves the session's counts alone. */
    public void discardTransaction() throws SQLException {
        schema.refresh();
        forgetTransaction();
    }

    private void forgetTransaction() throws SQLException {
        if (schema.isAffected()) {
            schema.forgetTransaction();
            capture.forgetTransaction();
        }
    }

    /** Ends an entry whose statements ran: ends its last transaction, and trims the feed. */
    public void endEntry() throws SQLException {
        if (entry != null) {
            endTransaction();
            log.trim(entry.logMillis(), log.totalBytes() - bytesBeforeEntry, rules);
        }
    }

    /**
     * Adds the number and size of the changes of the entry that was applied last to a running hash. Their values are
     * left out, as the last digits of a computed number may differ between processors.
     */
    public long foldInto(long hash, long index) {
        boolean hasChanges = entry != null && entry.index() == index && log.newestNumber() != numberBeforeEntry;
        return hasChanges ? RunningHash.foldValues(hash, log.newestNumber(), log.totalBytes()) : hash;
    }

    @Override
    public void close() throws SQLException {
        capture.forgetTransaction();
    }
}
