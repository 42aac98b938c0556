package io.lightraft.jdbc.hibernate;

import io.lightraft.jdbc.postgres.Compatibility;
import io.lightraft.jdbc.syntax.SqlScanner;
import io.lightraft.jdbc.text.ColumnDefaults;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.hibernate.MappingException;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.model.naming.Identifier;
import org.hibernate.boot.model.relational.SqlStringGenerationContext;
import org.hibernate.dialect.DatabaseVersion;
import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.temptable.StandardTemporaryTableExporter;
import org.hibernate.dialect.temptable.TemporaryTable;
import org.hibernate.dialect.unique.AlterTableUniqueDelegate;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.ForeignKey;
import org.hibernate.mapping.Table;
import org.hibernate.mapping.UniqueKey;
import org.hibernate.tool.schema.extract.spi.ForeignKeyInformation;
import org.hibernate.tool.schema.extract.spi.TableInformation;
import org.hibernate.tool.schema.internal.StandardTableExporter;
import org.hibernate.tool.schema.internal.StandardTableMigrator;
import org.hibernate.tool.schema.spi.TableMigrator;

/**
 * The DDL of {@code ddl-auto}. Hibernate adds keys with ALTER TABLE, which SQLite can't do. So foreign keys go into the
 * definition of the table or column, where they may name a table that doesn't exist yet, and unique keys become indexes.
 */
final class SchemaExporters {

    private static final Dialect STANDARD_SQL = new Dialect(DatabaseVersion.make(1)) {};

    private SchemaExporters() {}

    static final class Tables extends StandardTableExporter {

        private final ColumnDefaults defaults;

        /** Whether DROP TABLE has CASCADE. */
        private final boolean cascades;

        Tables(Dialect dialect, ColumnDefaults defaults, boolean cascades) {
            super(dialect);
            this.cascades = cascades;
            this.defaults = defaults;
        }

        @Override
        public String[] getSqlCreateStrings(Table table, Metadata metadata, SqlStringGenerationContext context) {
            String[] statements = new StandardTableExporter(dialect) {
                @Override
                protected void applyTableCheck(Table table, StringBuilder sql) {
                    addAutoincrement(table, sql);
                    super.applyTableCheck(table, sql);
                    for (ForeignKey key : foreignKeys(table)) {
                        sql.append(", ").append(definition(key, metadata, context));
                    }
                }
            }.getSqlCreateStrings(table, metadata, context);
            return translateDefaults(statements, defaults);
        }

        /** Without AUTOINCREMENT, SQLite gives the id of the newest row to another once that row is deleted. */
        private static void addAutoincrement(Table table, StringBuilder sql) {
            if (table.getColumns().stream().noneMatch(Column::isIdentity)) {
                return;
            }
            if (!table.hasPrimaryKey() || table.getPrimaryKey().getColumnSpan() != 1) {
                throw new MappingException("SQLite generates IDENTITY values only for a primary key of one column."
                        + " Use another generation strategy for " + table.getName() + ".");
            }
            sql.insert(sql.length() - ")".length(), " autoincrement"); // the primary key came last
        }

        /** With foreign keys on, a table can't be dropped while rows reference it. The PRAGMA ends with the savepoint. */
        @Override
        public String[] getSqlDropStrings(Table table, Metadata metadata, SqlStringGenerationContext context) {
            if (cascades) {
                return super.getSqlDropStrings(table, metadata, context);
            }
            List<String> sql = new ArrayList<>(List.of("savepoint drop_table", "pragma foreign_keys=off"));
            sql.addAll(List.of(super.getSqlDropStrings(table, metadata, context)));
            sql.add("release drop_table");
            return sql.toArray(String[]::new);
        }
    }

    static final class Migrator extends StandardTableMigrator {

        private final ColumnDefaults defaults;

        private Migrator(Dialect dialect, ColumnDefaults defaults) {
            super(dialect);
            this.defaults = defaults;
        }

        /** Returns the interface, so that its caller can be loaded by Hibernate 6, which has it elsewhere. */
        static TableMigrator of(Dialect dialect, ColumnDefaults defaults) {
            return new Migrator(dialect, defaults);
        }

        @Override
        public String[] getSqlAlterStrings(
                Table table, Metadata metadata, TableInformation existing, SqlStringGenerationContext context) {
            String[] sql = super.getSqlAlterStrings(table, metadata, existing, context);
            // The dialect alters no column, so there is one statement for each new one.
            List<Column> added = table.getColumns().stream()
                    .filter(column ->
                            existing.getColumn(Identifier.toIdentifier(column.getName(), column.isQuoted())) == null)
                    .toList();
            if (sql.length == added.size()) {
                for (ForeignKey key : foreignKeys(table)) {
                    int at = added.indexOf(key.getColumn(0));
                    if (at >= 0 && key.getColumnSpan() == 1) {
                        sql[at] += " " + columnConstraint(key, metadata, context);
                    } else if (!exists(key, existing)) {
                        warnOfMissingKey(table, key, context);
                    }
                }
            }
            return translateDefaults(sql, defaults);
        }

