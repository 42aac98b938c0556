package io.lightraft.embedded;

import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.text.Token;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Lets one instance at a time run its migrations when several start at once. Flyway has no lock for SQLite, and two
 * instances that create the same table both fail. All migration tools do their work while Spring initializes their
 * beans, so the lock is held for that time.
 */
final class SchemaChangeLock implements BeanPostProcessor {

    private static final Logger log = LoggerFactory.getLogger(SchemaChangeLock.class);

    private static final String FLYWAY = "org.flywaydb.core.Flyway";
    private static final String LIQUIBASE = "liquibase.integration.spring.SpringLiquibase";
    private static final String SCRIPTS = "org.springframework.boot.sql.init.AbstractScriptDatabaseInitializer";
    private static final String HIBERNATE = "org.springframework.orm.jpa.AbstractEntityManagerFactoryBean";

    private static final String FLYWAY_INITIALIZER =
            "org.springframework.boot.flyway.autoconfigure.FlywayMigrationInitializer";

    /**
     * The name of Spring Boot's own script initializer. It always exists, but runs {@code schema.sql} only if told to.
     */
    private static final String SCHEMA_SQL = "dataSourceScriptDatabaseInitializer";

    private final ConfigurableListableBeanFactory beans;
    private final ObjectProvider<EmbeddedNode> node;
    private final Set<String> lockedBeans = ConcurrentHashMap.newKeySet();
    private final boolean runsSchemaSql;
    private final String liquibaseLockTable;

    SchemaChangeLock(ConfigurableListableBeanFactory beans, Environment environment) {
        this.beans = beans;
        node = beans.getBeanProvider(EmbeddedNode.class);
        runsSchemaSql = environment.getProperty("spring.sql.init.mode", "").equalsIgnoreCase("always");
        liquibaseLockTable =
                environment.getProperty("spring.liquibase.database-change-log-lock-table", "DATABASECHANGELOGLOCK");
    }

    /**
     * Whether initializing this bean may change the schema. Taking the lock needlessly delays the start of all
     * instances.
     */
    private boolean changesSchema(Object bean, String name) {
        if (isInstance(bean, SCRIPTS)) {
            return runsSchemaSql || !name.equals(SCHEMA_SQL);
        }
        if (isInstance(bean, FLYWAY)) {
            return migratesByItself(name);
        }
        if (isInstance(bean, HIBERNATE)) {
            return new JpaSchemaChanges(bean).arePossible();
        }
        return isInstance(bean, FLYWAY_INITIALIZER) || isInstance(bean, LIQUIBASE);
    }

    /**
     * Whether a Flyway bean migrates in its init method, as with {@code @Bean(initMethod = "migrate")}. Spring Boot's
     * own Flyway bean leaves that to FlywayMigrationInitializer.
     */
    private boolean migratesByItself(String name) {
        return beans.containsBeanDefinition(name)
                && beans.getMergedBeanDefinition(name).getInitMethodName() != null;
    }

    /** Compares the names of classes, as the application may not have the library. */
    private static boolean isInstance(Object bean, String className) {
        Class<?> type = bean.getClass();
        while (type != null && !type.getName().equals(className)) {
            type = type.getSuperclass();
        }
        return type != null;
    }

    /**
     * Releases Liquibase's own lock, a row in a table. Liquibase would wait five minutes for it and then give up. No
     * other instance is changing the schema now, so whoever holds that lock was killed.
     */
    void freeLiquibase(EmbeddedNode node) {
        JdbcTemplate db = new JdbcTemplate(node.dataSource());
        String table = Token.quoted(liquibaseLockTable);
        boolean exists = db.execute((Connection connection) -> hasTable(connection, liquibaseLockTable));
        if (exists
                && !db.queryForList("SELECT ID FROM " + table + " WHERE LOCKED").isEmpty()) {
            db.update("UPDATE " + table + " SET LOCKED = 0, LOCKGRANTED = NULL, LOCKEDBY = NULL");
            log.warn("released Liquibase's lock, because the instance that held it stopped during a migration");
        }
    }

    private static boolean hasTable(Connection connection, String name) throws SQLException {
        SchemaObject found = SchemaReader.of(connection).find(name);
        return found != null && found.isStoredTable();
    }

    private void lock(EmbeddedNode running, Object bean, String name) {
        boolean inBackground = isInstance(bean, HIBERNATE) && new JpaSchemaChanges(bean).lockInBackground(running);
        if (!inBackground) {
            running.beginSchemaChange();
            lockedBeans.add(name);
        }
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (changesSchema(bean, name)) {
            node.ifAvailable(running -> lock(running, bean, name));
        }
        if (isInstance(bean, LIQUIBASE)) {
            node.ifAvailable(this::freeLiquibase);
        }
        return bean;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (lockedBeans.remove(name)) {
            node.ifAvailable(EmbeddedNode::endSchemaChange);
        }
        return bean;
    }
}
