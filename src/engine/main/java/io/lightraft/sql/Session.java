package io.lightraft.sql;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.api.UserLimits;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.feed.read.ChangeFeed;
import io.lightraft.sql.feed.read.FeedClient;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.RequestKey;
import io.lightraft.sql.text.Isolation;
import io.lightraft.sql.text.RelationSizes;
import io.lightraft.sql.text.SqlText.Kind;
import io.lightraft.sql.text.TransactionControl;
import io.lightraft.sql.transaction.protocol.TransactionStatus;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One client's state: the values that SQLite keeps per connection, carried across the cluster. Confined to one request
 * at a time. Between BEGIN and COMMIT it has an open transaction, so it must be closed if it ends early.
 */
public final class Session {

    /** The session's last_insert_rowid(). Null means the value that the previous write left, whoever made it. */
    private @Nullable Long lastInsertRowid = 0L;

    private long rowsAffected;
    private long totalAffected;
    private @Nullable Settings settings;
    /** Whether PRAGMA optimize has yet to take effect. */
    private boolean optimizePending;

    private StatisticsChange statisticsChange = StatisticsChange.Simple.NONE;

    private boolean foreignKeysByDefault;
    private boolean readOnly;
    private Isolation isolation = Isolation.SERIALIZABLE;
    private UserLimits limits = UserLimits.NONE;

    private @Nullable OpenTransaction transaction;

    private @Nullable RequestKey key;

    /** The sizes of the views and tables that the current statements or the open transaction have created. */
    private @Nullable RelationSizes createdRelations;

    /** How long the session has waited for changes, which doesn't count as the duration of its requests. */
    private long waitedNanos;

    /** How long its statements have waited instead of running. */
    private long heldUpNanos;

    private StatementMeter meter = StatementMeter.NONE;

    private long lockingWrites;

    private @Nullable FeedClient feedClient;

    /** Lets other threads cancel the running statement; null if none runs. */
    private volatile @Nullable Runnable canceller;

    private volatile @Nullable ReaderLease reading;
    private volatile boolean abandoned;
    private volatile boolean runsOnLease;

    private Supplier<String> user = () -> "this node";
    private BooleanSupplier isLoginValid = () -> true;

    public Session() {}

    /** Creates a session that begins with the given settings instead of the cluster's. */
    public Session(Settings settings) {
        beginWith(settings);
    }

    /** Whether the session follows the cluster's settings, and is free to begin with others. */
    boolean hasNoSettings() {
        return settings == null && !isInTransaction();
    }

    void beginWith(Settings defaults) {
        settings = defaults;
        foreignKeysByDefault = defaults.has(Setting.FOREIGN_KEYS);
    }

    /** What a session keeps between transactions. Another node can continue the session from it. */
    public record State(
            long lastInsertRowid, long changes, Settings settings, boolean foreignKeysByDefault, Isolation isolation) {
        public State(long lastInsertRowid, long changes, Settings settings, boolean foreignKeysByDefault) {
            this(lastInsertRowid, changes, settings, foreignKeysByDefault, Isolation.SERIALIZABLE);
        }
    }

    /** Continues a session that began on another node. */
    public Session(State state) {
        lastInsertRowid = state.lastInsertRowid;
        rowsAffected = state.changes;
        settings = state.settings;
        foreignKeysByDefault = state.foreignKeysByDefault;
        isolation = state.isolation;
    }

    /** Returns the state of a session that has settings of its own. */
    public State state() {
        return new State(
                lastInsertRowid(), rowsAffected, Objects.requireNonNull(settings), foreignKeysByDefault, isolation);
    }

    /** Sets whether the session's user may only read. It works like PRAGMA query_only, but SQL can't change it. */
    public void forbidWrites(boolean forbidden) {
        readOnly = forbidden;
    }

    /** Gives this session the user of another, with the role and the limits that this user has now. */
    public void actFor(Session owner) {
        readOnly = owner.readOnly;
        limits = owner.limits;
        user = owner.user;
        isLoginValid = owner.isLoginValid;
    }

    /** Sets the isolation of a plain BEGIN, and of writes outside of transactions. */
    public void useIsolation(Isolation level) {
        isolation = level;
    }

