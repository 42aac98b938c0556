package io.lightraft.jdbc.liquibase;

import java.util.List;
import liquibase.Scope;
import liquibase.change.Change;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.statement.AbstractSqlStatement;
import liquibase.statement.core.AddAutoIncrementStatement;
import liquibase.statement.core.AddColumnStatement;
import liquibase.statement.core.AddDefaultValueStatement;
import liquibase.statement.core.AddForeignKeyConstraintStatement;
import liquibase.statement.core.AddPrimaryKeyStatement;
import liquibase.statement.core.DropColumnStatement;
import liquibase.statement.core.DropDefaultValueStatement;
import liquibase.statement.core.DropForeignKeyConstraintStatement;
import liquibase.statement.core.DropPrimaryKeyStatement;
import liquibase.statement.core.DropTableStatement;
import liquibase.statement.core.DropUniqueConstraintStatement;
import liquibase.statement.core.ModifyDataTypeStatement;
import liquibase.statement.core.RenameViewStatement;

/** Generates the statements that alter or drop a table, and may depend on its current definition. */
public final class AlterGenerator extends LightraftGenerator {

    @Override
    boolean handles(AbstractSqlStatement statement) {
        return statement instanceof AddColumnStatement
                || statement instanceof DropColumnStatement
                || statement instanceof ModifyDataTypeStatement
                || statement instanceof AddDefaultValueStatement
                || statement instanceof DropDefaultValueStatement
                || statement instanceof AddAutoIncrementStatement
                || statement instanceof AddPrimaryKeyStatement
                || statement instanceof DropPrimaryKeyStatement
                || statement instanceof AddForeignKeyConstraintStatement
                || statement instanceof DropForeignKeyConstraintStatement
                || statement instanceof DropUniqueConstraintStatement
                || statement instanceof RenameViewStatement
                || statement instanceof DropTableStatement;
    }

    /** For these, Liquibase would ask PostgreSQL's catalog, send ALTER TABLE for a view, or write MySQL's SQL. */
    @Override
    boolean isSentAsToPostgresql(AbstractSqlStatement statement) {
        return !(statement instanceof DropPrimaryKeyStatement
                || statement instanceof RenameViewStatement
                || statement instanceof AddAutoIncrementStatement);
    }

    @Override
    List<String> generate(
            AbstractSqlStatement statement,
            LightraftDatabase database,
            SqlGeneratorChain<AbstractSqlStatement> standard) {
        try {
            return new Alteration(database).of(statement);
        } catch (UnexpectedLiquibaseException e) {
            // For its log, Liquibase generates all statements of a change before it runs the first.
            if (Boolean.FALSE.equals(Scope.getCurrentScope().get(Change.SHOULD_EXECUTE, Boolean.class))) {
                return List.of();
            }
            throw e;
        }
    }
}
