package io.lightraft.sql.apply;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.SessionCounts;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaEditor;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Runs the statements that rebuild a table as if foreign keys were off, in a transaction that has them on. SQLite can't
 * switch them within a transaction, and its DROP TABLE would first delete each row, with all rows that refer to it.
 *
 * <p>SQLite finds the referring tables by the table's name. So the table is renamed first, by editing the rows of the
 * schema directly; ALTER TABLE would make the other tables refer to the new name:
 *
 * <pre>
 * user ◄── post     _lightraft_dropped   post ──► (user)     post ──► user, once the new table has the name
 * </pre>
 */
final class TableRebuild {

    private static final String NAME = "_lightraft_dropped";
    private static final String SAVEPOINT = "_lightraft_drop";
    /** The number of the main database in SQLite's programs. The only other one here is temp. */
    private static final int MAIN_DATABASE = 0;

    /** SQLite's own tables that have rows about other tables, with the column that names those. */
    private static final Map<String, String> NAME_COLUMNS =
            Map.of("sqlite_sequence", "name", "sqlite_stat1", "tbl", "sqlite_stat3", "tbl", "sqlite_stat4", "tbl");

    /** Runs one statement as part of the command. */
    interface Run {
        StatementResult run(Statement statement) throws SQLException;
    }

    /** Edits the schema, and then runs a DROP. */
    private interface EditAndDrop {
        StatementResult run() throws SQLException;
    }

    /**
     * The table that a statement drops, according to SQLite's program for it.
     *
     * @param schema main or temp
     * @param table the name as it was spelled when the table was created
     * @param triggers the table's triggers, quoted and qualified with their schema
     */
    private record DroppedTable(String schema, String table, List<String> triggers) {}

    private final WriteConnection writer;
    private final SessionCounts counts;
    private final SchemaReader reader;
    private final SchemaEditor editor;

    TableRebuild(WriteConnection writer, SessionCounts counts) {
        this.writer = writer;
        this.counts = counts;
        reader = SchemaReader.of(writer.connection());
        editor = new SchemaEditor(writer.connection(), "main");
    }

    /**
     * Runs a statement as if {@code PRAGMA foreign_keys=OFF} were in effect, even one that drops or renames a table.
     */
    StatementResult runWithKeysOff(Statement statement, SqlHead head, Run run) throws SQLException {
        return switch (head.verb()) {
            case "DROP" -> drop(statement, run);
            case "ALTER" -> alter(statement, head, run);
            default -> run.run(statement);
        };
    }

    /**
     * Runs an ALTER TABLE. With {@code legacy_alter_table}, foreign keys keep naming the old table after a rename.
     * Scripts that rebuild a table by first renaming the old one rely on that.
     */
    private StatementResult alter(Statement statement, SqlHead head, Run run) throws SQLException {
        List<SchemaObject> children = childrenToKeep(statement, head);
        StatementResult result = run.run(statement);
        if (children.isEmpty() || result instanceof StatementResult.Failed) {
            return result;
        }
        editor.restoreDefinitions(children);
        counts.restoreSaved();
        return result;
    }

    /** Returns the other tables that an ALTER TABLE would change only because foreign keys are on. */
    private List<SchemaObject> childrenToKeep(Statement alter, SqlHead head) throws SQLException {
        String table = head.table();
        if (table == null || !isRename(alter.sql()) || !isOn("foreign_keys") || !isOn("legacy_alter_table")) {
            return List.of();
        }
        return SchemaCatalog.read(reader).childrenOf(table).stream()
                .filter(child -> !AsciiCase.lower(child.name()).equals(AsciiCase.lower(table)))
                .toList();
    }

    private boolean isOn(String pragma) throws SQLException {
        return writer.number("PRAGMA " + pragma) != 0;
    }

    /** Whether an ALTER TABLE renames the table, and not a column. */
    private static boolean isRename(String alter) {
        SqlLexer lexer = new SqlLexer(alter);
        Token token = lexer.next();
        while (token != null && !token.isWord("RENAME")) {
            token = lexer.next();
        }
        Token behind = lexer.next();
        return behind != null && behind.isWord("TO");
    }

    /** Runs a DROP. It runs unchanged unless it drops a table that foreign keys refer to, with foreign keys on. */
    private StatementResult drop(Statement drop, Run run) throws SQLException {
        DroppedTable dropped = dropped(drop.sql());
        if (dropped == null || !isOn("foreign_keys")) {
            return run.run(drop);
        }
        SchemaCatalog catalog = SchemaCatalog.read(reader.in(dropped.schema));
        if (catalog.childrenOf(dropped.table).isEmpty()) {
            return run.run(drop);
        }
        return undoIfFailed(() -> renameAndDrop(dropped, catalog, drop, run));
    }

    private StatementResult renameAndDrop(DroppedTable dropped, SchemaCatalog catalog, Statement drop, Run run)
            throws SQLException {
        try {
            rename(dropped, catalog);
            counts.restoreSaved();
            String renamed = "DROP TABLE " + dropped.schema + "." + NAME;
            return run.run(new Statement(renamed, drop.positional(), drop.named()));
        } catch (SQLException e) {
            if (!SqlErrors.isUnreadableSchema(e)) {
                throw e;
            }
            // The table's definition doesn't work under its new name.
            return new StatementResult.Failed(
                    SqlErrors.ERROR,
                    SqlErrors.message(e) + ": the table can't be dropped by itself in a transaction; send PRAGMA"
                            + " foreign_keys=OFF before BEGIN");
        }
    }

