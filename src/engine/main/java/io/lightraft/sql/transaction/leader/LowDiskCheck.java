package io.lightraft.sql.transaction.leader;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.apply.Deletions;
import io.lightraft.sql.apply.LastingStatements;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.outcome.EndReason;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.protocol.RequestDeadline;
import io.lightraft.sql.transaction.report.LockReason;
import java.sql.SQLException;

/**
 * Decides which transactions commit on a leader whose disk is almost full: those that only delete, that change nothing, or
 * that leave the database smaller. The last two are measured, as a text can't tell them: a migration tool locks and reads
 * at every start, and the JDBC driver updates a table's sequence before it drops both.
 */
record LowDiskCheck(LeaderTransaction transaction, LeaderServices leader, WriterAccess writer) {

    enum Commit {
        AS_USUAL,
        /** It has changed nothing. Enough such entries would take the space that a DELETE needs in the log. */
        WITHOUT_ENTRY
    }

    private record Size(long pages, long schemaVersion) {
        static Size of(TransactionConnection connection) throws SQLException {
            return new Size(connection.usedPages(), connection.schemaVersion());
        }
    }

    /** Returns if the transaction may commit, for which it may have taken the write lock. */
    Commit run(RequestDeadline deadline) throws SQLException, TransactionLost, TransactionEndedException {
        if (!leader.replicator().isLowOnDisk()) {
            return Commit.AS_USUAL;
        }
        SchemaCatalog catalog = transaction.onCommittedState(committed -> SchemaCatalog.read(committed.sqlite()));
        Command.Write statements = LastingStatements.of(
                transaction.record().loggedStatements().statements(), name -> catalog.find(name) != null);
        if (Deletions.onlyReads(statements)) {
            return Commit.WITHOUT_ENTRY;
        } else if (Deletions.addsNothing(statements)) {
            return Commit.AS_USUAL;
        } else if (transaction.state() instanceof TransactionState.Optimistic) {
            writer.takeLock(new ExecutionPolicy.Escalate(LockReason.LOW_DISK_SPACE), deadline);
        }
        Size before = transaction.onCommittedState(Size::of);
        Size after = transaction.onOwnConnection(Size::of);
        if (after.pages < before.pages) {
            return Commit.AS_USUAL;
        } else if (after.equals(before)
                && Deletions.onlyWritesRowsAndSchema(statements)
                && !transaction.onOwnConnection(TransactionConnection::hasChangedRows)) {
            return Commit.WITHOUT_ENTRY;
        }
        throw EndReason.LOW_DISK_SPACE.exception(leader.replicator().status().nodeId());
    }
}
