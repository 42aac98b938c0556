package io.lightraft.sql.transaction.leader;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.RowChanges;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.table.RunningHash;
import io.lightraft.sql.transaction.capture.ChangedRows;
import io.lightraft.sql.transaction.outcome.Conflict;
import io.lightraft.sql.transaction.outcome.ConflictException;
import io.lightraft.sql.transaction.outcome.EndReason;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.protocol.RequestDeadline;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.report.WaitReason;
import io.lightraft.sql.transaction.rowid.TransactionRowids;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Commits what a statement has drawn from sequences, in an entry of its own. Its rows already have those values. */
record SequenceDraw(LeaderTransaction transaction, LeaderServices leader) {

    private static final Statement SHOWN = Statement.of("SELECT 'values that were drawn from a sequence'");
    private static final Duration KEYS_TIMEOUT = Duration.ofSeconds(30);

    /** @throws TransactionEndedException if others may get the same values */
    void commit(RowChanges draw, RequestDeadline deadline) throws TransactionEndedException {
        byte[] entry = entry(transaction.record(), draw);
        Duration timeout = deadline.remainingWithGrace();
        try {
            List<StatementResult> results =
                    transaction.await(WaitReason.LEADER, leader.replicator().propose(entry, timeout), timeout);
            if (results == null || results.get(0) instanceof StatementResult.Failed) {
                throw new ConflictException(Conflict.SEQUENCE);
            }
        } catch (ReplicaException e) {
            throw EndReason.COMMIT_REFUSED.exception(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Ends the reservations of a transaction that is over. If it has not committed, the counters of its serial keys are
     * committed first, so that no other row gets a key that its client has seen. That client may be gone.
     */
    void releaseRowids(TransactionRecord ended, boolean hasCommitted) {
        TransactionRowids rowids = ended.rowids();
        Map<String, Long> keys = hasCommitted ? Map.of() : rowids.serialKeys();
        if (keys.isEmpty()) {
            rowids.release();
        } else {
            rowids.releaseAfter(leader.replicator().propose(entry(ended, ChangedRows.raising(keys)), KEYS_TIMEOUT));
        }
    }

    private static byte[] entry(TransactionRecord record, RowChanges draw) {
        return CommandCodec.encode(new Command.Transaction(
                record.session(),
                /* key= */ null,
                Command.Transaction.ANY_BASE,
                RunningHash.fold(0, 0, List.of(draw.answer())),
                /* count= */ 1,
                List.of(new RecordedStatement(SHOWN, new RecordedStatement.Moment(0, 0), draw))));
    }
}
