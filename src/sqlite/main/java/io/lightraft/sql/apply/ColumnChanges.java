package io.lightraft.sql.apply;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.connection.SessionCounts;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.schema.Affinity;
import io.lightraft.sql.schema.SchemaEditor;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.text.AlterColumn;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.Token;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Changes a column's default or declared type by editing its table's definition. It writes no row, and so refuses a
 * change after which a row would be read differently. The caller undoes a statement that fails.
 */
final class ColumnChanges {

    /** Creating and dropping it tells all connections that the schema has changed, also if that is rolled back. */
    private static final String SIGNAL = "_lightraft_changed";

    /** A row that has this very value only makes the statement fail. */
    private static final String MISSING = "x'8d1f5c0be7a3469281d4f6a90c37be52'";

    private final WriteConnection writer;
    private final SessionCounts counts;
    private final SchemaReader reader;
    private final SchemaEditor editor;

    ColumnChanges(WriteConnection writer, SessionCounts counts) {
        this.writer = writer;
        this.counts = counts;
        reader = SchemaReader.of(writer.connection());
        editor = new SchemaEditor(writer.connection(), "main");
    }

    StatementResult run(AlterColumn change, TableRebuild.Run run) throws SQLException {
        SchemaObject stored = reader.findTable(change.table());
        if (stored == null) {
            return new Failed(SqlErrors.ERROR, "no such table: main." + change.table());
        } else if (!stored.isStoredTable() || stored.isInternal()) {
            return new Failed(SqlErrors.ERROR, "table " + stored.name() + " may not be altered");
        }
        TableDefinition table = reader.table(stored);
        int position = table.columns().stream()
                .map(column -> AsciiCase.lower(column.name()))
                .toList()
                .indexOf(AsciiCase.lower(change.column()));
        if (position < 0) {
            return new Failed(SqlErrors.ERROR, "no such column: " + change.column());
        }
        String definition = change.applyTo(stored.sql(), position);
        // SQLite would report a mistake only when it next reads the schema, and then to everybody.
        ((Connection) writer.connection())
                .prepareStatement("CREATE TEMP" + definition.substring("CREATE".length()))
                .close();
        writer.execute("CREATE VIEW main." + SIGNAL + " AS SELECT 1");
        if (change.part() == AlterColumn.Part.TYPE && !storesAlike(table, position, change.value())) {
            return needsRebuild(change, "the new type stores values differently");
        } else if (change.part() == AlterColumn.Part.DEFAULT && mayLackColumn(stored, table, change, position)) {
            return needsRebuild(change, "rows from before ADD COLUMN may rely on its default");
        }
        define(stored, definition);
        counts.restoreSaved();
        return run.run(Statement.of("DROP VIEW main." + SIGNAL));
    }

    private static Failed needsRebuild(AlterColumn change, String reason) {
        return new Failed(
                SqlErrors.ERROR, "can't change " + change.column() + " in place: " + reason + "; rebuild the table");
    }

    /** The type INTEGER decides whether a key is the rowid. */
    private static boolean storesAlike(TableDefinition table, int position, String type) {
        TableColumn column = table.columns().get(position);
        Affinity affinity = Affinity.of(column.type(), /* strict= */ false);
        return affinity == Affinity.of(type, /* strict= */ false)
                && (column.keyPosition() == 0 || affinity != Affinity.INTEGER);
    }

    /**
     * ADD COLUMN writes no row, and SQLite gives the current default to those that lack the column. A default that no row
     * holds shows them. Without a rowid, the query could read an index instead of the rows.
     */
    private boolean mayLackColumn(SchemaObject stored, TableDefinition table, AlterColumn change, int position)
            throws SQLException {
        if (!table.hasRowid()) {
            return true;
        }
        define(stored, change.withValue(MISSING).applyTo(stored.sql(), position));
        return writer.number("SELECT EXISTS (SELECT 1 FROM main.%s NOT INDEXED WHERE +%s IS %s)"
                        .formatted(Token.quoted(stored.name()), Token.quoted(change.column()), MISSING))
                != 0;
    }

    private void define(SchemaObject table, String sql) throws SQLException {
        editor.restoreDefinitions(
                List.of(new SchemaObject(table.type(), table.name(), table.table(), table.rootPage(), sql)));
    }
}
