package io.lightraft.jdbc.hrana;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** A reply that was read to its end in advance, so that its first error is known whichever step has it. */
public final class RecordedReply extends ReplyReader {

    /** @param errorAtStart the error of a step that failed before it had columns */
    private record Recorded(
            int step,
            List<Column> columns,
            @Nullable ServerError errorAtStart,
            Iterator<@Nullable Object[]> rows,
            End end) {}

    /** What is known about a step only after its last row. */
    private record End(
            @Nullable ServerError error,
            long changedRows,
            @Nullable Long insertedRowid) {}

    private final Queue<Recorded> steps = new ArrayDeque<>();
    private @Nullable Recorded current;
    private @Nullable ServerError firstError;

    private RecordedReply(HranaStream stream, Call call) {
        super(stream, call);
    }

    /** Reads a reply that is positioned before its first step, unless it is recorded already. */
    public static RecordedReply of(ReplyReader reply, HranaStream stream, Call call) throws IOException {
        if (reply instanceof RecordedReply recorded) {
            return recorded;
        }
        RecordedReply recorded = new RecordedReply(stream, call);
        recorded.readAll(reply);
        return recorded;
    }

    /** Creates a reply with one step that has no rows. */
    static RecordedReply ofDescription(
            List<Column> columns, @Nullable ServerError error, HranaStream stream, Call call) {
        RecordedReply recorded = new RecordedReply(stream, call);
        recorded.steps.add(new Recorded(0, columns, error, Collections.emptyIterator(), new End(error, 0, null)));
        return recorded;
    }

    private void readAll(ReplyReader reply) throws IOException {
        while (reply.nextStep()) {
            ServerError errorAtStart = reply.error;
            Queue<@Nullable Object[]> rows = new ArrayDeque<>();
            for (@Nullable Object[] row = reply.nextRow(); row != null; row = reply.nextRow()) {
                rows.add(row);
            }
            End end = new End(reply.error, reply.changedRows, reply.insertedRowid);
            steps.add(new Recorded(reply.step, reply.columns, errorAtStart, rows.iterator(), end));
            if (firstError == null) {
                firstError = reply.error;
            }
        }
        transaction = reply.transaction;
    }

    public @Nullable ServerError firstError() {
        return firstError;
    }

    @Override
    protected Part readPart() {
        Recorded next = steps.poll();
        if (next == null) {
            return Part.END_OF_REPLY;
        }
        current = next;
        step = next.step;
        columns = next.columns;
        error = next.errorAtStart;
        return error == null ? Part.BEGIN : Part.FAILURE;
    }

    @Override
    protected @Nullable Object @Nullable [] readRow() {
        Recorded now = Objects.requireNonNull(current);
        if (now.rows.hasNext()) {
            return now.rows.next();
        }
        error = now.end.error;
        changedRows = now.end.changedRows;
        insertedRowid = now.end.insertedRowid;
        return null;
    }

    @Override
    protected IOException failure(IOException e) {
        return e;
    }

    @Override
    public void deadline(Deadline deadline) {
        // Nothing is left to wait for.
    }
}
