package io.lightraft.server.local;

import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.Column;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.hrana.RefusedException;
import io.lightraft.jdbc.hrana.ReplyReader;
import io.lightraft.jdbc.hrana.ServerError;
import io.lightraft.jdbc.hrana.TransactionState;
import io.lightraft.server.hrana.HranaError;
import io.lightraft.server.hrana.StepSink;
import io.lightraft.sql.transaction.protocol.TransactionStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The reply of a node in this process. The node's thread hands the rows over in batches, and waits until the program
 * has taken the previous batch. What the program's own thread has produced is part of the first batch.
 */
final class LocalReply extends ReplyReader implements StepSink {

    private static final long BATCH_BYTES = 64 << 10;

    // The parts of a batch are these records, and rows as plain arrays.
    private record Begin(int step, List<Column> columns) {}

    private record Done(long changedRows, @Nullable Long insertedRowid) {}

    private record Failed(int step, ServerError error) {}

    private record End(@Nullable ServerError refusal, TransactionState transaction) {}

    private final LocalStream stream;
    private final Call call;
    private final boolean whole;
    private Deadline deadline;

    /** The batch that is ready for the program, or null while the node's thread is still collecting it. */
    private volatile @Nullable List<Object> ready;

    private volatile boolean cutOff;
    // The program's thread and the node's, while they wait for each other.
    private volatile @Nullable Thread reader;
    private volatile @Nullable Thread writer;

    // Used only by the program's thread.
    private List<Object> batch = List.of();
    private int position;

    // Used only by the thread that runs the request.
    private boolean inBatches;
    private List<Object> collected = new ArrayList<>();
    private long bytes;

    /**
     * Creates an empty reply, which the node will fill.
     *
     * @param whole whether the answer must be complete before the program can read it
     */
    LocalReply(LocalStream stream, Call call, boolean whole) {
        super(stream, call);
        this.stream = stream;
        this.call = call;
        this.whole = whole;
        deadline = whole ? call.outcomeDeadline() : call.answerDeadline();
    }

    /** Says that a thread of the node continues the reply, so that the program can take rows meanwhile. */
    void handOverInBatches() {
        inBatches = !whole;
    }

    @Override
    public void columns(int step, List<io.lightraft.sql.command.Column> columns) {
        List<Column> converted = new ArrayList<>(columns.size());
        for (io.lightraft.sql.command.Column column : columns) {
            converted.add(new Column(column.name(), column.declaredType(), column.table()));
        }
        collected.add(new Begin(step, converted));
    }

    @Override
    public void row(@Nullable Object[] values) throws IOException {
        collected.add(values);
        bytes += bytesOf(values);
        checkNotCutOff();
        if (bytes > BATCH_BYTES && inBatches) {
            handOver();
        }
    }

    @Override
    public void done(long changedRows, @Nullable Long insertedRowid) {
        collected.add(new Done(changedRows, insertedRowid));
    }

    @Override
    public void failed(int step, HranaError error) {
        // The node calls every interrupt a timeout, and its answer may overtake the cut that a cancel makes.
        boolean cancelled = call.isCancelled() && error.code().equals(ServerError.CANCELLED.code());
        collected.add(new Failed(step, cancelled ? ServerError.CANCELLED : convert(error)));
    }

    private static TransactionState convert(TransactionStatus status) {
        return switch (status) {
            case NONE -> TransactionState.NONE;
            case READING -> TransactionState.READING;
            case WRITING -> TransactionState.WRITING;
            case LOCKED -> TransactionState.LOCKED;
            case FAILED -> TransactionState.FAILED;
        };
    }

    private static ServerError convert(HranaError error) {
        return new ServerError(error.message(), error.code(), error.extendedCode());
    }

    /** @param refusal why the whole request was refused, or null for a normal end */
    void end(@Nullable HranaError refusal, TransactionStatus status) {
        collected.add(new End(refusal == null ? null : convert(refusal), convert(status)));
        try {
            handOver();
        } catch (IOException e) {
            // Nobody is waiting for the answer.
        }
    }

    private void checkNotCutOff() throws IOException {
        if (cutOff) {
            throw new IOException("the result set was closed");
        }
    }

    /** Passes the collected batch to the program, once that has taken the previous one. */
    private void handOver() throws IOException {
        if (ready != null) {
            awaitTaken();
        }
        ready = collected;
        collected = new ArrayList<>();
        bytes = 0;
        LockSupport.unpark(reader);
    }

    /** Waits until the program has taken the batch that is ready. An interrupt is deferred, or parking would spin. */
    private void awaitTaken() throws IOException {
        boolean interrupted = false;
        writer = Thread.currentThread();
        try {
            while (ready != null) {
                checkNotCutOff();
                LockSupport.park(this);
                interrupted |= Thread.interrupted();
            }
        } finally {
            writer = null;
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Waits for the first batch. An answer that never begins counts as lost. */
    void awaitBegin() throws IOException {
        try {
            takeBatch();
        } catch (IOException e) {
            throw stream.failure(e, call);
        }
    }

    private Object nextPart() throws IOException {
        if (position == batch.size()) {
            takeBatch();
        }
        return batch.get(position++);
    }

    private void takeBatch() throws IOException {
        List<Object> taken = awaitBatch();
        ready = null;
        LockSupport.unpark(writer);
        batch = taken;
        position = 0;
    }

    /** Waits for the next batch. An interrupt is deferred, since giving up would leave the outcome unknown. */
    private List<Object> awaitBatch() throws IOException {
        boolean interrupted = false;
        reader = Thread.currentThread();
        try {
            while (true) {
                List<Object> taken = ready;
                if (taken != null) {
                    return taken;
                } else if (cutOff) {
                    throw new IOException("the session was closed");
                } else if (deadline.hasPassed()) {
                    throw new IOException("timed out waiting for the response");
                }
                LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(deadline.remainingMillis()));
                interrupted |= Thread.interrupted();
            }
        } finally {
            reader = null;
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Stops the program and the node from waiting for each other. May be called from any thread. */
    void cutOff() {
        cutOff = true;
        LockSupport.unpark(reader);
        LockSupport.unpark(writer);
    }

    @Override
    protected Part readPart() throws IOException {
        Object part = nextPart();
        if (part instanceof Begin begin) {
            step = begin.step;
            columns = begin.columns;
            return Part.BEGIN;
        } else if (part instanceof Failed failed) {
            step = failed.step;
            error = failed.error;
            return Part.FAILURE;
        } else if (part instanceof End end) {
            if (end.refusal != null) {
                throw new RefusedException(end.refusal);
            }
            transaction = end.transaction;
            return Part.END_OF_REPLY;
        }
        return Part.OTHER;
    }

    @Override
    protected @Nullable Object @Nullable [] readRow() throws IOException {
        Object part = nextPart();
        if (part instanceof Object[] row) {
            return row;
        } else if (part instanceof Done done) {
            changedRows = done.changedRows;
            insertedRowid = done.insertedRowid;
        } else if (part instanceof Failed failed) {
            error = failed.error;
        } else if (part instanceof End end) {
            throw end.refusal == null
                    ? new IOException("unexpected end of the response")
                    : new RefusedException(end.refusal);
        }
        return null;
    }

    @Override
    protected IOException failure(IOException e) {
        return stream.failure(e, call);
    }

    @Override
    public void deadline(Deadline newDeadline) {
        deadline = newDeadline;
    }
}
