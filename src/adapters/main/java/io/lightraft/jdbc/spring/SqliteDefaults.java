package io.lightraft.jdbc.spring;

import io.lightraft.jdbc.value.CompatibilityMode;
import java.util.HashMap;
import java.util.Map;
import org.springframework.core.env.PropertyResolver;

/** Spring Boot properties that make other libraries work with SQLite. */
public final class SqliteDefaults {

    private static final Map<String, Object> PROPERTIES = Map.of(
            // For applications that name the community dialect. Its ddl-auto would put an id without a type after an
            // integer column, and no row would get an id.
            "spring.jpa.properties.hibernate.column_ordering_strategy", "legacy",
            // Otherwise Hibernate turns each LocalDateTime into an instant, which the driver writes in another zone.
            "spring.jpa.properties.hibernate.type.java_time_use_direct_jdbc", "true");

    /** With {@code compatibility=postgresql-15}, libraries run their scripts for PostgreSQL instead. */
    private static final Map<String, Object> SCRIPTS = Map.of(
            // Spring Integration has no script for SQLite, and doesn't start without one, even if its tables are not
            // used.
            "spring.integration.jdbc.schema", "classpath:META-INF/lightraft/spring-integration.sql",
            // Quartz has no script for SQLite, but Derby's works.
            "spring.quartz.jdbc.platform", "derby");

    private SqliteDefaults() {}

    /** Returns the default values for an application, by property name. Its own settings take precedence. */
    public static Map<String, Object> of(PropertyResolver application, CompatibilityMode mode) {
        Map<String, Object> defaults = new HashMap<>(PROPERTIES);
        // Neither library knows the URL. jOOQ's dialect for SQLite leaves out FOR UPDATE, which row locks need.
        defaults.put("spring.jooq.sql-dialect", mode.isPostgresql() ? "POSTGRES" : "SQLITE");
        defaults.put("pagehelper.helper-dialect", mode.isPostgresql() ? "postgresql" : "sqlite");
        if (!mode.isPostgresql()) {
            defaults.putAll(SCRIPTS);
        }
        // Quartz's in-memory store refuses to start with a property that it doesn't know.
        if ("jdbc".equalsIgnoreCase(application.getProperty("spring.quartz.job-store-type"))) {
            // Otherwise Quartz reads the next triggers first, and logs an error if others change them meanwhile.
            defaults.put("spring.quartz.properties.org.quartz.jobStore.acquireTriggersWithinLock", "true");
            // After a check-in that conflicts, an instance would sleep until the others take over its running jobs.
            defaults.put("spring.quartz.properties.org.quartz.scheduler.dbFailureRetryInterval", "1000");
        }
        return defaults;
    }
}
