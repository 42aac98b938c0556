package io.lightraft.jdbc.liquibase;

import java.util.List;
import liquibase.database.Database;
import liquibase.database.core.PostgresDatabase;
import liquibase.database.core.SQLiteDatabase;
import liquibase.exception.ValidationErrors;
import liquibase.sql.Sql;
import liquibase.sql.UnparsedSql;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.SqlGeneratorFactory;
import liquibase.sqlgenerator.core.AbstractSqlGenerator;
import liquibase.statement.AbstractSqlStatement;
import liquibase.statement.DatabaseFunction;

/**
 * Generates SQL for Lightraft only. Liquibase caches one choice of generators for everything called {@code sqlite}, so
 * these are chosen for SQLite's own driver too, and then pass the statement on.
 */
abstract class LightraftGenerator extends AbstractSqlGenerator<AbstractSqlStatement> {

    abstract boolean handles(AbstractSqlStatement statement);

    /** @param standard generates what Liquibase would without this class */
    abstract List<String> generate(
            AbstractSqlStatement statement,
            LightraftDatabase database,
            SqlGeneratorChain<AbstractSqlStatement> standard);

    /** Whether the driver does the work with {@code compatibility=postgresql-15}. */
    boolean isSentAsToPostgresql(AbstractSqlStatement statement) {
        return false;
    }

    @Override
    public int getPriority() {
        return PRIORITY_DATABASE + 1;
    }

    @Override
    public boolean supports(AbstractSqlStatement statement, Database database) {
        return database instanceof SQLiteDatabase && handles(statement);
    }

    @Override
    public ValidationErrors validate(
            AbstractSqlStatement statement, Database database, SqlGeneratorChain<AbstractSqlStatement> standard) {
        return isUnsupported(statement, database)
                ? new ValidationErrors().addError(statement.getClass().getSimpleName() + " is not supported on SQLite")
                : standard.validate(statement, database);
    }

    @Override
    public Sql[] generateSql(
            AbstractSqlStatement statement, Database database, SqlGeneratorChain<AbstractSqlStatement> standard) {
        if (database instanceof LightraftDatabase lightraft) {
            if (lightraft.isPostgresql() && isSentAsToPostgresql(statement)) {
                return SqlGeneratorFactory.getInstance().generateSql(statement, postgresql());
            }
            return generate(statement, lightraft, standard).stream()
                    .map(UnparsedSql::new)
                    .toArray(Sql[]::new);
        } else if (isUnsupported(statement, database)) {
            throw new IllegalStateException(statement.getClass().getSimpleName() + " is not supported on SQLite");
        }
        return standard.generateSql(statement, database);
    }

    /** Changelogs for H2 give the current time as a {@code defaultValue}, which would be quoted as a text. */
    private static Database postgresql() {
        Database postgresql = new PostgresDatabase();
        for (String function : List.of("CURRENT_TIMESTAMP", "CURRENT_DATE", "CURRENT_TIME")) {
            postgresql.getDateFunctions().add(new DatabaseFunction(function));
        }
        return postgresql;
    }

    private static boolean isUnsupported(AbstractSqlStatement statement, Database database) {
        return !(database instanceof LightraftDatabase)
                && SqlGeneratorFactory.getInstance()
                                .getGenerators(statement, database)
                                .size()
                        == 1;
    }
}
