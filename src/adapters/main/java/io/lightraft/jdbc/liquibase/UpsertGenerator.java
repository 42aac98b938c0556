package io.lightraft.jdbc.liquibase;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import liquibase.database.Database;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.InsertGenerator;
import liquibase.statement.AbstractSqlStatement;
import liquibase.statement.core.InsertOrUpdateStatement;
import liquibase.statement.core.InsertStatement;

/**
 * Generates a row of {@code loadUpdateData} as an UPDATE and a conditional INSERT. Liquibase's INSERT OR REPLACE deletes
 * the row first, with its children and its other values. ON CONFLICT would need a unique index, and a value for every NOT
 * NULL column.
 */
public final class UpsertGenerator extends LightraftGenerator {

    @Override
    boolean handles(AbstractSqlStatement statement) {
        return statement instanceof InsertOrUpdateStatement;
    }

    @Override
    List<String> generate(
            AbstractSqlStatement statement,
            LightraftDatabase database,
            SqlGeneratorChain<AbstractSqlStatement> standard) {
        InsertOrUpdateStatement row = (InsertOrUpdateStatement) statement;
        new ColumnValues(database, row.getTableName()).convert(row.getColumnValues());
        List<String> key = key(row);
        StringJoiner columns = new StringJoiner(", ");
        StringJoiner values = new StringJoiner(", ");
        StringJoiner assignments = new StringJoiner(", ");
        StringJoiner condition = new StringJoiner(" AND ");
        for (String name : row.getColumnValues().keySet()) {
            String column = database.escapeColumnName(null, null, row.getTableName(), name);
            String value = value(row, name, database);
            columns.add(column);
            values.add(value);
            if (key.contains(name)) {
                condition.add(column + " IS " + value);
            } else if (row.getAllowColumnUpdate(name)) {
                assignments.add(column + " = " + value);
            }
        }
        String table = database.escapeTableName(null, null, row.getTableName());
        List<String> sql = new ArrayList<>();
        if (assignments.length() > 0) {
            sql.add("UPDATE " + table + " SET " + assignments + " WHERE " + condition);
        }
        if (!row.getOnlyUpdate()) {
            sql.add("INSERT INTO " + table + " (" + columns + ") SELECT " + values + " WHERE NOT EXISTS (SELECT 1 FROM "
                    + table + " WHERE " + condition + ")");
        }
        return sql;
    }

    /** Returns the key's columns as the file spells them. */
    private static List<String> key(InsertOrUpdateStatement row) {
        List<String> key = new ArrayList<>();
        for (String name : row.getPrimaryKey().split(",")) {
            key.add(row.getColumnValues().keySet().stream()
                    .filter(name.strip()::equalsIgnoreCase)
                    .findFirst()
                    .orElseThrow(() -> new UnexpectedLiquibaseException("The data for " + row.getTableName()
                            + " has no column " + name.strip() + ", which primaryKey names.")));
        }
        return key;
    }

    /** Returns a value as Liquibase writes it in an INSERT, in parentheses. */
    private static String value(InsertOrUpdateStatement row, String column, Database database) {
        InsertStatement single =
                new InsertStatement(null, null, row.getTableName()).addColumnValue(column, row.getColumnValue(column));
        StringBuilder sql = new StringBuilder();
        new InsertGenerator().generateValues(sql, single, database);
        return sql.toString();
    }
}
