package io.lightraft.sql;

import io.lightraft.node.api.Deadline;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.transaction.client.ClientTransaction;
import io.lightraft.sql.transaction.protocol.TransactionReply;
import io.lightraft.sql.transaction.protocol.TransactionReply.Status;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Streams a result from the leader that exceeds {@code returnedBytes}, for a transaction that has written nothing. */
final class PagedResults {

    private static final Failed TIMED_OUT = new Failed(SqlErrors.TIMED_OUT, ReaderLease.TIMED_OUT);

    private PagedResults() {}

    /**
     * Passes a query's columns and rows to a sink. If the sink fails, the transaction is rolled back.
     *
     * @return the last reply. The caller must end the answer as that says
     */
    static TransactionReply stream(RequestContext call, ClientTransaction transaction, Statement query, ResultSink sink)
            throws IOException {
        Deadline end = Deadline.in(call.work());
        boolean isAbandoned = true;
        call.session().setCanceller(transaction::close);
        try {
            for (int page = 0; !end.hasPassed(); page++) {
                TransactionReply reply =
                        transaction.nextPage(query, Deadline.in(call.options().timeout()), end.remaining());
                if (!reply.results().isEmpty() && reply.results().get(0) instanceof StatementResult.Rows rows) {
                    if (page == 0) {
                        call.session().checkLogin();
                        sink.columns(rows.columns());
                    }
                    for (List<@Nullable Object> row : rows.rows()) {
                        sink.row(row.toArray());
                    }
                }
                if (reply.status() != Status.MORE_ROWS) {
                    isAbandoned = false;
                    return reply;
                }
            }
            return new TransactionReply(Status.ENDED, "", List.of(TIMED_OUT), 0);
        } finally {
            call.session().setCanceller(null);
            if (isAbandoned) {
                transaction.close();
            }
        }
    }
}