    Isolation isolation() {
        return isolation;
    }

    interface Body {
        void run() throws IOException;
    }

    /** Runs a transaction that has arrived whole, and so is one write, with the isolation of its BEGIN. */
    void runAs(TransactionControl begin, Body transaction) throws IOException {
        Isolation own = isolation;
        isolation = begin.isolation(own);
        try {
            transaction.run();
        } finally {
            isolation = own;
        }
    }

    /** Sets the limits of the session's user. */
    public void limitTo(UserLimits ofUser) {
        limits = ofUser;
    }

    FeedClient feedClient(ChangeFeed feed) {
        if (feedClient == null) {
            feedClient = feed.newClient();
        }
        return feedClient;
    }

    /** Gives up the names of consumers that the session holds. */
    void releaseClaims() {
        if (feedClient != null) {
            feedClient.close();
        }
    }

    UserLimits limits() {
        return limits;
    }

    /** Sets who uses the session, and from where. The supplier is called only when the log needs it. */
    public void usedBy(Supplier<String> newUser) {
        user = newUser;
    }

    /** Sets how to check again the login with which the session's request was admitted. */
    public void checkLoginWith(BooleanSupplier isValid) {
        isLoginValid = isValid;
    }

    /**
     * Call it once a query has its snapshot, and before the client sees a row. The query may have waited since its login
     * was checked, and must not show what was written after its user was removed.
     *
     * @throws ReplicaException.Rejected if the login is no longer valid
     */
    void checkLogin() {
        if (!isLoginValid.getAsBoolean()) {
            throw new ReplicaException.Rejected(
                    "the login is no longer valid, so the query was refused. Log in again.");
        }
    }

    /** Like {@link #checkLogin}, for the rows of a write that can no longer be refused. */
    void checkLoginAfterWrite() {
        if (!isLoginValid.getAsBoolean()) {
            throw new ReplicaException.OutcomeUnknown("outcome unknown: the login is no longer valid, so the result"
                    + " of the write is withheld. Log in again, and check before retrying.");
        }
    }

    public String user() {
        return user.get();
    }

    boolean isReadOnly() {
        return readOnly;
    }

    /** SQLite's last_insert_rowid(). */
    public long lastInsertRowid() {
        return lastInsertRowid == null ? 0 : lastInsertRowid;
    }

    /** SQLite's changes(): how many rows the last INSERT, UPDATE or DELETE changed. */
    public long rowsAffected() {
        return rowsAffected;
    }

    /** How many rows all of the session's statements have changed, not counting changes by triggers. */
    public long totalRowsAffected() {
        return totalAffected;
    }

    /** Called before statements are checked. What earlier ones created matters only within their transaction. */
    void beginStep() {
        if (!isInTransaction()) {
            createdRelations = null;
            statisticsChange = StatisticsChange.Simple.NONE;
        }
    }

    StatisticsChange statisticsChange() {
        return statisticsChange;
    }

    void setStatisticsChange(StatisticsChange change) {
        statisticsChange = change;
    }

    /** Returns the sizes of the views and tables that the session has just created; null if there are none. */
    @Nullable
    RelationSizes createdRelations() {
        return createdRelations;
    }

    void setCreatedRelations(RelationSizes relations) {
        createdRelations = relations;
    }

    long waitedNanos() {
        return waitedNanos;
    }

    void addWait(long nanos) {
        waitedNanos += nanos;
    }

    long heldUpNanos() {
        return heldUpNanos;
    }

    void addHeldUp(long nanos) {
        heldUpNanos += nanos;
    }

    /** Returns what measures the statements that are running. */
    StatementMeter meter() {
        return meter;
    }

    void useMeter(StatementMeter newMeter) {
        meter = newMeter;
    }

    void requestOptimize() {
        optimizePending = true;
    }

    boolean wantsToOptimize() {
        return optimizePending;
    }

    /** Whether a PRAGMA optimize should take effect now: once, and not within a transaction. */
    boolean takeOptimizeRequest() {
        if (!optimizePending || isInTransaction()) {
            return false;
        }
        optimizePending = false;
        return true;
    }

