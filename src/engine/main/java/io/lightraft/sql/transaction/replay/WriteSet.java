package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.command.RowChanges;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.rows.Spool;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The rows that a READ COMMITTED transaction has changed or locked, encoded as the log gets them. Each statement of its
 * {@link RecordedLog} has one segment, which is empty if that is logged as SQL.
 *
 * <p>The bytes after the last segment are <i>pending</i>. They are the changes of the running statement, which may yet be
 * undone, and the rows that FOR UPDATE has locked since the last write. The next statement with rows takes them all.
 *
 * <p>Invariant: the segments have no gaps, and end within the spool. Used by one thread at a time, but any may close it.
 */
public final class WriteSet implements AutoCloseable {

    private final Spool rows;

    /** The tables in which FOR UPDATE has locked rows, in lower case. */
    private final Set<String> withLockedRows = new HashSet<>();

    private long[] segmentEnds = new long[4];
    private int segments;

    /** @param rows is closed with this */
    WriteSet(Spool rows) {
        this.rows = rows;
    }

    /** Returns where to append pending rows. */
    public Spool spool() {
        return rows;
    }

    /** Returns the size of all segments and of the pending rows. */
    public long bytes() {
        return rows.size();
    }

    /** Returns the pending rows as the changes of a statement. */
    public RowChanges pending(Collection<String> tables, StatementResult answer) {
        long start = startOf(segments);
        long length = rows.size() - start;
        return new RowChanges(List.copyOf(tables), answer, length, () -> rows.read(start, length));
    }

    boolean hasPending() {
        return rows.size() > startOf(segments);
    }

    /** Goes back to an earlier size, but keeps the rows that have become a segment meanwhile. */
    public void dropPendingAfter(long bytes) {
        rows.truncate(Math.max(bytes, startOf(segments)));
    }

    /** Adds the segment of the next statement, which has either all pending rows or none. */
    void addSegment(long length) {
        long end = startOf(segments) + length;
        if (length != 0 && end != rows.size()) {
            throw new IllegalStateException(
                    "a statement's rows end at " + end + ", but its write set at " + rows.size());
        }
        if (segments == segmentEnds.length) {
            segmentEnds = Arrays.copyOf(segmentEnds, segments + segments / 2);
        }
        segmentEnds[segments++] = end;
    }

    InputStream read(int segment) {
        Objects.checkIndex(segment, segments);
        return rows.read(startOf(segment), segmentEnds[segment] - startOf(segment));
    }

    /** Keeps only the first segments, and no pending rows. */
    void truncate(int count) {
        segments = Objects.checkIndex(count, segments + 1);
        rows.truncate(startOf(count));
    }

    private long startOf(int segment) {
        return segment == 0 ? 0 : segmentEnds[segment - 1];
    }

    public void noteLockedRowsIn(String table) {
        withLockedRows.add(table);
    }

    /** Whether FOR UPDATE has ever locked rows of a table, even before a ROLLBACK TO. */
    boolean mayHaveLockedRowsIn(String table) {
        return withLockedRows.contains(table);
    }

    @Override
    public void close() {
        rows.close();
    }
}
