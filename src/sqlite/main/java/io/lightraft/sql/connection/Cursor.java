package io.lightraft.sql.connection;

import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.PackedValues;
import io.lightraft.sql.function.OverridingFunction;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.sqlite.core.Codes;
import org.sqlite.core.DB;

/** A running query: its columns, and its rows one by one, each computed when asked for. */
public final class Cursor implements AutoCloseable {

    /**
     * Rows that were read at once.
     *
     * @param bytes the {@link #size} of all that was read, including a row that exceeded the limit
     * @param complete false if reading stopped at the limit
     */
    public record Fetched(List<List<@Nullable Object>> rows, long bytes, boolean complete) {}

    /** What each value counts in a row's {@link #size}, besides the content of a text or blob. */
    private static final int BYTES_PER_VALUE = 8;

    private final Prepared prepared;
    private final List<Column> columns;
    private final Prepared.RowReader<@Nullable Object[]> rowReader = this::values;
    private boolean hasRow;
    private boolean isFirstRow = true;

    /** Runs a statement up to its first row, or to its end if it has no columns. */
    public Cursor(Prepared prepared) throws SQLException {
        this(prepared, () -> false);
    }

    /** @param sameSchema asked after the first step: whether the schema is that of the statement's earlier executions */
    public Cursor(Prepared prepared, BooleanSupplier sameSchema) throws SQLException {
        this.prepared = prepared;
        try {
            hasRow = prepared.start() && prepared.hasColumns();
        } catch (SQLException e) {
            throw OverridingFunction.restoreInterruption(e);
        }
        columns = prepared.resultColumns(sameSchema.getAsBoolean());
    }

    public List<Column> columns() {
        return columns;
    }

    /** The next row, a fresh array; null at the end. */
    @Nullable
    public Object @Nullable [] next() throws SQLException {
        try {
            hasRow = hasRow && (isFirstRow || prepared.advance());
        } catch (SQLException e) {
            throw OverridingFunction.restoreInterruption(e);
        }
        isFirstRow = false;
        return hasRow ? prepared.read(rowReader) : null;
    }

    private @Nullable Object[] values(DB database, long statement) throws SQLException {
        @Nullable Object[] values = new @Nullable Object[columns.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = switch (database.column_type(statement, i)) {
                case Codes.SQLITE_INTEGER -> Long.valueOf(database.column_long(statement, i));
                case Codes.SQLITE_FLOAT -> Double.valueOf(database.column_double(statement, i));
                case Codes.SQLITE_TEXT -> text(database.column_blob(statement, i)); // faster than column_text()
                case Codes.SQLITE_BLOB -> database.column_blob(statement, i);
                default -> null;
            };
        }
        return values;
    }

    private static String text(byte @Nullable [] utf8) {
        return utf8 == null ? "" : new String(utf8, StandardCharsets.UTF_8);
    }

    /** Reads the remaining rows, but stops once they take more than {@code maxBytes}. */
    public Fetched fetch(long maxBytes) throws SQLException {
        PackedValues.Builder values = new PackedValues.Builder();
        int rows = 0;
        long bytes = 0;
        for (@Nullable Object[] row = next(); row != null; row = next()) {
            bytes += size(row);
            if (bytes > maxBytes) {
                return new Fetched(values.buildRows(rows), bytes, false);
            }
            for (Object value : row) {
                values.add(value);
            }
            rows++;
        }
        return new Fetched(values.buildRows(rows), bytes, true);
    }

    /** Returns roughly how much memory a row takes. */
    public static long size(@Nullable Object[] row) {
        long bytes = 0;
        for (Object value : row) {
            bytes += BYTES_PER_VALUE;
            if (value instanceof String text) {
                bytes += (long) Character.BYTES * text.length();
            } else if (value instanceof byte[] blob) {
                bytes += blob.length;
            }
        }
        return bytes;
    }

    @Override
    public void close() throws SQLException {
        prepared.stop();
    }
}
