package io.lightraft.sql;

import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.connection.Cursor;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a query on another thread, so that its client gets an answer in time even if SQLite ignores the interrupt. The
 * rows reach the sink on the calling thread.
 */
final class BackgroundQuery {

    /** How far the query may get ahead of the sink. */
    private static final long BUFFER_BYTES = 256 << 10;

    private static final long BYTES_PER_ROW = 64;
    private static final int POLL_MILLIS = 50;

    interface Rows {
        /** Passes columns and rows to the sink, but not their end. */
        void to(ResultSink sink) throws IOException, SQLException;
    }

    private final LinkedTransferQueue<Rows> queue = new LinkedTransferQueue<>();
    private volatile boolean unwanted;

    /** Confined to the calling thread, which sets it by running the queue's last element. */
    private boolean finished;

    /** Whether {@link #run} has seen the query end, so that its connection is free again. */
    boolean isFinished() {
        return finished;
    }

    /**
     * Runs the query, and throws what it throws.
     *
     * @param overdue whether to stop waiting for it, with an SQLException
     */
    void run(Executor threads, Rows query, ResultSink sink, BooleanSupplier overdue) throws IOException, SQLException {
        threads.execute(() -> produce(query));
        try {
            while (!finished) {
                Rows next = queue.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
                if (next != null) {
                    next.to(sink);
                } else if (overdue.getAsBoolean()) {
                    throw new SQLException(ReaderLease.TIMED_OUT);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted", e);
        } finally {
            unwanted = true;
        }
    }

    private void produce(Rows query) {
        try {
            query.to(new QueueSink());
            queue.add(sink -> finished = true);
        } catch (IOException | SQLException | RuntimeException | Error e) {
            queue.add(sink -> {
                finished = true;
                throw e;
            });
        }
    }

    private final class QueueSink implements ResultSink {

        private long bytes;

        @Override
        public void columns(List<Column> columns) {
            queue.add(sink -> sink.columns(columns));
        }

        @Override
        public void row(@Nullable Object[] values) throws IOException {
            Rows row = sink -> sink.row(values);
            bytes += BYTES_PER_ROW + Cursor.size(values);
            if (bytes < BUFFER_BYTES) {
                queue.add(row);
                return;
            }
            bytes = 0;
            try {
                while (!queue.tryTransfer(row, POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                    if (unwanted) {
                        throw new IOException("the query was abandoned by its client");
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while waiting for the client");
            }
        }

        @Override
        public void failed(int code, String message) {
            queue.add(sink -> sink.failed(code, message));
        }
    }
}
