package io.lightraft.jdbc.liquibase;

import liquibase.database.Database;
import liquibase.database.core.SQLiteDatabase;
import liquibase.exception.ValidationErrors;
import liquibase.sql.Sql;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.AbstractSqlGenerator;
import liquibase.statement.AbstractSqlStatement;
import liquibase.statement.core.SetColumnRemarksStatement;
import liquibase.statement.core.SetTableRemarksStatement;

/**
 * Accepts remarks and drops them, since SQLite has no place for them. This holds for SQLite's own driver too: see {@link
 * LightraftGenerator} for why.
 */
public final class RemarksGenerator extends AbstractSqlGenerator<AbstractSqlStatement> {

    @Override
    public boolean supports(AbstractSqlStatement statement, Database database) {
        return database instanceof SQLiteDatabase
                && (statement instanceof SetTableRemarksStatement || statement instanceof SetColumnRemarksStatement);
    }

    @Override
    public ValidationErrors validate(
            AbstractSqlStatement statement, Database database, SqlGeneratorChain<AbstractSqlStatement> standard) {
        return new ValidationErrors();
    }

    @Override
    public Sql[] generateSql(
            AbstractSqlStatement statement, Database database, SqlGeneratorChain<AbstractSqlStatement> standard) {
        return new Sql[0];
    }
}
