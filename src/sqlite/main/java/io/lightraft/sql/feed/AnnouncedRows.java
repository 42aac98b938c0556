package io.lightraft.sql.feed;

import io.lightraft.sql.command.Sha256;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The rows that BEFORE triggers have announced in one statement, and that are yet to be stored. SQLite may store other
 * values: it evaluates a rowid again, and takes over what a trigger writes to its own row. Nobody has then looked for
 * the rows that REPLACE deletes for them.
 */
final class AnnouncedRows {

    /** Keeps only a digest of its settled values, as they may be large. */
    private record Row(int watchId, BitSet unsettled, ByteBuffer digest, LongPredicate acceptsRowid) {

        boolean isStoredAs(int id, List<@Nullable Object> values) {
            return id == watchId
                    && (!(values.getFirst() instanceof Long rowid) || acceptsRowid.test(rowid))
                    && digest.equals(digestOf(values, unsettled));
        }
    }

    /** SQLite nests no more triggers. Rows that it skips are never stored, so they would pile up. */
    private static final int MAX_ROWS = 1000;

    /** The newest first. */
    private final Deque<Row> rows = new ArrayDeque<>();

    /**
     * Notes a row.
     *
     * @param values see {@link ConflictQueries#reported}
     * @param unsettled the indexes of the values that SQLite has yet to fill in
     * @param acceptsRowid which rowids it may get, if that is one of them
     */
    void announce(int watchId, List<@Nullable Object> values, BitSet unsettled, LongPredicate acceptsRowid) {
        if (rows.size() == MAX_ROWS) {
            rows.removeLast();
        }
        rows.push(new Row(watchId, unsettled, digestOf(values, unsettled), acceptsRowid));
    }

    /** Returns whether a stored row was announced. Forgets it, and the skipped rows that were announced after it. */
    boolean confirm(int watchId, List<@Nullable Object> values) {
        int passed = 0;
        for (Row row : rows) {
            passed++;
            if (row.isStoredAs(watchId, values)) {
                for (int i = 0; i < passed; i++) {
                    rows.pop();
                }
                return true;
            }
        }
        return false;
    }

    void clear() {
        rows.clear();
    }

    private static ByteBuffer digestOf(List<@Nullable Object> values, BitSet unsettled) {
        List<@Nullable Object> settled = new ArrayList<>(values);
        unsettled.stream().forEach(index -> settled.set(index, null));
        return ByteBuffer.wrap(Sha256.begin().digest(RowCodec.encode(settled)));
    }
}
