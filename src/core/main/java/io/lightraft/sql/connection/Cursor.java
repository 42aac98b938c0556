package io.lightraft.sql.connection;

import io.lightraft.sql.command.Column;
import io.lightraft.sql.function.OverridingFunction;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.sqlite.core.CoreStatement;
import org.sqlite.core.DB;
import org.sqlite.core.SafeStmtPtr;

/** A running query: its columns, and its rows one by one, each computed when asked for. */
public final class Cursor implements AutoCloseable {

    private final List<Column> columns;
    private final @Nullable ResultSet rows;
    private long bytes;

    /** Runs a statement up to its first row, or to its end if it has no columns. */
    public Cursor(PreparedStatement prepared) throws SQLException {
        boolean hasColumns;
        try {
            hasColumns = prepared.execute();
        } catch (SQLException e) {
            throw OverridingFunction.restoreInterruption(e);
        }
        columns = hasColumns ? columns(prepared) : List.of();
        rows = hasColumns ? prepared.getResultSet() : null;
    }

    public List<Column> columns() {
        return columns;
    }

    /** The next row, a fresh array; null at the end. */
    @Nullable
    public Object @Nullable [] next() throws SQLException {
        try {
            if (rows == null || !rows.next()) {
                return null;
            }
        } catch (SQLException e) {
            throw OverridingFunction.restoreInterruption(e);
        }
        @Nullable Object[] values = new @Nullable Object[columns.size()];
        for (int i = 0; i < values.length; i++) {
            Object value = rows.getObject(i + 1);
            values[i] = value instanceof Integer number ? (Object) number.longValue() : value;
        }
        return values;
    }

    /**
     * Reads all remaining rows.
     *
     * @return null if they take more than {@code maxBytes}
     */
    public @Nullable List<List<@Nullable Object>> all(long maxBytes) throws SQLException {
        List<List<@Nullable Object>> all = new ArrayList<>();
        for (@Nullable Object[] row = next(); row != null; row = next()) {
            bytes += size(row);
            if (bytes > maxBytes) {
                return null;
            }
            all.add(Collections.unmodifiableList(Arrays.asList(row)));
        }
        return all;
    }

    /** The size in bytes of the rows that {@link #all} has read. */
    public long bytes() {
        return bytes;
    }

    /** Returns roughly how much memory a row takes. */
    public static long size(@Nullable Object[] row) {
        long bytes = 0;
        for (Object value : row) {
            bytes += value instanceof String text
                    ? 8 + 2L * text.length()
                    : value instanceof byte[] blob ? 8 + blob.length : 8;
        }
        return bytes;
    }

    @Override
    public void close() throws SQLException {
        if (rows != null) {
            rows.close();
        }
    }

    /** The columns of a statement, with the tables that they are from. It need not have run. */
    public static List<Column> describe(PreparedStatement prepared) throws SQLException {
        SafeStmtPtr pointer = ((CoreStatement) prepared).pointer;
        List<Column> columns = columns(prepared);
        for (int i = 0; i < columns.size(); i++) {
            int column = i;
            Column known = columns.get(i);
            @Nullable
            String table =
                    pointer.<@Nullable String, SQLException>safeRun((db, ptr) -> db.column_table_name(ptr, column));
            columns.set(i, new Column(known.name(), known.declaredType(), table));
        }
        return columns;
    }

    private static List<Column> columns(PreparedStatement prepared) throws SQLException {
        SafeStmtPtr pointer = ((CoreStatement) prepared).pointer;
        int count = pointer.<SQLException>safeRunInt(DB::column_count);
        List<Column> columns = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            int column = i;
            String name = pointer.<String, SQLException>safeRun((db, ptr) -> db.column_name(ptr, column));
            @Nullable
            String type = pointer.<@Nullable String, SQLException>safeRun((db, ptr) -> db.column_decltype(ptr, column));
            columns.add(new Column(name, type));
        }
        return columns;
    }
}
