package io.lightraft.sql.feed;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One event of the feed. A value is null, a Long, Double, String, byte[], {@link InvalidText} or {@link Omitted}.
 *
 * @param index the log entry that made it
 * @param timeMillis the leader's clock at that entry
 * @param last whether no further change of its transaction follows, among the tables being read
 * @param before the old value of each of the layout's columns; null unless the row was updated or deleted
 * @param after the new values; null if the row was deleted, or the event is not about a row
 */
public record Change(
        Position position,
        long index,
        long timeMillis,
        boolean last,
        Op op,
        Layout layout,
        @Nullable List<@Nullable Object> before,
        @Nullable List<@Nullable Object> after) {

    public enum Op {
        CREATE("c"),
        UPDATE("u"),
        DELETE("d"),
        /** The table's columns changed. The layout has the new ones. */
        SCHEMA("schema"),
        /** Rows changed but are not listed, so the table must be read again. The layout has no columns. */
        RESET("reset");

        private final String code;

        Op(String code) {
            this.code = code;
        }

        /** The name under which it is stored and shown. */
        public String code() {
            return code;
        }

        static Op of(String code) {
            for (Op op : values()) {
                if (op.code.equals(code)) {
                    return op;
                }
            }
            throw new IllegalStateException("unknown kind of change: " + code);
        }
    }

    /**
     * The names that go with a row's values.
     *
     * @param table the name under which the table is watched
     * @param key the columns that identify the row: its primary key, or the rowid if that is missing or has a NULL
     * @param columns the table's stored columns, preceded by the rowid if that is the key
     */
    public record Layout(String table, List<String> key, List<String> columns) {

        static Layout withoutColumns(String table) {
            return new Layout(table, List.of(), List.of());
        }
    }

    /** A text that is not UTF-8. */
    @SuppressWarnings("ArrayRecordComponent")
    public record InvalidText(byte[] bytes) {}

    /**
     * Stands for a text or blob that was too long to keep.
     *
     * @param length in bytes
     * @param sha256 of those bytes, in hexadecimal
     */
    public record Omitted(long length, String sha256) {}
}
