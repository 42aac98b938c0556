package io.lightraft.sql;

import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.Savepoints;
import io.lightraft.sql.text.TransactionControl;
import io.lightraft.sql.transaction.client.ClientTransaction;
import java.util.EnumMap;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The transaction that a session has open. Confined to the session. */
final class OpenTransaction {

    final ClientTransaction client;

    /** See {@link UnfinishedWork#begin}. */
    final Runnable onEnd;

    final boolean readOnly;

    /** See {@link StartTimes#now}. */
    final OptionalLong startMillis;

    final Savepoints<@Nullable Void> savepoints = new Savepoints<>();

    /**
     * Why the transaction was rolled back under its session, or never began; null if all is well. Statements meant for
     * it must then not run, until the session ends it or begins a new one.
     */
    @Nullable
    String failure;

    /** The code with which statements fail after a {@link #failure}. */
    int failureCode = SqlErrors.NOT_DONE;

    /**
     * The local reader that a read-only transaction holds. Null before its first statement, and if it runs on the
     * leader.
     */
    @Nullable
    ReadConnection reader;

    boolean onLeader;

    /** Whether it has run a {@link #isLocal local} query in a cluster whose followers get no read leases. */
    boolean readsAskLeader;

    /** Whether it has sent a statement that writes. */
    boolean hasWritten;

    /** Whether it has sent DDL. */
    boolean hasChangedSchema;

    /** The last PRAGMA for each setting that it has changed while it was {@link #isLocal local}. */
    final Map<Setting, Statement> settings = new EnumMap<>(Setting.class);

    /** When its first and its latest statement ended on this node. The time limits don't count from BEGIN. */
    private long firstUsedNanos;

    private long lastUsedNanos;
    private boolean wasUsed;

    /**
     * @param opening the statement that opened the transaction
     */
    OpenTransaction(ClientTransaction client, TransactionControl opening, Runnable onEnd, OptionalLong startMillis) {
        this.startMillis = startMillis;
        this.onEnd = onEnd;
        this.client = client;
        readOnly = opening.kind() == TransactionControl.Kind.BEGIN_READONLY;
    }

    /** Whether it is READ COMMITTED, and has not needed the leader yet. See {@link LocalTransactions}. */
    boolean isLocal() {
        return client.locksRows() && !client.hasBegun();
    }

    void markUsed(long nowNanos) {
        firstUsedNanos = wasUsed ? firstUsedNanos : nowNanos;
        lastUsedNanos = nowNanos;
        wasUsed = true;
    }

    long idleNanos(long nowNanos) {
        return wasUsed ? nowNanos - lastUsedNanos : 0;
    }

    long ageNanos(long nowNanos) {
        return wasUsed ? nowNanos - firstUsedNanos : 0;
    }
}