    /** Returns the values to send with the session's next command. */
    SessionValues values() {
        return new SessionValues(lastInsertRowid, rowsAffected, settings);
    }

    /**
     * Makes the session inherit last_insert_rowid() from the previous write, whoever made it, unless it has its own.
     * This is for clients that keep no session between requests, and expect what a shared connection does.
     */
    void inheritRowid() {
        if (lastInsertRowid() == 0) {
            lastInsertRowid = null;
        }
    }

    /**
     * @param ofCluster used if this session has no settings of its own
     */
    Settings settings(Settings ofCluster) {
        Settings own = settings == null ? ofCluster : settings;
        return readOnly ? own.with(Setting.QUERY_ONLY, true) : own;
    }

    /**
     * Applies the setting that a statement changes, if any.
     *
     * @param inTransaction whether a transaction is open; SQLite ignores foreign_keys then
     */
    void set(ParsedStatement statement, Settings ofCluster, boolean inTransaction) {
        Setting setting = statement.text().setting();
        boolean isIgnored = inTransaction && setting == Setting.FOREIGN_KEYS;
        if (setting == null || isIgnored) {
            return;
        }
        boolean on = statement.text().on();
        if (settings == null) {
            beginWith(ofCluster);
        }
        Settings before = Objects.requireNonNull(settings);
        // Switching foreign keys off and on again only restores the default. It doesn't count as asking for them.
        boolean asksForForeignKeys = setting == Setting.FOREIGN_KEYS && on && before.has(setting);
        if (asksForForeignKeys) {
            foreignKeysByDefault = false;
        }
        settings = before.with(setting, on);
    }

    /** Whether foreign keys are on although the session has not asked for them. */
    boolean hasForeignKeysByDefault(Settings ofCluster) {
        return (settings == null || foreignKeysByDefault) && settings(ofCluster).has(Setting.FOREIGN_KEYS);
    }

    /**
     * Sets the idempotency key of the request that begins. The request may then make one write or COMMIT.
     *
     * @param text identifies that write if it is sent again, to any node and session; null for none
     */
    public void useKey(@Nullable String text) {
        key = text == null ? null : new RequestKey(text);
    }

    /**
     * Returns the key for statements that begin with this one. Null if the request has none, or if they continue or end
     * a transaction: then the key is kept for its COMMIT.
     */
    @Nullable
    RequestKey keyFor(ParsedStatement first) {
        return isInTransaction() || first.control().ends() ? null : key;
    }

    boolean hasKey() {
        return key != null;
    }

    /** Takes the key for the COMMIT that is about to run; null if the request has none. */
    @Nullable
    IdempotencyKey takeKey() {
        try {
            return key == null ? null : IdempotencyKey.ofCommit(key.take());
        } catch (IllegalArgumentException e) {
            throw new ReplicaException.Rejected(String.valueOf(e.getMessage()));
        }
    }

    @Nullable
    OpenTransaction transaction() {
        return transaction;
    }

    void enterTransaction(OpenTransaction open) {
        transaction = open;
    }

    void leaveTransaction() {
        transaction = null;
        transactionEnded();
    }

    /** Whether the session has begun a transaction and not yet ended it with COMMIT or ROLLBACK. */
    public boolean isInTransaction() {
        return transaction != null;
    }

    /** Whether a transaction is open that runs on the leader. Under READ COMMITTED it does once it writes or locks. */
    public boolean isInLeaderTransaction() {
        return transaction != null && !transaction.readOnly && !transaction.isLocal();
    }

    /** Whether each statement of the open transaction costs a follower a round trip to the leader. */
    public boolean dependsOnLeader() {
        return isInLeaderTransaction() || (transaction != null && transaction.readsAskLeader);
    }

    /** How many of its auto-commit writes have run as transactions on the leader, in order to lock rows. */
    public long lockingWrites() {
        return lockingWrites;
    }

    void countLockingWrite() {
        lockingWrites++;
    }

    /** Whether a transaction is open for which COMMIT and ROLLBACK are the same: it has only read, and not failed. */
    public boolean hasOnlyRead() {
        return transactionStatus() == TransactionStatus.READING;
    }

