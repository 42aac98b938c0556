package io.lightraft.jdbc.liquibase;

import liquibase.change.ChangeMetaData;
import liquibase.change.DatabaseChange;
import liquibase.change.core.AddColumnChange;
import liquibase.change.core.AddPrimaryKeyChange;
import liquibase.change.core.DropColumnChange;
import liquibase.change.core.DropPrimaryKeyChange;
import liquibase.change.core.MergeColumnChange;
import liquibase.database.Database;
import liquibase.exception.RollbackImpossibleException;
import liquibase.exception.ValidationErrors;
import liquibase.statement.SqlStatement;

/**
 * Replaces the changes that would rebuild a SQLite table by themselves, or in their rollback. On other databases they
 * behave as before. Each declares {@code supports}, because Liquibase warns about extensions that don't.
 */
public final class StandardChanges {

    private static final int PRIORITY = ChangeMetaData.PRIORITY_DEFAULT + 1;

    private StandardChanges() {}

    @DatabaseChange(name = "dropColumn", description = "Drops columns", priority = PRIORITY, appliesTo = "column")
    public static class DropColumn extends DropColumnChange {

        @Override
        public boolean supports(Database database) {
            return super.supports(database);
        }

        @Override
        public SqlStatement[] generateStatements(Database database) {
            return super.generateStatements(LightraftDatabase.asStandard(database));
        }

        @Override
        public ValidationErrors validate(Database database) {
            return super.validate(LightraftDatabase.asStandard(database));
        }
    }

    @DatabaseChange(
            name = "dropPrimaryKey",
            description = "Drops a primary key",
            priority = PRIORITY,
            appliesTo = "primaryKey")
    public static class DropPrimaryKey extends DropPrimaryKeyChange {

        @Override
        public boolean supports(Database database) {
            return super.supports(database);
        }

        @Override
        public SqlStatement[] generateStatements(Database database) {
            return super.generateStatements(LightraftDatabase.asStandard(database));
        }
    }

    @DatabaseChange(name = "mergeColumns", description = "Joins two columns into a new one", priority = PRIORITY)
    public static class MergeColumn extends MergeColumnChange {

        @Override
        public boolean supports(Database database) {
            return super.supports(database);
        }

        @Override
        public SqlStatement[] generateStatements(Database database) {
            return super.generateStatements(LightraftDatabase.asStandard(database));
        }
    }

    @DatabaseChange(name = "addColumn", description = "Adds columns", priority = PRIORITY, appliesTo = "table")
    public static class AddColumn extends AddColumnChange {

        @Override
        public boolean supports(Database database) {
            return super.supports(database);
        }

        @Override
        public SqlStatement[] generateRollbackStatements(Database database) throws RollbackImpossibleException {
            return super.generateRollbackStatements(LightraftDatabase.asStandard(database));
        }
    }

    @DatabaseChange(
            name = "addPrimaryKey",
            description = "Adds a primary key",
            priority = PRIORITY,
            appliesTo = "column")
    public static class AddPrimaryKey extends AddPrimaryKeyChange {

        @Override
        public boolean supports(Database database) {
            return super.supports(database);
        }

        @Override
        public SqlStatement[] generateRollbackStatements(Database database) throws RollbackImpossibleException {
            return super.generateRollbackStatements(LightraftDatabase.asStandard(database));
        }
    }
}
