package io.lightraft.sql.feed;

import io.lightraft.sql.connection.StatementCache;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.sqlite.core.Codes;
import org.sqlite.core.CoreStatement;
import org.sqlite.core.DB;

/** Runs the statements that each change needs. Unlike JDBC's result sets, it returns a text as it is stored. */
public final class RawStatements {

    static final byte[] NO_BYTES = {};

    private final StatementCache statements;

    public RawStatements(StatementCache statements) {
        this.statements = statements;
    }

    /** Runs a statement, and returns its first row, or null if it has none. */
    public @Nullable List<@Nullable Object> run(String sql, @Nullable Object... parameters) throws SQLException {
        return statements.firstRow(sql, RawStatements::row, parameters);
    }

    /** Returns the current row of a running query, with the values that {@link RowCodec} takes. */
    static List<@Nullable Object> row(Statement query) throws SQLException {
        return ((CoreStatement) query).pointer.<List<@Nullable Object>, SQLException>safeRun(RawStatements::row);
    }

    private static List<@Nullable Object> row(DB db, long statement) throws SQLException {
        int count = db.column_count(statement);
        List<@Nullable Object> row = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            row.add(
                    switch (db.column_type(statement, i)) {
                        case Codes.SQLITE_INTEGER -> Long.valueOf(db.column_long(statement, i));
                        case Codes.SQLITE_FLOAT -> Double.valueOf(db.column_double(statement, i));
                        case Codes.SQLITE_TEXT -> new RowCodec.Text(orEmpty(db.column_blob(statement, i)));
                        case Codes.SQLITE_BLOB -> orEmpty(db.column_blob(statement, i));
                        default -> null;
                    });
        }
        return row;
    }

    /** The driver returns null for an empty text or blob. */
    public static byte[] orEmpty(byte @Nullable [] bytes) {
        return Objects.requireNonNullElse(bytes, NO_BYTES);
    }

    /** Returns the SQL for one of the values that {@link #parameters} binds. A text is bound as bytes and a flag. */
    public static String parameter(int index) {
        int value = 2 * index + 1;
        return "CASE WHEN ?" + (value + 1) + " THEN CAST(?" + value + " AS TEXT) ELSE ?" + value + " END";
    }

    public static @Nullable Object[] parameters(List<@Nullable Object> values) {
        @Nullable Object[] parameters = new Object[2 * values.size()];
        for (int i = 0; i < values.size(); i++) {
            Object value = values.get(i);
            parameters[2 * i] = value instanceof RowCodec.Text text ? text.bytes() : value;
            parameters[2 * i + 1] = value instanceof RowCodec.Text ? 1 : 0;
        }
        return parameters;
    }
}
