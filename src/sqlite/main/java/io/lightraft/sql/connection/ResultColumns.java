package io.lightraft.sql.connection;

import io.lightraft.sql.command.Column;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.sqlite.core.CoreStatement;
import org.sqlite.core.DB;
import org.sqlite.core.SafeStmtPtr;

/** Asks SQLite for the columns that a prepared statement returns. */
public final class ResultColumns {

    private ResultColumns() {}

    /** Returns the columns of a statement, with the tables that they are from. It need not have run. */
    public static List<Column> withTables(PreparedStatement prepared) throws SQLException {
        SafeStmtPtr pointer = ((CoreStatement) prepared).pointer;
        List<Column> columns = of(prepared);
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

    /** Returns the names and declared types of a statement's columns. */
    static List<Column> of(PreparedStatement prepared) throws SQLException {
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
