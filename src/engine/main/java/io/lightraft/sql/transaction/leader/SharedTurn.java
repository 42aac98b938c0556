package io.lightraft.sql.transaction.leader;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.leader.ExecutionPolicy.Run;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.replay.Finding;
import io.lightraft.sql.transaction.replay.ReplayBudget;
import io.lightraft.sql.transaction.replay.SharedWriter;
import io.lightraft.sql.transaction.replay.TransactionConnection;
import io.lightraft.sql.transaction.replay.Transcript;
import io.lightraft.sql.transaction.replay.Validator;
import io.lightraft.sql.transaction.rowid.RowidInserts;
import io.lightraft.sql.transaction.rowid.TransactionRowids;
import java.sql.SQLException;
import java.util.Objects;

/** A request's turn on the {@link SharedWriter}. It runs statements until one needs the write lock. */
record SharedTurn(LeaderTransaction transaction, RequestStatements statements) implements SharedWriter.Work {

    @Override
    public void run(SharedWriter.Turn turn) throws SQLException, TransactionLost, TransactionEndedException {
        Transcript transcript = transaction.transcript();
        run(turn.contents() == transcript ? turn.connection() : replay(turn, transcript), transcript);
    }

    /** A single statement may not need all writes. */
    private TransactionConnection replay(SharedWriter.Turn turn, Transcript transcript)
            throws SQLException, TransactionEndedException {
        TransactionConnection connection = turn.begin(transcript.session());
        Validator validator = new Validator(transcript, connection);
        if (!statements.isAtLast()) {
            validator.replayOnCommitted();
            turn.setContents(transcript);
        } else if (validator.replayFor(statements.nextText()) == Validator.Replayed.ALL_WRITES) {
            turn.setContents(transcript);
        }
        return connection;
    }

    private void run(TransactionConnection connection, Transcript transcript)
            throws SQLException, TransactionLost, TransactionEndedException {
        // The apply worker waits for the turn.
        connection
                .limitWork(ReplayBudget.STEPS)
                .orUntil(() -> !transaction.state().isOpen());
        RowidInserts inserts = Objects.requireNonNull(connection.inserts());
        while (statements.hasNext() && statements.decide() instanceof Run run) {
            if (run == Run.NOWHERE) {
                statements.answer(StatementResult.NOTHING);
            } else if (TransactionRowids.needLock(
                    inserts, statements.next(), statements.nextText().head())) {
                statements.found(Finding.UNRESERVABLE_ROWIDS);
            } else {
                StatementResult result = statements.runNext(transcript, connection);
                transaction.checkSize();
                statements.answer(result);
            }
        }
    }
}
