package io.lightraft.jdbc.liquibase;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.liquibase.TableDefinition.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import liquibase.Scope;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.executor.ExecutorService;

/** Edits the definition of a table, and gives the statements that rebuild it, all or nothing. */
final class TableRebuild {

    private TableRebuild() {}

    static TableDefinition definition(LightraftDatabase database, String table) {
        if (!Scope.getCurrentScope()
                .getSingleton(ExecutorService.class)
                .getExecutor("jdbc", database)
                .updatesDatabase()) {
            // Earlier changes in the script would outdate the definition, and a rebuild would undo them.
            throw new UnexpectedLiquibaseException("This change to " + table + " depends on the table's current"
                    + " definition, so it is not available in SQL output mode. Run update instead.");
        }
        return database.schema()
                .definition("table", table)
                .map(TableDefinition::new)
                .orElseThrow(() -> new UnexpectedLiquibaseException("No such table: " + table));
    }

    /** @param edit may add columns, and change types and constraints; it may not remove columns */
    static List<String> statements(LightraftDatabase database, String table, Consumer<TableDefinition> edit) {
        TableDefinition definition = definition(database, table);
        boolean hadRowid = definition.hasHiddenRowid();
        List<String> columns = definition.columns.stream()
                .filter(column -> !isGenerated(column))
                .map(column -> quote(column.name))
                .collect(Collectors.toCollection(ArrayList::new));
        edit.accept(definition);
        if (hadRowid && definition.hasHiddenRowid()) {
            columns.add("_rowid_"); // a full-text index may refer to it
        }
        List<String> sql = new ArrayList<>();
        sql.add("SAVEPOINT rebuild");
        sql.addAll(database.schema().rebuild(table, columns, definition.sql()));
        sql.add("RELEASE rebuild");
        return sql;
    }

    private static boolean isGenerated(Column column) {
        return column.has("GENERATED") || column.has("AS");
    }
}
