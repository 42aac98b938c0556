package io.lightraft.sql;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.text.Savepoints;
import io.lightraft.sql.text.TransactionControl;
import io.lightraft.sql.transaction.client.ClientTransaction;
import org.jspecify.annotations.Nullable;

/** The transaction that a session has open. Confined to the session. */
final class OpenTransaction {

    final ClientTransaction client;

    final boolean readOnly;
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

    /** Whether it has sent a statement that writes. */
    boolean hasWritten;

    /**
     * @param opening the statement that opened the transaction
     */
    OpenTransaction(ClientTransaction client, TransactionControl opening) {
        this.client = client;
        readOnly = opening.kind() == TransactionControl.Kind.BEGIN_READONLY;
    }
}
