package io.lightraft.jdbc.hibernate;

import io.lightraft.jdbc.text.ColumnDefaults;
import java.util.Map;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.model.relational.SqlStringGenerationContext;
import org.hibernate.boot.registry.selector.spi.StrategySelector;
import org.hibernate.cfg.AvailableSettings;
import org.hibernate.dialect.Dialect;
import org.hibernate.engine.jdbc.internal.Formatter;
import org.hibernate.mapping.Table;
import org.hibernate.tool.schema.extract.spi.TableInformation;
import org.hibernate.tool.schema.internal.DefaultSchemaFilterProvider;
import org.hibernate.tool.schema.internal.GroupedSchemaMigratorImpl;
import org.hibernate.tool.schema.internal.HibernateSchemaManagementTool;
import org.hibernate.tool.schema.internal.IndividuallySchemaMigratorImpl;
import org.hibernate.tool.schema.internal.StandardTableMigrator;
import org.hibernate.tool.schema.spi.ExecutionOptions;
import org.hibernate.tool.schema.spi.GenerationTarget;
import org.hibernate.tool.schema.spi.SchemaFilter;
import org.hibernate.tool.schema.spi.SchemaFilterProvider;
import org.hibernate.tool.schema.spi.SchemaMigrator;
import org.hibernate.tool.schema.spi.TableMigrator;

/**
 * Lets {@code ddl-auto=update} add columns with {@link SchemaExporters.Migrator}. The dialect can't return that from {@code
 * getTableMigrator}: the method's type has moved since Hibernate 6, where javac would crash on any subclass of the dialect.
 */
final class SchemaTool extends HibernateSchemaManagementTool {

    private static final boolean QUIET = false;

    private final ColumnDefaults defaults;

    SchemaTool(ColumnDefaults defaults) {
        this.defaults = defaults;
    }

    @Override
    public SchemaMigrator getSchemaMigrator(Map<String, Object> options) {
        SchemaFilter filter = getServiceRegistry()
                .requireService(StrategySelector.class)
                .resolveDefaultableStrategy(
                        SchemaFilterProvider.class,
                        options.get(AvailableSettings.HBM2DDL_FILTER_PROVIDER),
                        DefaultSchemaFilterProvider.INSTANCE)
                .getMigrateFilter();
        return super.getSchemaMigrator(options) instanceof GroupedSchemaMigratorImpl
                ? new Grouped(filter)
                : new Individual(filter);
    }

    /** An application's dialect may have a migrator of its own. */
    private String[] alterations(
            Table table, TableInformation existing, Metadata metadata, SqlStringGenerationContext context) {
        Dialect dialect = context.getDialect();
        TableMigrator own = dialect.getTableMigrator();
        TableMigrator migrator =
                own.getClass() == StandardTableMigrator.class ? SchemaExporters.Migrator.of(dialect, defaults) : own;
        return migrator.getSqlAlterStrings(table, metadata, existing, context);
    }

    // Hibernate has a class for each way of reading the schema, and no hook that both share.

    private final class Grouped extends GroupedSchemaMigratorImpl {

        Grouped(SchemaFilter filter) {
            super(SchemaTool.this, filter);
        }

        @Override
        protected void migrateTable(
                Table table,
                TableInformation existing,
                Dialect dialect,
                Metadata metadata,
                Formatter formatter,
                ExecutionOptions options,
                SqlStringGenerationContext context,
                GenerationTarget... targets) {
            applySqlStrings(QUIET, alterations(table, existing, metadata, context), formatter, options, targets);
        }
    }

    private final class Individual extends IndividuallySchemaMigratorImpl {

        Individual(SchemaFilter filter) {
            super(SchemaTool.this, filter);
        }

        @Override
        protected void migrateTable(
                Table table,
                TableInformation existing,
                Dialect dialect,
                Metadata metadata,
                Formatter formatter,
                ExecutionOptions options,
                SqlStringGenerationContext context,
                GenerationTarget... targets) {
            applySqlStrings(QUIET, alterations(table, existing, metadata, context), formatter, options, targets);
        }
    }
}
