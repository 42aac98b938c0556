package io.lightraft.sql.transaction.capture;

import io.lightraft.sql.command.Sha256;
import io.lightraft.sql.connection.WorkMeter;
import io.lightraft.sql.feed.Change;
import io.lightraft.sql.feed.RowCodec;
import io.lightraft.sql.feed.SavedRows;
import io.lightraft.sql.rows.StoredTable;
import java.security.MessageDigest;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a statement has touched, as they were before it, in the order first touched. Beyond the first megabyte a long
 * value is kept only as its digest. That is enough to tell whether it has changed, so a DELETE needs no room for a copy.
 */
final class OldRows implements AutoCloseable {

    /**
     * @param values empty if the row did not exist
     * @param hash see {@link StoredTable#hashOf}
     */
    record OldRow(List<@Nullable Object> values, long hash) {

        /** Takes the values that were kept as digests from the present row, if they are the same. Any other equals no value. */
        OldRow completedFrom(List<@Nullable Object> now) {
            for (int i = 0; i < Math.min(values.size(), now.size()); i++) {
                if (values.get(i) instanceof Change.Omitted digest && digest.equals(shortened(now.get(i)))) {
                    values.set(i, now.get(i));
                }
            }
            return this;
        }
    }

    interface Handler {
        /** Returns whether it wants more. */
        boolean accept(StoredTable table, List<@Nullable Object> key, OldRow row) throws SQLException;
    }

    /** Digests cost time, which most statements can save. */
    private static final int MAX_WHOLE_BYTES = 1 << 20;

    /** About twice what a digest takes. */
    private static final int MAX_SHORT_BYTES = 64;

    private final WorkMeter meter;

    /** By their table's position in {@link #tables}, followed by their key. Each has its hash after its values. */
    private final SavedRows rows = new SavedRows();

    private final List<StoredTable> tables = new ArrayList<>(2);
    private long savedBytes;

    OldRows(WorkMeter meter) {
        this.meter = meter;
    }

    /** Returns the name under which a row is saved. */
    byte[] nameOf(StoredTable table, List<@Nullable Object> key) {
        if (!tables.contains(table)) {
            tables.add(table);
        }
        List<@Nullable Object> name = new ArrayList<>(1 + key.size());
        name.add((long) tables.indexOf(table));
        name.addAll(key);
        return RowCodec.encode(name);
    }

    /** Whether a row is known to be saved. If not, saving it again does no harm. */
    boolean has(byte[] name) {
        return rows.has(name);
    }

    /** @param row empty if it doesn't exist */
    void save(byte[] name, StoredTable table, List<@Nullable Object> row) throws SQLException {
        List<@Nullable Object> saved = new ArrayList<>(row.size() + 1);
        for (Object value : row) {
            boolean staysWhole = savedBytes < MAX_WHOLE_BYTES || saved.size() < table.keyLength();
            saved.add(staysWhole ? value : shortened(value));
        }
        saved.add(row.isEmpty() ? 0L : table.hashOf(row));
        byte[] encoded = RowCodec.encode(saved);
        savedBytes += encoded.length;
        rows.save(name, encoded);
    }

    private static @Nullable Object shortened(@Nullable Object value) {
        Object content = value instanceof RowCodec.Text text ? text.bytes() : value;
        if (!(content instanceof byte[] bytes) || bytes.length <= MAX_SHORT_BYTES) {
            return value;
        }
        MessageDigest digest = Sha256.begin();
        digest.update((byte) (value instanceof RowCodec.Text ? 1 : 0));
        return new Change.Omitted(bytes.length, HexFormat.of().formatHex(digest.digest(bytes)));
    }

    /** Returns the size of what is in a temporary file. */
    long fileBytes() {
        return rows.fileBytes();
    }

    /** Returns whether the handler took all rows. */
    boolean forEach(Handler handler) throws SQLException {
        return rows.forEach((encodedName, encoded) -> {
            List<@Nullable Object> name = RowCodec.decode(encodedName);
            List<@Nullable Object> values = RowCodec.decode(encoded);
            long hash = (Long) Objects.requireNonNull(values.remove(values.size() - 1));
            StoredTable table = tables.get(((Long) Objects.requireNonNull(name.get(0))).intValue());
            return handler.accept(table, name.subList(1, name.size()), new OldRow(values, hash));
        });
    }

    @Override
    public void close() throws SQLException {
        meter.spilled(rows.fileBytes());
        rows.clear();
    }
}
