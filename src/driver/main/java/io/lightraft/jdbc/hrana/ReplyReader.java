package io.lightraft.jdbc.hrana;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The results of a request's statements, which are read from the node step by step:
 *
 * <pre>
 * while (reply.nextStep()) {
 *     reply.step(), reply.error(), reply.columns()
 *     while ((row = reply.nextRow()) != null) …
 *     reply.changedRows(), reply.insertedRowid()
 * }
 * </pre>
 *
 * The stream can't be used for anything else until the reply is read to its end.
 */
public abstract class ReplyReader {

    private static final int BYTES_OF_VALUE = 24;

    private final HranaStream stream;
    private final Call call;
    private boolean inStep;
    private boolean ended;

    protected int step = -1;
    protected List<Column> columns = List.of();

    protected @Nullable ServerError error;

    protected long changedRows;

    protected @Nullable Long insertedRowid;

    protected TransactionState transaction = TransactionState.OPEN;

    protected ReplyReader(HranaStream stream, Call call) {
        this.stream = stream;
        this.call = call;
    }

    /** Estimates how much memory a row takes. */
    public static long bytesOf(@Nullable Object[] row) {
        long bytes = 0;
        for (Object value : row) {
            bytes += BYTES_OF_VALUE;
            if (value instanceof String text) {
                bytes += text.length();
            } else if (value instanceof byte[] blob) {
                bytes += blob.length;
            }
        }
        return bytes;
    }

    /** The kinds of parts that a reply has between the rows of its steps. */
    protected enum Part {
        /** A step begins with its columns. Rows may follow. */
        BEGIN,
        /** A step failed before it produced columns. */
        FAILURE,
        /** A part that is not about a step. */
        OTHER,
        END_OF_REPLY
    }

    /** Reads the next part between steps, and stores its content in this reply's fields. */
    protected abstract Part readPart() throws IOException;

    /** Reads the next row of the step. At the end of the step, stores its outcome and returns null. */
    protected abstract @Nullable Object @Nullable [] readRow() throws IOException;

    /** Gives up the stream because the answer broke off, and returns the exception to throw. */
    protected abstract IOException failure(IOException e);

    /**
     * Moves to the next statement that ran, or returns false at the end. Skips statements whose condition was false.
     */
    public final boolean nextStep() throws IOException {
        while (inStep) {
            nextRow();
        }
        columns = List.of();
        error = null;
        changedRows = 0;
        insertedRowid = null;
        while (!ended) {
            try {
                Part part = readPart();
                inStep = part == Part.BEGIN;
                if (part == Part.END_OF_REPLY) {
                    ended = true;
                    call.markAnswered();
                } else if (part != Part.OTHER) {
                    return true;
                }
            } catch (IOException e) {
                ended = true;
                throw failure(e);
            }
        }
        return false;
    }

    /**
     * Returns the next row of this step, or null after the last one. Then {@link #error} shows whether the step failed.
     */
    public final @Nullable Object @Nullable [] nextRow() throws IOException {
        if (!inStep) {
            return null;
        }
        try {
            @Nullable Object @Nullable [] row = readRow();
            inStep = row != null;
            return row;
        } catch (IOException e) {
            inStep = false;
            ended = true;
            throw failure(e);
        }
    }

    /** Returns the index of the current statement in the request, starting at 0. */
    public final int step() {
        return step;
    }

    /** Returns the columns of the current statement. The list is empty for a statement without a result. */
    public final List<Column> columns() {
        return columns;
    }

    public final @Nullable ServerError error() {
        return error;
    }

    /** Returns how many rows the statement changed. Valid once all its rows are read. */
    public final long changedRows() {
        return changedRows;
    }

    /**
     * Returns the rowid of the last row that an INSERT added, or null for other statements. Valid once all rows are
     * read.
     */
    public final @Nullable Long insertedRowid() {
        return insertedRowid;
    }

    /** Returns false if the node has said that no transaction is open after the request. Valid at the reply's end. */
    public final boolean isInTransaction() {
        return transaction != TransactionState.NONE;
    }

    /** Valid at the reply's end. */
    public final TransactionState transactionState() {
        return transaction;
    }

    /**
     * Reads the whole reply to a request for a description, and returns its columns.
     *
     * @throws RefusedException if the statement can't be prepared
     */
    public final List<Column> describedColumns() throws IOException {
        nextStep();
        ServerError failure = error;
        List<Column> described = columns;
        while (nextStep()) {
            // There is only one step.
        }
        if (failure != null) {
            throw new RefusedException(failure);
        }
        return described;
    }

    /** Sets a new deadline for the rest of the reply. The call's own deadline was met when the reply began in time. */
    public abstract void deadline(Deadline deadline);

    /** Closes this reply's stream, unless it is the one still in use. Called at the end of the reply. */
    public final void closeUnlessOf(HranaStream inUse) {
        if (stream != inUse) {
            stream.close();
        }
    }

    /** Closes the stream in the middle of the reply, which makes the node stop. Does nothing if the reply has ended. */
    public final void abandon() {
        if (!ended) {
            ended = true;
            inStep = false;
            stream.close();
            call.markAnswered();
        }
    }
}
