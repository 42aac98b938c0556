package io.lightraft.jdbc.spring;

import java.util.Map;

/** Spring Boot properties that make other libraries work with SQLite. */
public final class SqliteDefaults {

    /** The default values, by property name. The application's own settings take precedence. */
    public static final Map<String, Object> PROPERTIES = Map.of(
            "spring.jooq.sql-dialect", "SQLITE",
            "pagehelper.helper-dialect", "sqlite",
            // Otherwise ddl-auto puts an id without a type after an integer column, and no row gets an id.
            "spring.jpa.properties.hibernate.column_ordering_strategy", "legacy",
            // Otherwise Hibernate turns each LocalDateTime into an instant, which the driver writes in another zone.
            "spring.jpa.properties.hibernate.type.java_time_use_direct_jdbc", "true",
            // Spring Integration has no script for SQLite, and doesn't start without one, even if its tables are not
            // used.
            "spring.integration.jdbc.schema", "classpath:META-INF/lightraft/spring-integration.sql",
            // Quartz has no script for SQLite, but Derby's works. Its other lock handlers need SELECT … FOR UPDATE.
            "spring.quartz.jdbc.platform", "derby",
            "spring.quartz.properties.org.quartz.jobStore.lockHandler.class",
                    "org.quartz.impl.jdbcjobstore.UpdateLockRowSemaphore",
            // Otherwise Quartz reads the next triggers first, and logs an error if others write before it takes one.
            "spring.quartz.properties.org.quartz.jobStore.acquireTriggersWithinLock", "true");

    private SqliteDefaults() {}
}
