package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.keys.RebuildScript;
import io.lightraft.jdbc.text.ParsedSql;
import java.sql.SQLException;

/**
 * Adds a column with a computed default, such as the current time, to a table that has rows. SQLite does that only for an
 * empty table. It is done here for {@code ddl-auto=update}, whose statements the dialect has to write without a
 * connection, and so without the table's definition.
 */
final class AddedColumns {

    /** SQLite has no error code for this. */
    private static final String REFUSAL = "Cannot add a column with non-constant default";

    private AddedColumns() {}

    static boolean needsRebuild(ParsedSql sql, SQLException failure) {
        return sql.firstWord().equals("ALTER")
                && String.valueOf(failure.getMessage()).contains(REFUSAL);
    }

    /** The statements bypass {@link ColumnForms}, so the other columns keep their values. */
    static Outcome rebuild(ParsedSql alterTable, LightraftConnection connection, Call call) throws SQLException {
        DriverSession session = connection.session();
        RebuildScript script = new RebuildScript(
                connection.queries(call), alterTable.tables().iterator().next());
        AllOrNothing.run(session, call, () -> {
            // Takes the lock on the database, so that the definition can't change once it has been read.
            session.execute(new BoundStatement("SELECT 1 FOR UPDATE"), Rows.ALL, call);
            for (String sql : script.addingColumn(alterTable.text())) {
                session.execute(new BoundStatement(sql), Rows.ALL, call);
            }
        });
        return new Outcome(null, 0, null);
    }
}
