package io.lightraft.jdbc.liquibase;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.keys.RebuildScript;
import io.lightraft.jdbc.text.ColumnReferences;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.CreateTable.Column;
import io.lightraft.jdbc.text.CreateTable.Constraint;
import io.lightraft.jdbc.text.SqlNames;
import io.lightraft.jdbc.text.SqlScanner;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.statement.AbstractSqlStatement;
import liquibase.statement.ColumnConstraint;
import liquibase.statement.DatabaseFunction;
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

/** Writes the SQL for {@link AlterGenerator}. What SQLite can't alter needs a {@link TableRebuild}. */
final class Alteration {

    /** SQLite stores every view as {@code CREATE VIEW name …}. */
    private static final int WORDS_UP_TO_VIEW_NAME = 3;

    private final LightraftDatabase database;

    Alteration(LightraftDatabase database) {
        this.database = database;
    }

    List<String> of(AbstractSqlStatement statement) {
        if (statement instanceof AddColumnStatement add) {
            return addColumns(add.isMultiple() ? add.getColumns() : List.of(add));
        } else if (statement instanceof DropColumnStatement drop) {
            return dropColumns(drop.isMultiple() ? drop.getColumns() : List.of(drop));
        } else if (statement instanceof ModifyDataTypeStatement modify) {
            return modifyType(modify);
        } else if (statement instanceof AddDefaultValueStatement add) {
            return addDefault(add);
        } else if (statement instanceof DropDefaultValueStatement drop) {
            return dropDefault(drop);
        } else if (statement instanceof AddAutoIncrementStatement add) {
            return addAutoIncrement(add);
        } else if (statement instanceof AddPrimaryKeyStatement add) {
            return addPrimaryKey(add);
        } else if (statement instanceof DropPrimaryKeyStatement drop) {
            return dropPrimaryKey(drop.getTableName());
        } else if (statement instanceof AddForeignKeyConstraintStatement add) {
            return rebuild(add.getBaseTableName(), table -> table.constraints().add(foreignKey(add)));
        } else if (statement instanceof DropForeignKeyConstraintStatement drop) {
            return rebuild(drop.getBaseTableName(), table -> dropForeignKey(table, drop));
        } else if (statement instanceof DropTableStatement drop) {
            return dropTable(drop);
        } else if (statement instanceof RenameViewStatement rename) {
            return renameView(rename.getOldViewName(), rename.getNewViewName());
        } else if (statement instanceof DropUniqueConstraintStatement drop) {
            return dropUnique(drop);
        }
        throw new IllegalArgumentException("Not a statement that alters a table: " + statement.getClass());
    }

    private CreateTable definition(String table) {
        return TableRebuild.definition(database, table);
    }

    /** Throws unless the table's definition can be read. */
    private void requireTable(String table) {
        TableRebuild.definition(database, table);
    }

    private List<String> rebuild(String table, Consumer<CreateTable> edit) {
        return TableRebuild.statements(database, table, edit);
    }