    /** Whether the leader is running a statement of a transaction with a lease. May be called by any thread. */
    public boolean runsOnLease() {
        return runsOnLease;
    }

    void setRunsOnLease(boolean runs) {
        runsOnLease = runs;
    }

    public TransactionStatus transactionStatus() {
        OpenTransaction open = transaction;
        if (open == null) {
            return TransactionStatus.NONE;
        }
        return open.failure == null ? open.client.status() : TransactionStatus.FAILED;
    }

    /**
     * Sets how to cancel the running statement.
     *
     * @param newCanceller may be called by any thread; null once nothing runs
     */
    public void setCanceller(@Nullable Runnable newCanceller) {
        canceller = newCanceller;
        if (abandoned) {
            cancel();
        }
    }

    /** Notes the reader on which a query runs, which {@link #cancel} interrupts; null once it has ended. */
    void readsOn(@Nullable ReaderLease lease) {
        reading = lease;
        setCanceller(lease == null ? null : lease::expire);
    }

    /** Whether a query is running on this node's own file, and has time left. May be called by any thread. */
    public boolean isReading() {
        ReaderLease lease = reading;
        return lease != null && !lease.isOver();
    }

    /** Cancels the running statement, and those that have yet to start. May be called by any thread. */
    public void abandon() {
        abandoned = true;
        cancel();
    }

    /** Cancels the running statement, if any, because the client is gone. May be called by any thread. */
    public void cancel() {
        Runnable running = canceller;
        if (running != null) {
            running.run();
        }
    }

    /** Passes a complete result on to a sink, and updates the session's row counts and last rowid from it. */
    void deliver(ParsedStatement statement, StatementResult result, ResultSink sink) throws IOException {
        Kind kind = statement.kind();
        if (result instanceof StatementResult.Failed failed) {
            deliverFailure(failed, sink);
        } else if (kind == Kind.NOTHING || kind == Kind.SETTING || kind == Kind.CONTROL) {
            sink.nothing();
        } else if (result instanceof StatementResult.Changed changed) {
            deliverCount(changed, statement.text().head().countsRows(), sink);
        } else if (result instanceof StatementResult.Rows rows) {
            if (kind == Kind.WRITE) {
                checkLoginAfterWrite();
            } else {
                checkLogin();
            }
            deliverRows(rows, statement.text().head().countsRows(), sink);
        } else {
            throw new IllegalStateException("unexpected statement result type: " + result.getClass());
        }
    }

    private void deliverFailure(StatementResult.Failed failed, ResultSink sink) throws IOException {
        if (SqlErrors.isConstraint(failed.code()) || failed.code() == SqlErrors.MISMATCH) {
            rowsAffected = 0; // as in SQLite; a statement that never ran leaves the count alone
        }
        sink.failed(failed.code(), failed.message());
    }

    private void deliverCount(StatementResult.Changed changed, boolean countsRows, ResultSink sink) throws IOException {
        if (countsRows) {
            rowsAffected = changed.rowsAffected();
            totalAffected += rowsAffected;
        }
        lastInsertRowid = changed.lastInsertRowid();
        sink.changed(countsRows ? rowsAffected : 0, changed.lastInsertRowid());
    }

    private void deliverRows(StatementResult.Rows rows, boolean countsRows, ResultSink sink) throws IOException {
        boolean hasCounts = rows.rowsAffected() >= 0;
        if (hasCounts) {
            rowsAffected = rows.rowsAffected();
            totalAffected += countsRows ? rowsAffected : 0;
            lastInsertRowid = rows.lastInsertRowid();
        }
        sink.columns(rows.columns());
        for (List<@Nullable Object> row : rows.rows()) {
            sink.row(row.toArray());
        }
        sink.endOfRows();
    }

    /**
     * Called when one of the session's transactions has ended. Resets defer_foreign_keys, which lasts only that long.
     */
    void transactionEnded() {
        Settings own = settings;
        if (own != null && own.has(Setting.DEFER_FOREIGN_KEYS)) {
            settings = own.with(Setting.DEFER_FOREIGN_KEYS, false);
        }
    }
}
