package io.lightraft.jdbc.liquibase;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.postgres.Compatibility;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.CreateTable.Column;
import io.lightraft.jdbc.text.CreateTable.Constraint;
import io.lightraft.jdbc.text.SqlNames;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import liquibase.database.Database;
import liquibase.datatype.LiquibaseDataType;
import liquibase.datatype.core.CurrencyType;
import liquibase.datatype.core.DateTimeType;
import liquibase.datatype.core.UUIDType;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.statement.AbstractSqlStatement;
import liquibase.statement.AutoIncrementConstraint;
import liquibase.statement.DatabaseFunction;
import liquibase.statement.core.AddUniqueConstraintStatement;
import liquibase.statement.core.AlterSequenceStatement;
import liquibase.statement.core.CreateSequenceStatement;
import liquibase.statement.core.CreateTableStatement;
import liquibase.statement.core.DropSequenceStatement;
import liquibase.statement.core.RenameSequenceStatement;
import liquibase.statement.core.SetNullableStatement;
import org.jspecify.annotations.Nullable;

/**
 * Generates the statements that don't depend on the current schema. A sequence becomes the table that Hibernate uses in
 * its place.
 */
public final class CreateGenerator extends LightraftGenerator {

    @Override
    boolean handles(AbstractSqlStatement statement) {
        return statement instanceof CreateTableStatement
                || statement instanceof AddUniqueConstraintStatement
                || statement instanceof SetNullableStatement
                || statement instanceof CreateSequenceStatement
                || statement instanceof AlterSequenceStatement
                || statement instanceof RenameSequenceStatement
                || statement instanceof DropSequenceStatement;
    }

    @Override
    boolean isSentAsToPostgresql(AbstractSqlStatement statement) {
        return true;
    }

    @Override
    List<String> generate(
            AbstractSqlStatement statement,
            LightraftDatabase database,
            SqlGeneratorChain<AbstractSqlStatement> standard) {
        if (statement instanceof CreateTableStatement create) {
            return createTable(create, standard.generateSql(create, database)[0].toSql(), database);
        } else if (statement instanceof AddUniqueConstraintStatement add) {
            return List.of(uniqueIndex(add.getConstraintName(), add.getTableName(), add.getColumnNames(), database));
        } else if (statement instanceof SetNullableStatement set) {
            return List.of("ALTER TABLE " + quote(set.getTableName()) + " ALTER COLUMN " + quote(set.getColumnName())
                    + (set.isNullable() ? " DROP" : " SET") + " NOT NULL");
        } else if (statement instanceof CreateSequenceStatement create) {
            BigInteger first = Objects.requireNonNullElse(
                    create.getStartValue(), Objects.requireNonNullElse(create.getMinValue(), BigInteger.ONE));
            String name = quote(create.getSequenceName());
            return List.of(
                    "CREATE TABLE " + name + " (next_val BIGINT)", "INSERT INTO " + name + " VALUES (" + first + ")");
        } else if (statement instanceof AlterSequenceStatement alter) {
            // The table has no increment: Hibernate adds its allocationSize.
            BigInteger least = Objects.requireNonNullElse(alter.getMinValue(), BigInteger.ZERO);
            return List.of("UPDATE " + quote(alter.getSequenceName()) + " SET next_val = max(next_val, " + least + ")");
        } else if (statement instanceof RenameSequenceStatement rename) {
            return List.of("ALTER TABLE " + quote(rename.getOldSequenceName()) + " RENAME TO "
                    + quote(rename.getNewSequenceName()));
        }
        return List.of("DROP TABLE " + quote(((DropSequenceStatement) statement).getSequenceName()));
    }

    /** Corrects what SQLite would refuse in Liquibase's statement. */
    private static List<String> createTable(CreateTableStatement create, String standard, Database database) {
        CreateTable table = Objects.requireNonNull(CreateTable.parse(standard), standard);
        for (int i = 0; i < create.getColumns().size(); i++) {
            String name = create.getColumns().get(i);
            Column column = table.columns().get(i);
            correctType(column, create.getColumnTypes().get(name), database);
            if (create.getDefaultValue(name) instanceof DatabaseFunction function) {
                setComputedDefault(column, function, database);
            }
        }
        List<String> counters = new ArrayList<>();
        for (AutoIncrementConstraint generated : create.getAutoIncrementConstraints()) {
            makeGeneratedKey(table, create.getTableName(), generated.getColumnName());
            counters.addAll(ColumnSql.startWith(create.getTableName(), generated.getStartWith()));
        }
        table.constraints().replaceAll(CreateGenerator::correctForeignKey);
        return Stream.concat(Stream.of(table.sql()), counters.stream()).toList();
    }

    /** Other types are left alone: they may end in constraints, which the column has taken apart already. */
    private static void correctType(Column column, @Nullable LiquibaseDataType type, Database database) {
        if (type == null) {
            return;
        }
        boolean hasOwnName = type instanceof DateTimeType || type instanceof UUIDType || type instanceof CurrencyType;
        boolean isUndefinedProperty = column.type().startsWith("${");
        if (hasOwnName || isUndefinedProperty) {
            column.setType(ColumnSql.type(type, database));
        }
    }

    /**
     * Liquibase's text for the default may read as several constraints, so of those after its start only NOT NULL and
     * PRIMARY KEY are kept. Those before it came with the type.
     */
    private static void setComputedDefault(Column column, DatabaseFunction function, Database database) {
        List<Constraint> all = column.constraints();
        int start = (int) all.stream()
                .takeWhile(constraint -> !constraint.kind().matches("DEFAULT|GENERATED"))
                .count();
        all.subList(start, all.size()).removeIf(constraint -> !constraint.kind().matches("NOT|PRIMARY"));
        column.add(ColumnSql.defaultClause(function, column.type(), database));
    }

    private static void makeGeneratedKey(CreateTable table, String tableName, String column) {
        List<Column> key = table.primaryKey();
        if (key.size() != 1 || !SqlNames.same(key.get(0).name(), column.strip())) {
            throw new UnexpectedLiquibaseException("SQLite generates values only for a primary key of one column. Make "
                    + column + " the key of " + tableName + ", or remove autoIncrement.");
        }
        table.makeAutoincrement(key.get(0));
    }

    /** Liquibase calls a key without a name "null", and puts DEFERRABLE last or omits it. SQLite needs it first. */
    private static Constraint correctForeignKey(Constraint key) {
        return Constraint.of(ColumnSql.withoutReferencedSchema(key.sql())
                .replaceFirst("^CONSTRAINT null ", "")
                .replaceFirst(" INITIALLY DEFERRED( DEFERRABLE)?$", " DEFERRABLE INITIALLY DEFERRED"));
    }

    static String uniqueIndex(@Nullable String name, String table, String columns, Database database) {
        String index = name == null ? table + "_" + columns.replaceAll("[,\\s]+", "_") + "_key" : name;
        boolean isPostgresql = database instanceof LightraftDatabase lightraft && lightraft.isPostgresql();
        return "CREATE UNIQUE " + (isPostgresql ? Compatibility.UNIQUE_CONSTRAINT + " " : "") + "INDEX " + quote(index)
                + " ON " + quote(table) + " (" + database.escapeColumnNameList(columns) + ")";
    }
}
