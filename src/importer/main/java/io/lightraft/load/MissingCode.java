package io.lightraft.load;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.StandIns;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.schema.UniqueIndex;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.sql.SQLException;
import org.sqlite.SQLiteConnection;

/** Runs the statements of a dump, which may name functions and collations that only its application had. */
final class MissingCode {

    private final SQLiteConnection connection;
    private final Script script;

    MissingCode(SQLiteConnection connection, Script script) {
        this.connection = connection;
        this.script = script;
    }

    void execute(String sql) throws SQLException {
        try {
            SqliteConnections.execute(connection, sql);
        } catch (SQLException e) {
            if (!StandIns.isMissing(e)) {
                throw e;
            }
            workAround(sql, e);
        }
    }

    /** Leaves an index out, or repeats a statement with stand-ins. Rethrows the failure for all other statements. */
    private void workAround(String sql, SQLException failure) throws SQLException {
        SqlHead head = SqlHead.of(sql);
        String name = String.valueOf(head.table());
        boolean isCreate = head.verb().equals("CREATE");
        boolean isInsert = head.verb().equals("INSERT");
        if (isCreate && head.word().equals("INDEX")) {
            script.note("the index " + Token.quoted(name) + " was left out: " + SqlErrors.message(failure));
            return;
        }
        boolean selects = SqlLexer.tokens(sql).stream().anyMatch(token -> token.isWord("SELECT"));
        if (selects || !(isCreate || isInsert)) {
            throw failure;
        }
        // SQLite says "unknown function" if the schema calls it, and "no such function" if the statement does.
        boolean resultIsUnused =
                isInsert && SqlErrors.message(failure).startsWith("unknown function") && !storesComputedValues(name);
        executeWithStandIns(sql, resultIsUnused ? StandIns.Behavior.GUESS : StandIns.Behavior.STORE);
    }

    /** Whether an INSERT into a table may store what a function in the schema returns. A virtual column alone doesn't. */
    private boolean storesComputedValues(String name) throws SQLException {
        SchemaReader schema = SchemaReader.of(connection);
        SchemaObject object = schema.find(name);
        if (object == null || !object.isStoredTable()) {
            return true;
        }
        TableDefinition table = schema.table(object);
        boolean hasIndexOrTrigger = schema.objects().stream()
                .filter(other -> !other.isTableOrView() && !other.sql().isEmpty())
                .anyMatch(other -> AsciiCase.lower(other.table()).equals(AsciiCase.lower(name)));
        boolean hasGeneratedKey = table.uniqueIndexes().stream()
                .flatMap(index -> index.terms().stream())
                .map(UniqueIndex.Term::column)
                .anyMatch(column -> column != null && column.generated());
        return hasIndexOrTrigger
                || hasGeneratedKey
                || table.columns().stream().anyMatch(MissingCode::isComputedOnInsert);
    }

    private static boolean isComputedOnInsert(TableColumn column) {
        String defaultValue = column.declaredDefault();
        boolean defaultMayCallFunction = defaultValue != null && defaultValue.contains("(");
        return defaultMayCallFunction || column.kind() == TableColumn.Kind.STORED;
    }

    private void executeWithStandIns(String sql, StandIns.Behavior behavior) throws SQLException {
        long ignoredChecks =
                SqliteConnections.number(SqliteConnections.jdbc(connection), "PRAGMA ignore_check_constraints");
        SqliteConnections.execute(connection, "PRAGMA ignore_check_constraints = 1");
        try (StandIns standIns = new StandIns(connection, behavior)) {
            standIns.run(() -> SqliteConnections.execute(connection, sql));
        }
        // A failure ends the script and closes the connection, so nothing needs restoring then.
        SqliteConnections.execute(connection, "PRAGMA ignore_check_constraints = " + ignoredChecks);
    }
}
