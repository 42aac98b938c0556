package io.lightraft.server.hrana;

import io.lightraft.sql.command.Column;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds back a result until it is complete or long, so that a statement that fails within its first rows gives an error
 * and no result. The next sink never sees a failure after {@link #columns}.
 */
final class ResultBuffer implements StepSink {

    private static final Logger log = LoggerFactory.getLogger(ResultBuffer.class);
    private static final int MAX_BYTES = 64 << 10;
    private static final int BYTES_PER_VALUE = 32;

    private final StepSink next;
    private final List<@Nullable Object[]> rows = new ArrayList<>();
    private long bytes;
    private int step;
    /** The columns of the result that is held back; null while a long result is being passed through. */
    private @Nullable List<Column> columns = List.of();

    ResultBuffer(StepSink next) {
        this.next = next;
    }

    @Override
    public void columns(int ofStep, List<Column> newColumns) {
        step = ofStep;
        columns = newColumns;
        rows.clear();
        bytes = 0;
    }

    @Override
    public void row(@Nullable Object[] values) throws IOException {
        if (columns == null) {
            next.row(values);
            return;
        }
        rows.add(values);
        for (Object value : values) {
            bytes += BYTES_PER_VALUE
                    + (value instanceof String text ? text.length() : value instanceof byte[] blob ? blob.length : 0);
        }
        if (bytes > MAX_BYTES) {
            passOn(columns);
        }
    }

    private void passOn(List<Column> held) throws IOException {
        next.columns(step, held);
        for (@Nullable Object[] row : rows) {
            next.row(row);
        }
        rows.clear();
        columns = null;
    }

    @Override
    public void done(long rowsAffected, @Nullable Long insertedRowid) throws IOException {
        if (columns != null) {
            passOn(columns);
        }
        next.done(rowsAffected, insertedRowid);
        columns = List.of();
    }

    /**
     * Passes a failure on.
     *
     * @throws IOException if rows have already been passed on; the connection has to be cut then
     */
    @Override
    public void failed(int ofStep, HranaError error) throws IOException {
        if (columns == null) {
            log.warn(
                    "A large result was truncated because its statement failed: {}",
                    error.code()); // its message may quote a value
            throw new IOException("Statement failed after rows were sent");
        }
        next.failed(ofStep, error);
    }
}