    /**
     * Drops a virtual table whose DROP TABLE has just failed because SQLite can't open it. The table is turned into a
     * view first, which needs no module. Tables in which it kept its data stay, as ordinary ones.
     *
     * @return the result of the DROP, or {@code failure} if the statement failed for another reason
     */
    StatementResult dropIfUnusable(SqlHead head, StatementResult.Failed failure, Run run) throws SQLException {
        String name = head.table();
        boolean dropsTable = head.verb().equals("DROP") && head.word().equals("TABLE");
        if (name == null || !dropsTable || head.temporary()) {
            return failure;
        }
        SchemaObject table = reader.find(name);
        if (table == null || !table.isVirtualTable()) {
            return failure;
        }
        // Modules choose their own errors, so the only sign is that merely opening the table fails in the same way.
        if (!failure.message().equals(whyUnusable(name))) {
            return failure;
        }
        return undoIfFailed(() -> {
            editor.turnIntoView(table);
            counts.restoreSaved();
            return run.run(Statement.of("DROP VIEW main." + Token.quoted(name)));
        });
    }

    /** Returns the error of opening a table, or null if it can be opened. */
    private @Nullable String whyUnusable(String table) throws SQLException {
        try {
            execute("SELECT * FROM main." + Token.quoted(table) + " LIMIT 0");
            return null;
        } catch (SQLException e) {
            if (!SqlErrors.isDeterministic(e)) {
                throw e;
            }
            return SqlErrors.message(e);
        }
    }

    /** Runs the work in a savepoint, which is rolled back if it fails or throws. */
    private StatementResult undoIfFailed(EditAndDrop work) throws SQLException {
        try (Savepoint savepoint = new Savepoint()) {
            StatementResult result = work.run();
            savepoint.keepsChanges = !(result instanceof StatementResult.Failed);
            return result;
        }
    }

    /** A savepoint around edits of the schema. Closing it undoes them, unless it was told to keep them. */
    private final class Savepoint implements AutoCloseable {
        boolean keepsChanges;

        Savepoint() throws SQLException {
            counts.runSavepointStatement("SAVEPOINT " + SAVEPOINT);
        }

        @Override
        public void close() throws SQLException {
            try {
                if (!keepsChanges) {
                    counts.runSavepointStatement("ROLLBACK TO " + SAVEPOINT);
                }
                counts.runSavepointStatement("RELEASE " + SAVEPOINT);
            } catch (SQLException e) {
                // A failure may have rolled back the whole transaction, which the caller will notice too.
                if (!SqlErrors.isMissingSavepoint(e)) {
                    throw e;
                }
            } finally {
                if (!keepsChanges) {
                    editor.reload();
                }
            }
        }
    }

    /**
     * Returns the table that a DROP removes. Null if that is not an ordinary table, or if SQLite refuses the statement.
     */
    private @Nullable DroppedTable dropped(String sql) throws SQLException {
        DroppedTable dropped = null;
        List<String> triggers = new ArrayList<>();
        boolean hasPages = false;
        try (PreparedStatement explain = writer.connection().prepareStatement("EXPLAIN " + sql);
                ResultSet program = explain.executeQuery()) {
            while (program.next()) {
                String schema = program.getInt("p1") == MAIN_DATABASE ? "main" : "temp";
                String name = program.getString("p4");
                switch (program.getString("opcode")) {
                    case "DropTrigger" -> triggers.add(schema + "." + Token.quoted(name));
                    case "Destroy" -> hasPages = true;
                    case "DropTable" -> dropped = new DroppedTable(schema, name, triggers);
                    default -> {}
                }
            }
        } catch (SQLException e) {
            if (!SqlErrors.isDeterministic(e)) {
                throw e;
            }
        }
        return hasPages ? dropped : null;
    }

    /**
     * Renames the table, after removing everything that DROP TABLE would look up by the old name. It keeps its own
     * foreign keys, because SQLite counts violations of deferred keys, and dropping the rows must lower that count.
     */
    private void rename(DroppedTable dropped, SchemaCatalog catalog) throws SQLException {
        for (String trigger : dropped.triggers) {
            execute("DROP TRIGGER " + trigger);
        }
        for (SchemaObject index : catalog.objects(SchemaObject.Type.INDEX)) {
            if (index.table().equals(dropped.table) && !index.sql().isEmpty()) {
                execute("DROP INDEX " + dropped.schema + "." + Token.quoted(index.name()));
            }
        }
        for (SchemaObject table : catalog.objects(SchemaObject.Type.TABLE)) {
            String column = NAME_COLUMNS.get(table.name());
            if (column != null) {
                writer.execute(
                        "DELETE FROM " + dropped.schema + "." + table.name() + " WHERE " + column + " = ?",
                        dropped.table);
            }
        }
        SchemaObject table = Objects.requireNonNull(catalog.find(dropped.table));
        new SchemaEditor(writer.connection(), dropped.schema).rename(table, NAME);
    }

    private void execute(String sql) throws SQLException {
        SqliteConnections.execute(writer.connection(), sql);
    }
}
