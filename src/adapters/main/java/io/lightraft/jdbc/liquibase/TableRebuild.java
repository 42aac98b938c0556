package io.lightraft.jdbc.liquibase;

import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.CreateTable.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import liquibase.Scope;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.executor.ExecutorService;

/** Edits the definition of a table, and gives the statements that rebuild it, all or nothing. */
final class TableRebuild {

    private TableRebuild() {}

    static CreateTable definition(LightraftDatabase database, String table) {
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
                .map(TableRebuild::parse)
                .orElseThrow(() -> new UnexpectedLiquibaseException("No such table: " + table));
    }

    /** @param edit may add columns, and change types and constraints; it may not remove columns */
    static List<String> statements(LightraftDatabase database, String table, Consumer<CreateTable> edit) {
        CreateTable before = definition(database, table);
        CreateTable after = parse(before.sql());
        edit.accept(after);
        List<String> sql = new ArrayList<>();
        sql.add("SAVEPOINT rebuild");
        sql.addAll(database.schema().rebuild(table, before, after));
        sql.add("RELEASE rebuild");
        return sql;
    }

    static CreateTable parse(String sql) {
        CreateTable table = CreateTable.parse(sql);
        if (table == null) {
            throw new UnexpectedLiquibaseException("A virtual table can't be altered. Drop it and create it again.");
        }
        return table;
    }

    static Column column(CreateTable table, String name) {
        return table.findColumn(name.strip())
                .orElseThrow(() -> new UnexpectedLiquibaseException("No column " + name + " in: " + table.sql()));
    }
}
