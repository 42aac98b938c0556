package io.lightraft.sql.transaction.leader;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.leader.ExecutionPolicy.Finding;
import io.lightraft.sql.transaction.leader.ExecutionPolicy.Run;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.replay.ReplayBudget;
import io.lightraft.sql.transaction.replay.SharedWriter;
import io.lightraft.sql.transaction.replay.TransactionConnection;
import io.lightraft.sql.transaction.replay.Transcript;
import io.lightraft.sql.transaction.rowid.RowidInserts;
import io.lightraft.sql.transaction.rowid.TransactionRowids;
import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A request's turn on the {@link SharedWriter}. It runs statements until one needs the write lock. */
record SharedTurn(LeaderTransaction transaction, RequestStatements statements) implements SharedWriter.Work {

    @Override
    public Transcript transcript() throws TransactionEndedException {
        return transaction.transcript();
    }

    @Override
    public @Nullable SqlText onlyStatement() {
        return statements.isAtLast() ? statements.nextText() : null;
    }

    @Override
    public void run(TransactionConnection connection, Transcript transcript)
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
