package io.lightraft.jdbc.liquibase;

import java.util.List;
import java.util.stream.Stream;
import liquibase.sql.Sql;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.statement.AbstractSqlStatement;
import liquibase.statement.core.InsertOrUpdateStatement;
import liquibase.statement.core.InsertStatement;
import liquibase.statement.core.UpdateStatement;

/** Generates Liquibase's own INSERT or UPDATE, with the values that {@link ColumnValues} has converted. */
public final class RowGenerator extends LightraftGenerator {

    @Override
    boolean handles(AbstractSqlStatement statement) {
        boolean inserts = statement instanceof InsertStatement && !(statement instanceof InsertOrUpdateStatement);
        return inserts || statement instanceof UpdateStatement;
    }

    @Override
    List<String> generate(
            AbstractSqlStatement statement,
            LightraftDatabase database,
            SqlGeneratorChain<AbstractSqlStatement> standard) {
        if (statement instanceof InsertStatement insert) {
            new ColumnValues(database, insert.getTableName()).convert(insert.getColumnValues());
        } else if (statement instanceof UpdateStatement update) {
            new ColumnValues(database, update.getTableName()).convert(update.getNewColumnValues());
        }
        return Stream.of(standard.generateSql(statement, database))
                .map(Sql::toSql)
                .toList();
    }
}
