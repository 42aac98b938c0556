package io.lightraft.sql.connection;

import io.lightraft.sql.command.Column;
import io.lightraft.sql.function.OverridingFunction;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.sqlite.core.Codes;
import org.sqlite.core.CoreStatement;
import org.sqlite.core.DB;
import org.sqlite.core.SafeStmtPtr;

/** A running query: its columns, and its rows one by one, each computed when asked for. */
public final class Cursor implements AutoCloseable {

    private final Prepared prepared;
    private final List<Column> columns;
    private final Prepared.RowReader<@Nullable Object[]> rowReader = this::values;
    private boolean hasRow;
    private boolean isFirstRow = true;
    private long bytes;

    /** Runs a statement up to its first row, or to its end if it has no columns. */
    public Cursor(Prepared prepared) throws SQLException {
        this(prepared, false);
    }

    /** @param sameSchema whether the schema is known to be that of the statement's earlier executions */
    public Cursor(Prepared prepared, boolean sameSchema) throws SQLException {
        this.prepared = prepared;
        try {
            hasRow = prepared.start() && prepared.hasColumns();
        } catch (SQLException e) {
            throw OverridingFunction.restoreInterruption(e);
        }
        List<Column> known = sameSchema ? prepared.columns : null;
        if (known == null) {
            known = prepared.hasColumns() ? Collections.unmodifiableList(columns(prepared)) : List.of();
            prepared.columns = known;
        }
        columns = known;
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
            bytes += 8;
            if (value instanceof String text) {
                bytes += 2L * text.length();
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