        /** Returns {@code constraint … references …}, the form that a foreign key has in its column's definition. */
        private static String columnConstraint(ForeignKey key, Metadata metadata, SqlStringGenerationContext context) {
            String definition = definition(key, metadata, context);
            return definition.substring(0, indexOfKeyword(definition, "FOREIGN"))
                    + definition.substring(indexOfKeyword(definition, "REFERENCES"));
        }

        private static int indexOfKeyword(String sql, String keyword) {
            for (SqlScanner scanner = new SqlScanner(sql); scanner.next(); ) {
                if (scanner.word().equals(keyword)) {
                    return scanner.end() - keyword.length();
                }
            }
            throw new MappingException("The definition of a foreign key lacks " + keyword + ": " + sql);
        }

        private static void warnOfMissingKey(Table table, ForeignKey key, SqlStringGenerationContext context) {
            System.getLogger(LightraftDialect.class.getName())
                    .log(
                            Level.WARNING,
                            "Table {0} lacks the foreign key on {1}, which ddl-auto=update can''t add. Add it"
                                    + " with a migration.",
                            table.getName(),
                            names(key.getColumns(), context));
        }

        private static boolean exists(ForeignKey key, TableInformation table) {
            for (ForeignKeyInformation known : table.getForeignKeys()) {
                for (var columns : known.getColumnReferenceMappings()) {
                    Identifier column = columns.getReferencingColumnMetadata().getColumnIdentifier();
                    if (column.getText().equalsIgnoreCase(key.getColumn(0).getName())) {
                        return true;
                    }
                }
            }
            return false;
        }
    }

    /** The helper tables of bulk statements. SQLite numbers their rows only if that number is the whole key, and
     * {@code compatibility=postgresql-15} only if it is asked to. */
    static final class HelperTables extends StandardTemporaryTableExporter {

        /** Whether a start replaces those of an earlier one, which may lack columns. */
        private final boolean replaces;

        HelperTables(Dialect dialect, boolean replaces) {
            super(dialect);
            this.replaces = replaces;
        }

        @Override
        public String getSqlCreateCommand(TemporaryTable table) {
            String create = super.getSqlCreateCommand(table)
                    .replaceFirst("(primary key \\(HTE_IDENTITY)[^)]*", "$1 autoincrement");
            return replaces ? "drop table if exists " + table.getQualifiedTableName() + "; " + create : create;
        }
    }

    static final class UniqueIndexes extends AlterTableUniqueDelegate {

        private final boolean isPostgresql;

        UniqueIndexes(Dialect dialect, boolean isPostgresql) {
            super(dialect);
            this.isPostgresql = isPostgresql;
        }

        @Override
        public String getAlterTableToAddUniqueKeyCommand(
                UniqueKey key, Metadata metadata, SqlStringGenerationContext context) {
            // Tables of different schemas may use one name, and SQLite would refuse the second key.
            String index = sharesName(key, metadata)
                    ? "if not exists "
                            + name("`" + key.getTable().getName() + "_" + key.getName() + "`", metadata, context)
                    : name(key.getName(), metadata, context);
            return "create unique " + (isPostgresql ? Compatibility.UNIQUE_CONSTRAINT + " " : "") + "index " + index
                    + " on " + context.format(key.getTable().getQualifiedTableName()) + " "
                    + names(key.getColumns(), context);
        }

        private static boolean sharesName(UniqueKey key, Metadata metadata) {
            return metadata.collectTableMappings().stream()
                    .filter(table -> !table.equals(key.getTable()))
                    .flatMap(table -> table.getUniqueKeys().values().stream())
                    .anyMatch(other -> key.getName().equalsIgnoreCase(other.getName()));
        }

        /** Hibernate asks for this before it adds a missing key. An index of that name would be another table's. */
        @Override
        public String getAlterTableToDropUniqueKeyCommand(
                UniqueKey key, Metadata metadata, SqlStringGenerationContext context) {
            return "";
        }
    }

    private static String[] translateDefaults(String[] statements, ColumnDefaults defaults) {
        return Arrays.stream(statements).map(defaults::inStatement).toArray(String[]::new);
    }

    @SuppressWarnings({"deprecation", "removal"}) // its successor is not in Hibernate 6
    private static List<ForeignKey> foreignKeys(Table table) {
        return table.getForeignKeys().values().stream()
                .filter(key -> key.isCreationEnabled() && key.isPhysicalConstraint())
                .toList();
    }

    /** Returns {@code constraint … foreign key …}, as Hibernate writes it for databases that can add one. */
    private static String definition(ForeignKey key, Metadata metadata, SqlStringGenerationContext context) {
        String alter = STANDARD_SQL.getForeignKeyExporter().getSqlCreateStrings(key, metadata, context)[0];
        return alter.substring(alter.indexOf(" add constraint ") + " add ".length());
    }

    private static String name(String name, Metadata metadata, SqlStringGenerationContext context) {
        return metadata.getDatabase().toIdentifier(name).render(context.getDialect());
    }

    private static String names(List<Column> columns, SqlStringGenerationContext context) {
        return columns.stream()
                .map(column -> column.getQuotedName(context.getDialect()))
                .collect(Collectors.joining(", ", "(", ")"));
    }
}
