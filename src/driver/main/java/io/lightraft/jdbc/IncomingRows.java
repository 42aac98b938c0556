package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.ReplyReader;
import io.lightraft.jdbc.hrana.ServerError;
import io.lightraft.jdbc.resend.Risk;
import io.lightraft.jdbc.text.SqlKind;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Reads the rows of a statement as the node sends them, and then the state of the transaction. */
final class IncomingRows implements Rows.Source {

    /** A fetch ends early at this size, unless all rows are wanted. */
    private static final long MAX_BYTES = 1 << 20;

    private final DriverSession session;
    private final ReplyReader reply;
    private final @Nullable SqlKind change;
    private final Risk risk;
    private final Call call;
    private final boolean inTransaction;
    private boolean finished;
    private @Nullable ServerError error;
    private long changedRows;
    private @Nullable Long insertedRowid;

    /**
     * Creates a reader for the rows of one statement.
     *
     * @param reply the reply, positioned at that statement
     * @param change the kind of the statement if it may begin or end a transaction, otherwise null
     */
    IncomingRows(DriverSession session, ReplyReader reply, @Nullable SqlKind change, Risk risk, Call call) {
        this.session = session;
        this.reply = reply;
        this.change = change;
        this.risk = risk;
        this.call = call;
        this.inTransaction = session.transaction.isOpen();
    }

    @Override
    public boolean fetch(Queue<@Nullable Object[]> rows, int wanted) throws SQLException {
        try {
            long maxBytes = wanted == Rows.ALL ? Long.MAX_VALUE : MAX_BYTES;
            long bytes = 0;
            for (int i = 0; i < wanted && bytes < maxBytes; i++) {
                @Nullable Object @Nullable [] row = reply.nextRow();
                if (row == null) {
                    finish();
                    if (error != null) {
                        throw Errors.of(error, call);
                    }
                    return false;
                }
                bytes += ReplyReader.bytesOf(row);
                rows.add(row);
            }
            return true;
        } catch (IOException e) {
            throw broken(e);
        }
    }

    private SQLException broken(IOException e) {
        finished = true;
        if (!inTransaction && !risk.mayCommit()) {
            return Errors.cutOff(e);
        }
        SQLException failure = risk.mayCommit() ? Errors.unanswered(e) : Errors.lost(e);
        session.endTransactionIfStreamBroke(risk, failure);
        return failure;
    }

    /**
     * Discards the remaining rows. Inside a transaction they must still be read, since closing the stream would end it.
     */
    @Override
    public void stop() throws SQLException {
        if (inTransaction) {
            finish();
        } else {
            finished = true;
            reply.abandon();
        }
    }

    /** Reads the answer to its end, which frees the stream, and records what it says about the transaction. */
    void finish() throws SQLException {
        try {
            while (reply.nextRow() != null) {
                // Discard the row.
            }
            error = reply.error();
            changedRows = reply.changedRows();
            insertedRowid = reply.insertedRowid();
            while (reply.nextStep()) {
                // The steps that the driver has added give no outcome.
            }
        } catch (IOException e) {
            throw broken(e);
        }
        finished = true;
        if (inTransaction || change != null) {
            session.transaction.updateFromNode(reply.transactionState(), change, error);
        } else {
            reply.closeUnlessOf(session.sender.stream());
        }
    }

    /** Returns the statement's error, or null if it succeeded. Valid once the answer is finished. */
    @Nullable
    ServerError error() {
        return error;
    }

    boolean isFinished() {
        return finished;
    }

    /**
     * Returns the statement's outcome.
     *
     * @param rows its rows, or null for a statement without a result
     */
    Outcome outcome(@Nullable Rows rows) {
        return new Outcome(rows, changedRows, insertedRowid);
    }
}
