package io.lightraft.jdbc.hibernate;

import io.lightraft.jdbc.keys.ColumnTypes;
import io.lightraft.jdbc.metadata.SchemaNames;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.JDBCException;
import org.hibernate.MappingException;
import org.hibernate.SessionFactory;
import org.hibernate.SessionFactoryObserver;
import org.hibernate.boot.Metadata;
import org.hibernate.cfg.MappingSettings;
import org.hibernate.cfg.SchemaToolingSettings;
import org.hibernate.engine.config.spi.ConfigurationService;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Table;
import org.hibernate.tool.schema.Action;
import org.hibernate.tool.schema.spi.SchemaManagementException;
import org.hibernate.type.SqlTypes;
import org.jspecify.annotations.Nullable;

/** Compares a persistence unit's mappings with the database, and fails its start where data would be lost or missed. */
final class StartupChecks implements SessionFactoryObserver {

    private static final Method GET_TYPE_CODE = Stream.of(Column.class.getMethods())
            .filter(method -> method.getName().equals("getSqlTypeCode") && method.getParameterCount() == 1)
            .findFirst()
            .orElseThrow();

    private final Metadata metadata;
    private final SessionFactoryImplementor factory;
    private final LightraftDialect dialect;
    private final Map<String, Object> settings;
    private final List<Table> tables;
    private final Action action;

    StartupChecks(Metadata metadata, SessionFactoryImplementor factory, LightraftDialect dialect) {
        this.metadata = metadata;
        this.factory = factory;
        this.dialect = dialect;
        settings = factory.getServiceRegistry()
                .requireService(ConfigurationService.class)
                .getSettings();
        tables = metadata.collectTableMappings().stream()
                .filter(Table::isPhysicalTable)
                .toList();
        action = action(settings);
    }

    private static Action action(Map<String, Object> settings) {
        Object jpa = settings.getOrDefault(
                SchemaToolingSettings.JAKARTA_HBM2DDL_DATABASE_ACTION,
                settings.get("javax.persistence.schema-generation.database.action"));
        return jpa != null
                ? Action.interpretJpaSetting(jpa)
                : Action.interpretHbm2ddlSetting(settings.get(SchemaToolingSettings.HBM2DDL_AUTO));
    }

    void beforeSchemaChanges() {
        chooseUuidForm();
        try {
            claimTableNames();
        } catch (SQLException e) {
            sessionFactoryClosed(factory);
            throw new MappingException(e.getMessage(), e);
        }
        if (!dropsTables()) {
            completeSequences();
        }
    }

    private void completeSequences() {
        try (StartupConnection database = new StartupConnection(factory)) {
            DialectSequences.addIncrements(metadata, database);
        } catch (SQLException e) {
            sessionFactoryClosed(factory);
            throw new JDBCException("Could not give the mappings' increments to the database's sequences", e);
        }
    }

    private boolean dropsTables() {
        return action == Action.CREATE || action == Action.CREATE_DROP;
    }

    private void claimTableNames() throws SQLException {
        SchemaNames withinUnit = new SchemaNames();
        for (Table table : tables) {
            String schema = Stream.of(
                            qualifier(table.getCatalog(), MappingSettings.DEFAULT_CATALOG),
                            qualifier(table.getSchema(), MappingSettings.DEFAULT_SCHEMA))
                    .filter(name -> !name.isEmpty())
                    .collect(Collectors.joining("."));
            // Otherwise a migration has created one table of this name, which a mapping without a schema means too.
            if (createsTables()) {
                withinUnit.claim(this, schema.isEmpty() ? "public" : schema, table.getName());
            }
            if (!schema.isEmpty()) {
                dialect.traits().schemaNames().claim(this, schema, table.getName());
            }
        }
    }

    private boolean createsTables() {
        return List.of(Action.CREATE, Action.CREATE_DROP, Action.CREATE_ONLY, Action.UPDATE)
                .contains(action);
    }

    private String qualifier(@Nullable String own, String defaultSetting) {
        String name = own != null ? own : Objects.toString(settings.get(defaultSetting), "");
        return name.replaceAll("[\"`]", "");
    }

    private void chooseUuidForm() {
        UuidFormFinder finder = new UuidFormFinder();
        try (StartupConnection database = new StartupConnection(factory)) {
            for (Table table : tables) {
                for (Column column : uuidColumns(table)) {
                    boolean exists = !dropsTables() && finder.addExisting(database, table.getName(), column.getName());
                    String ownType = column.getSqlType(); // from a columnDefinition
                    if (!exists && ownType != null) {
                        finder.addPlanned(table.getName(), column.getName(), ownType);
                    }
                }
            }
        } catch (SQLException e) {
            throw new JDBCException("Could not read how the database stores UUIDs. " + UuidFormFinder.ADVICE, e);
        }
        dialect.uuids().use(finder.result());
    }

    private List<Column> uuidColumns(Table table) {
        return table.getColumns().stream()
                .filter(column -> typeCode(column) == SqlTypes.UUID)
                .toList();
    }

    /** Uses reflection because the method's parameter has different types in Hibernate 6 and 7. */
    private int typeCode(Column column) {
        try {
            return (int) GET_TYPE_CODE.invoke(column, metadata);
        } catch (ReflectiveOperationException e) {
            throw new MappingException("Could not determine the type of the column " + column.getName(), e);
        }
    }

    /** Hibernate only logs a failure of {@code ddl-auto}, and the application would start without the table. */
    @Override
    public void sessionFactoryCreated(SessionFactory created) {
        IdBlocks.guard(factory);
        boolean toleratesErrors =
                "false".equalsIgnoreCase(String.valueOf(settings.get(SchemaToolingSettings.HBM2DDL_HALT_ON_ERROR)));
        // A filter or a script may leave out tables on purpose.
        boolean createsAll = !settings.containsKey(SchemaToolingSettings.HBM2DDL_FILTER_PROVIDER)
                && !settings.containsKey(SchemaToolingSettings.JAKARTA_HBM2DDL_CREATE_SCRIPT_SOURCE);
        if (!createsTables() || !createsAll || toleratesErrors) {
            return;
        }
        try (StartupConnection database = new StartupConnection(factory)) {
            for (Table table : tables) {
                requireColumns(table, database);
            }
        } catch (SQLException e) {
            throw new JDBCException("Could not check the tables that ddl-auto has created", e);
        }
    }

    private static void requireColumns(Table table, StartupConnection database) throws SQLException {
        Set<String> existing = ColumnTypes.read(database, table.getName()).keySet();
        for (Column column : table.getColumns()) {
            if (!existing.contains(column.getName())) {
                String missing = existing.isEmpty()
                        ? "table " + table.getName()
                        : "column " + table.getName() + "." + column.getName();
                throw new SchemaManagementException("ddl-auto could not create the " + missing
                        + ". Hibernate has logged SQLite's error. Correct the mapping, or use a migration. To start anyway, set "
                        + SchemaToolingSettings.HBM2DDL_HALT_ON_ERROR + "=false.");
            }
        }
    }

    @Override
    public void sessionFactoryClosed(SessionFactory closed) {
        dialect.traits().schemaNames().release(this);
    }
}