    private List<String> addColumns(List<AddColumnStatement> added) {
        String name = added.get(0).getTableName();
        List<String> sql = new ArrayList<>();
        if (added.stream().anyMatch(Alteration::needsRebuild)) {
            sql.addAll(rebuild(name, table -> added.forEach(add -> addColumn(table, add))));
        } else {
            added.forEach(add -> sql.add(
                    "ALTER TABLE " + quote(name) + " ADD COLUMN " + column(add).sql()));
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

    /** SQLite's ADD COLUMN refuses these, at least if the table has rows. */
    private static boolean needsRebuild(AddColumnStatement add) {
        boolean referencesByDefault = add.getDefaultValue() != null
                && add.getConstraints().stream().anyMatch(ForeignKeyConstraint.class::isInstance);
        return add.isPrimaryKey()
                || add.isAutoIncrement()
                || add.getDefaultValue() instanceof DatabaseFunction
                || referencesByDefault;
    }

    private void addColumn(CreateTable table, AddColumnStatement add) {
        Column column = column(add);
        table.columns().add(column);
        if (add.isAutoIncrement()) {
            ColumnSql.autoincrement(table, column);
        } else if (add.isPrimaryKey()) {
            column.add("PRIMARY KEY");
        }
    }

    private Column column(AddColumnStatement add) {
        String name = Boolean.TRUE.equals(add.getComputed()) ? add.getColumnName() : quote(add.getColumnName());
        Column column = Column.of(name + " " + ColumnSql.type(add.getColumnType(), database));
        if (add.getDefaultValue() != null) {
            column.add(ColumnSql.defaultClause(add.getDefaultValue(), add.getColumnType(), database));
        }
        if (!add.isNullable()) {
            column.add("NOT NULL");
        }
        for (ColumnConstraint constraint : add.getConstraints()) {
            if (constraint instanceof ForeignKeyConstraint key) {
                column.add(references(key));
            }
        }
        return column;
    }

    private String references(ForeignKeyConstraint key) {
        String target = key.getReferences() != null
                ? key.getReferences()
                : target(key.getReferencedTableName(), key.getReferencedColumnNames());
        String onDelete = key.isDeleteCascade() ? " ON DELETE CASCADE" : "";
        return named(key.getForeignKeyName())
                + ColumnSql.withoutReferencedSchema("REFERENCES " + target)
                + onDelete
                + deferral(key.isInitiallyDeferred());
    }

    /** As in other databases, the indexes and constraints of a column go with it. SQLite would refuse. */
    private List<String> dropColumns(List<DropColumnStatement> dropped) {
        String name = dropped.get(0).getTableName();
        List<String> columns =
                dropped.stream().map(DropColumnStatement::getColumnName).toList();
        List<String> sql = new ArrayList<>(List.of("SAVEPOINT drop_columns"));
        if (removeConstraints(definition(name), columns)) {
            sql.addAll(rebuild(name, table -> removeConstraints(table, columns)));
        }
        for (String index : indexes(name)) {
            String create = database.schema().definition("index", index).orElseThrow();
            if (columns.stream().anyMatch(column -> ColumnReferences.inIndex(create, column))) {
                sql.add("DROP INDEX " + quote(index));
            }
        }
        columns.forEach(column -> sql.add("ALTER TABLE " + quote(name) + " DROP COLUMN " + quote(column)));
        sql.add(RebuildScript.checkReferencesTo(name));
        sql.add("RELEASE drop_columns");
        return sql;
    }

    /** Removes the columns' constraints, and returns whether DROP COLUMN would have refused any of them. */
    private static boolean removeConstraints(CreateTable table, List<String> columns) {
        boolean found = false;
        for (String name : columns) {
            Column column = TableRebuild.column(table, name);
            found |= column.has("PRIMARY") || column.has("UNIQUE");
            column.constraints().removeIf(constraint -> constraint.kind().matches("PRIMARY|UNIQUE|CHECK"));
            found |= table.remove(key -> key.kind().matches("PRIMARY|UNIQUE|CHECK|FOREIGN") && key.covers(name));
        }
        return found;
    }

    private List<String> indexes(String table) {
        return database.schema().firstColumn("SELECT name FROM pragma_index_list(?) WHERE origin = 'c'", table);
    }

    private List<String> modifyType(ModifyDataTypeStatement modify) {
        return rebuild(modify.getTableName(), table -> {
            Column column = TableRebuild.column(table, modify.getColumnName());
            String type = ColumnSql.type(modify.getNewDataType(), database);
            column.constraints().removeIf(Constraint::isTypeLimit);
            // An INTEGER key has 64 bits already, and would not be generated under another name.
            boolean staysRowid = table.primaryKey().equals(List.of(column))
                    && column.type().equalsIgnoreCase("INTEGER")
                    && type.matches("(?i).*INT.*");
            if (!staysRowid) {
                column.setType(type);
            }
        });
    }

    private List<String> addDefault(AddDefaultValueStatement add) {
        return rebuild(add.getTableName(), table -> {
            Column column = TableRebuild.column(table, add.getColumnName());
            column.remove("DEFAULT");
            column.add(ColumnSql.defaultClause(add.getDefaultValue(), add.getColumnDataType(), database));
        });
    }

    private List<String> dropDefault(DropDefaultValueStatement drop) {
        String name = drop.getColumnName();
        if (!TableRebuild.column(definition(drop.getTableName()), name).has("DEFAULT")) {
            return List.of();
        }
        return rebuild(
                drop.getTableName(), table -> TableRebuild.column(table, name).remove("DEFAULT"));
    }

    private List<String> addAutoIncrement(AddAutoIncrementStatement add) {
        if (database.isPostgresql()) {
            return List.of("ALTER TABLE %s ALTER COLUMN %s ADD GENERATED BY DEFAULT AS IDENTITY (START %d INCREMENT %d)"
                    .formatted(
                            quote(add.getTableName()),
                            quote(add.getColumnName()),
                            Objects.requireNonNullElse(add.getStartWith(), BigInteger.ONE),
                            Objects.requireNonNullElse(add.getIncrementBy(), BigInteger.ONE)));
        }
        List<String> sql = rebuild(
                add.getTableName(),
                table -> ColumnSql.autoincrement(table, TableRebuild.column(table, add.getColumnName())));
        sql.addAll(ColumnSql.startWith(add.getTableName(), add.getStartWith()));
        return sql;
    }

    private List<String> dropPrimaryKey(String name) {
        if (database.isPostgresql()) {
            return List.of("ALTER TABLE " + quote(name) + " DROP PRIMARY KEY");
        }
        return rebuild(name, table -> {
            boolean found = table.remove(key -> key.kind().equals("PRIMARY"));
            require(found, "primary key", name);
        });
    }

    /** Checks for NULL first, because an INTEGER key would replace it with a new id. */
    private List<String> addPrimaryKey(AddPrimaryKeyStatement add) {
        String name = add.getTableName();
        String anyIsNull = Arrays.stream(add.getColumnNames().split(","))
                .map(column -> quote(column.strip()) + " IS NULL")
                .collect(Collectors.joining(" OR "));
        List<String> sql = new ArrayList<>(RebuildScript.checkNoRows(
                quote(name) + " WHERE " + anyIsNull, "the primary key of " + name + " must be NOT NULL"));
        sql.addAll(rebuild(name, table -> addPrimaryKey(table, add)));
        return sql;
    }

    private void addPrimaryKey(CreateTable table, AddPrimaryKeyStatement add) {
        // SQLite alone would allow NULL in a key.
        Arrays.stream(add.getColumnNames().split(","))
                .map(name -> TableRebuild.column(table, name))
                .filter(column -> !column.has("NOT"))
                .forEach(column -> column.add("NOT NULL"));
        table.constraints()
                .add(Constraint.of(named(add.getConstraintName()) + "PRIMARY KEY ("
                        + database.escapeColumnNameList(add.getColumnNames()) + ")"));
    }

    private Constraint foreignKey(AddForeignKeyConstraintStatement add) {
        requireTable(add.getReferencedTableName()); // SQLite wouldn't check that it exists
        return Constraint.of(named(add.getConstraintName()) + "FOREIGN KEY ("
                + database.escapeColumnNameList(add.getBaseColumnNames()) + ") REFERENCES "
                + target(add.getReferencedTableName(), add.getReferencedColumnNames())
                + action("DELETE", add.getOnDelete())
                + action("UPDATE", add.getOnUpdate())
                + deferral(add.isInitiallyDeferred()));
    }

    private static String action(String event, @Nullable String action) {
        return action == null ? "" : " ON " + event + " " + action;
    }

    private static String deferral(boolean isDeferred) {
        return isDeferred ? " DEFERRABLE INITIALLY DEFERRED" : "";
    }

    /** The driver reports an empty name for a key that has none, so that is what dropAll asks for. */
    private static void dropForeignKey(CreateTable table, DropForeignKeyConstraintStatement drop) {
        String name = drop.getConstraintName() == null ? "" : drop.getConstraintName();
        boolean found = table.remove(key -> key.isForeignKey() && SqlNames.same(key.name(), name));
        require(found || name.isEmpty(), "foreign key " + name, drop.getBaseTableName());
    }

    private List<String> dropUnique(DropUniqueConstraintStatement drop) {
        String name = drop.getConstraintName();
        String table = drop.getTableName();
        if (indexes(table).stream().anyMatch(index -> SqlNames.same(index, name))) {
            return List.of(
                    "SAVEPOINT drop_key",
                    "DROP INDEX " + quote(name),
                    RebuildScript.checkReferencesTo(table),
                    "RELEASE drop_key");
        }
        return rebuild(table, definition -> {
            boolean found = definition.remove(key -> key.kind().equals("UNIQUE") && SqlNames.same(key.name(), name));
            require(found, "unique constraint " + name, table);
        });
    }

    /** With cascadeConstraints, other tables lose their foreign keys. SQLite would delete their rows instead. */
    private List<String> dropTable(DropTableStatement drop) {
        String name = drop.getTableName();
        List<String> sql = new ArrayList<>();
        for (String child : database.schema().children(name)) {
            if (drop.isCascadeConstraints()) {
                sql.addAll(rebuild(child, table -> table.remove(key -> key.references(name))));
            } else {
                sql.addAll(RebuildScript.checkNoRows(
                        referencingRows(child, name),
                        "rows of " + child + " reference " + name + ". Use cascadeConstraints, or delete them"));
            }
        }
        sql.add("DROP TABLE " + quote(name));
        return sql;
    }

    private String referencingRows(String child, String parent) {
        String keys = """
                SELECT group_concat(format('"%w" NOT NULL', "from"), ' AND ') FROM pragma_foreign_key_list(?)
                WHERE "table" = ? COLLATE NOCASE GROUP BY id""";
        return quote(child) + " WHERE " + String.join(" OR ", database.schema().firstColumn(keys, child, parent));
    }

    /** SQLite can't rename a view, and wouldn't carry the new name into what uses it. */
    private List<String> renameView(String name, String newName) {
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

    private String target(String table, String columns) {
        return quote(table) + " (" + database.escapeColumnNameList(columns) + ")";
    }

    private static String named(@Nullable String name) {
        return name == null || name.isBlank() ? "" : "CONSTRAINT " + quote(name) + " ";
    }

    private static void require(boolean found, String what, String table) {
        if (!found) {
            throw new UnexpectedLiquibaseException("Table " + table + " has no " + what + ".");
        }
    }
}
