package io.lightraft.jdbc.liquibase;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.keys.RebuildScript;
import io.lightraft.jdbc.postgres.SqliteAlterTable;
import io.lightraft.jdbc.syntax.SqlScanner;
import io.lightraft.jdbc.text.CreateTable;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import liquibase.Scope;
import liquibase.change.Change;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.executor.ExecutorService;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.statement.AbstractSqlStatement;
import liquibase.statement.ColumnConstraint;
import liquibase.statement.ForeignKeyConstraint;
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
import org.jspecify.annotations.Nullable;

/** Generates the statements that alter or drop a table. The driver's {@link SqliteAlterTable} decides how it is altered. */
public final class AlterGenerator extends LightraftGenerator {

    /** SQLite stores every view as {@code CREATE VIEW name …}. */
    private static final int WORDS_UP_TO_VIEW_NAME = 3;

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
            return sqlOf(statement, database);
        } catch (UnexpectedLiquibaseException e) {
            // For its log, Liquibase generates all statements of a change before it runs the first.
            if (Boolean.FALSE.equals(Scope.getCurrentScope().get(Change.SHOULD_EXECUTE, Boolean.class))) {
                return List.of();
            }
            throw e;
        }
    }

    private static List<String> sqlOf(AbstractSqlStatement statement, LightraftDatabase database) {
        if (statement instanceof AddColumnStatement add) {
            return addColumns(add.isMultiple() ? add.getColumns() : List.of(add), database);
        } else if (statement instanceof DropColumnStatement drop) {
            List<DropColumnStatement> all = drop.isMultiple() ? drop.getColumns() : List.of(drop);
            String actions = all.stream()
                    .map(one -> "DROP COLUMN " + quote(one.getColumnName().strip()))
                    .collect(Collectors.joining(", "));
            return alter(all.get(0).getTableName(), actions, database);
        } else if (statement instanceof ModifyDataTypeStatement modify) {
            String type = ColumnSql.type(modify.getNewDataType(), database);
            return alterColumn(modify.getTableName(), modify.getColumnName(), "TYPE " + type, database);
        } else if (statement instanceof AddDefaultValueStatement add) {
            String clause = ColumnSql.defaultClause(add.getDefaultValue(), add.getColumnDataType(), database);
            return alterColumn(add.getTableName(), add.getColumnName(), "SET " + clause, database);
        } else if (statement instanceof DropDefaultValueStatement drop) {
            return alterColumn(drop.getTableName(), drop.getColumnName(), "DROP DEFAULT", database);
        } else if (statement instanceof AddAutoIncrementStatement add) {
            return addAutoIncrement(add, database);
        } else if (statement instanceof AddPrimaryKeyStatement add) {
            String key = "PRIMARY KEY (" + database.escapeColumnNameList(add.getColumnNames()) + ")";
            return alter(add.getTableName(), "ADD " + named(add.getConstraintName()) + key, database);
        } else if (statement instanceof DropPrimaryKeyStatement drop) {
            return alter(drop.getTableName(), "DROP PRIMARY KEY", database);
        } else if (statement instanceof AddForeignKeyConstraintStatement add) {
            return alter(add.getBaseTableName(), "ADD " + foreignKey(add, database), database);
        } else if (statement instanceof DropForeignKeyConstraintStatement drop) {
            String name = Objects.requireNonNullElse(drop.getConstraintName(), "");
            return alter(drop.getBaseTableName(), "DROP FOREIGN KEY " + quote(name), database);
        } else if (statement instanceof DropUniqueConstraintStatement drop) {
            return alter(drop.getTableName(), "DROP UNIQUE " + quote(drop.getConstraintName()), database);
        } else if (statement instanceof DropTableStatement drop) {
            return dropTable(drop, database);
        } else if (statement instanceof RenameViewStatement rename) {
            return renameView(rename.getOldViewName(), rename.getNewViewName(), database);
        }
        throw new IllegalArgumentException("Not a statement that alters a table: " + statement.getClass());
    }

    private static boolean writesScript(LightraftDatabase database) {
        return !Scope.getCurrentScope()
                .getSingleton(ExecutorService.class)
                .getExecutor("jdbc", database)
                .updatesDatabase();
    }

    private static List<String> alter(String table, String actions, LightraftDatabase database) {
        if (database.isPostgresql()) {
            return List.of("ALTER TABLE " + quote(table) + " " + actions);
        } else if (writesScript(database)) {
            throw new UnexpectedLiquibaseException("This change to " + table + " needs the JDBC driver, so it is not"
                    + " available in SQL output mode. Run update instead.");
        }
        return List.of("ALTER TABLE " + SqliteAlterTable.MAY_REBUILD + " " + quote(table) + " " + actions);
    }

    private static List<String> alterColumn(String table, String column, String action, LightraftDatabase database) {
        return alter(table, "ALTER COLUMN " + quote(column.strip()) + " " + action, database);
    }

    private static List<String> addColumns(List<AddColumnStatement> added, LightraftDatabase database) {
        String name = added.get(0).getTableName();
        List<String> actions =
                added.stream().map(add -> "ADD COLUMN " + column(add, database)).toList();
        List<String> sql = new ArrayList<>();
        if (writesScript(database)) { // SQLite refuses a column that needs a rebuild
            actions.forEach(action -> sql.add("ALTER TABLE " + quote(name) + " " + action));
        } else {
            sql.addAll(alter(name, String.join(", ", actions), database));
        }
        for (AddColumnStatement add : added) {
            if (add.isUnique()) {
                sql.add(CreateGenerator.uniqueIndex(add.getUniqueStatementName(), name, add.getColumnName(), database));
            }
            if (add.isAutoIncrement()) {
                sql.addAll(ColumnSql.startWith(
                        name, add.getAutoIncrementConstraint().getStartWith()));
            }
        }
        return sql;
    }

    private static String column(AddColumnStatement add, LightraftDatabase database) {
        StringJoiner column = new StringJoiner(" ");
        column.add(Boolean.TRUE.equals(add.getComputed()) ? add.getColumnName() : quote(add.getColumnName()));
        column.add(add.isAutoIncrement() ? "INTEGER" : ColumnSql.type(add.getColumnType(), database));
        if (add.getDefaultValue() != null) {
            column.add(ColumnSql.defaultClause(add.getDefaultValue(), add.getColumnType(), database));
        }
        if (!add.isNullable()) {
            column.add("NOT NULL");
        }
        for (ColumnConstraint constraint : add.getConstraints()) {
            if (constraint instanceof ForeignKeyConstraint key) {
                column.add(references(key, database));
            }
        }
        if (add.isAutoIncrement() || add.isPrimaryKey()) {
            column.add(add.isAutoIncrement() ? "PRIMARY KEY AUTOINCREMENT" : "PRIMARY KEY");
        }
        return column.toString();
    }

    private static String references(ForeignKeyConstraint key, LightraftDatabase database) {
        String target = key.getReferences() != null
                ? key.getReferences()
                : target(key.getReferencedTableName(), key.getReferencedColumnNames(), database);
        String onDelete = key.isDeleteCascade() ? " ON DELETE CASCADE" : "";
        return named(key.getForeignKeyName())
                + ColumnSql.withoutReferencedSchema("REFERENCES " + target)
                + onDelete
                + deferral(key.isInitiallyDeferred());
    }

    private static List<String> addAutoIncrement(AddAutoIncrementStatement add, LightraftDatabase database) {
        if (database.isPostgresql()) {
            String identity = "ADD GENERATED BY DEFAULT AS IDENTITY (START %d INCREMENT %d)"
                    .formatted(
                            Objects.requireNonNullElse(add.getStartWith(), BigInteger.ONE),
                            Objects.requireNonNullElse(add.getIncrementBy(), BigInteger.ONE));
            return alterColumn(add.getTableName(), add.getColumnName(), identity, database);
        }
        List<String> sql =
                new ArrayList<>(alterColumn(add.getTableName(), add.getColumnName(), "ADD AUTOINCREMENT", database));
        sql.addAll(ColumnSql.startWith(add.getTableName(), add.getStartWith()));
        return sql;
    }

    private static String foreignKey(AddForeignKeyConstraintStatement add, LightraftDatabase database) {
        return named(add.getConstraintName()) + "FOREIGN KEY ("
                + database.escapeColumnNameList(add.getBaseColumnNames()) + ") REFERENCES "
                + target(add.getReferencedTableName(), add.getReferencedColumnNames(), database)
                + action("DELETE", add.getOnDelete())
                + action("UPDATE", add.getOnUpdate())
                + deferral(add.isInitiallyDeferred());
    }

    private static String action(String event, @Nullable String action) {
        return action == null ? "" : " ON " + event + " " + action;
    }

    private static String deferral(boolean isDeferred) {
        return isDeferred ? " DEFERRABLE INITIALLY DEFERRED" : "";
    }

    /** With cascadeConstraints, other tables lose their foreign keys. SQLite would delete their rows instead. */
    private static List<String> dropTable(DropTableStatement drop, LightraftDatabase database) {
        String name = drop.getTableName();
        List<String> sql = new ArrayList<>();
        for (String child : database.schema().children(name)) {
            if (drop.isCascadeConstraints()) {
                sql.addAll(alter(child, "DROP REFERENCES " + quote(name), database));
            } else {
                sql.addAll(RebuildScript.checkNoRows(
                        referencingRows(child, name, database),
                        "rows of " + child + " reference " + name + ". Use cascadeConstraints, or delete them"));
            }
        }
        sql.add("DROP TABLE " + quote(name));
        return sql;
    }

    private static String referencingRows(String child, String parent, LightraftDatabase database) {
        String keys = """
                SELECT group_concat(format('"%w" NOT NULL', "from"), ' AND ') FROM pragma_foreign_key_list(?)
                WHERE "table" = ? COLLATE NOCASE GROUP BY id""";
        return quote(child) + " WHERE " + String.join(" OR ", database.schema().firstColumn(keys, child, parent));
    }

    /** SQLite can't rename a view, and wouldn't carry the new name into what uses it. */
    private static List<String> renameView(String name, String newName, LightraftDatabase database) {
        String create = database.schema()
                .definition("view", name)
                .orElseThrow(() -> new UnexpectedLiquibaseException("No such view: " + name));
        if (database.schema().viewsAndTriggersExcept(name).stream().anyMatch(sql -> CreateTable.mentions(sql, name))) {
            throw new UnexpectedLiquibaseException(
                    "A view or trigger uses " + name + ". Drop it before renaming the view.");
        }
        SqlScanner words = new SqlScanner(create);
        for (int i = 0; i < WORDS_UP_TO_VIEW_NAME; i++) {
            words.next();
        }
        return List.of("CREATE VIEW " + quote(newName) + create.substring(words.end()), "DROP VIEW " + quote(name));
    }

    private static String target(String table, String columns, LightraftDatabase database) {
        return quote(table) + " (" + database.escapeColumnNameList(columns) + ")";
    }

    private static String named(@Nullable String name) {
        return name == null || name.isBlank() ? "" : "CONSTRAINT " + quote(name) + " ";
    }
}
