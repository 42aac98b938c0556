package io.lightraft.jdbc.liquibase;

import java.util.Date;
import java.util.List;
import liquibase.change.ChangeMetaData;
import liquibase.change.DatabaseChange;
import liquibase.change.core.AddColumnChange;
import liquibase.change.core.AddPrimaryKeyChange;
import liquibase.change.core.CreateViewChange;
import liquibase.change.core.DropColumnChange;
import liquibase.change.core.DropPrimaryKeyChange;
import liquibase.change.core.LoadDataChange;
import liquibase.change.core.LoadDataColumnConfig;
import liquibase.change.core.MergeColumnChange;
import liquibase.database.Database;
import liquibase.exception.RollbackImpossibleException;
import liquibase.exception.ValidationErrors;
import liquibase.statement.SqlStatement;
import liquibase.statement.core.DropViewStatement;

/**
 * Replaces the changes that treat SQLite specially, mostly by rebuilding a table themselves. On other databases they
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

    @DatabaseChange(name = "createView", description = "Creates a view", priority = PRIORITY)
    public static class CreateView extends CreateViewChange {
        @Override
        public boolean supports(Database database) {
            return super.supports(database);
        }

        /** For {@code replaceIfExists}, Liquibase drops the view even if there is none. */
        @Override
        public SqlStatement[] generateStatements(Database database) {
            SqlStatement[] statements = super.generateStatements(database);
            if (database instanceof LightraftDatabase && statements[0] instanceof DropViewStatement) {
                statements[0] = new DropViewStatement(getCatalogName(), getSchemaName(), getViewName(), true);
            }
            return statements;
        }
    }

    @DatabaseChange(name = "loadData", description = "Loads a CSV file", priority = PRIORITY, appliesTo = "table")
    public static class LoadData extends LoadDataChange {
        @Override
        public boolean supports(Database database) {
            return super.supports(database);
        }

        /** Stores dates as written, like {@code insert}. As parameters they would be shifted by the JVM's offset. */
        @Override
        protected SqlStatement[] generateStatementsFromRows(Database database, List<LoadDataRowConfig> rows) {
            if (database instanceof LightraftDatabase lightraft) {
                ColumnValues values = new ColumnValues(lightraft, getTableName());
                rows.forEach(row -> row.getColumns().forEach(values::markUuid));
                if (lightraft.writesDatesAsText()) {
                    rows.forEach(row -> row.getColumns().forEach(value -> writeDateAsText(value, values, database)));
                }
            }
            return super.generateStatementsFromRows(database, rows);
        }

        private static void writeDateAsText(LoadDataColumnConfig value, ColumnValues values, Database database) {
            if (value.getValueDate() != null) {
                String text = database.getDateLiteral(value.getValueDate()).replace("'", "");
                value.setValue(values.timestamp(value.getName(), text).orElse(text));
                value.setValueDate((Date) null);
                value.setType(LOAD_DATA_TYPE.STRING);
            }
        }
    }
}
