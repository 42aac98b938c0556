package io.lightraft.jdbc.hibernate;

import io.lightraft.jdbc.postgres.Compatibility;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.hibernate.JDBCException;
import org.hibernate.Version;
import org.hibernate.boot.registry.StandardServiceInitiator;
import org.hibernate.boot.registry.selector.spi.StrategySelectionException;
import org.hibernate.boot.registry.selector.spi.StrategySelector;
import org.hibernate.cfg.JdbcSettings;
import org.hibernate.dialect.Dialect;
import org.hibernate.engine.jdbc.dialect.internal.DialectFactoryImpl;
import org.hibernate.engine.jdbc.dialect.spi.DialectFactory;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolutionInfoSource;
import org.hibernate.service.spi.ServiceRegistryImplementor;
import org.jspecify.annotations.Nullable;

/**
 * With {@code compatibility=postgresql-15}, ignores a dialect that the application names for its earlier database. That one
 * would start, and then fail at the first statement that needs a part of that database.
 */
final class NamedDialects implements StandardServiceInitiator<DialectFactory> {
    @Override
    public Class<DialectFactory> getServiceInitiated() {
        return DialectFactory.class;
    }

    @Override
    public DialectFactory initiateService(Map<String, Object> settings, ServiceRegistryImplementor registry) {
        return new Factory(registry);
    }

    private static final class Factory extends DialectFactoryImpl {
        private final ServiceRegistryImplementor registry;

        Factory(ServiceRegistryImplementor registry) {
            this.registry = registry;
        }

        @Override
        public Dialect buildDialect(Map<String, Object> settings, @Nullable DialectResolutionInfoSource source) {
            Object named = settings.get(JdbcSettings.DIALECT);
            if (named == null
                    || named.equals("")
                    || source == null
                    || !isPostgresql(source.getDialectResolutionInfo().getDatabaseMetadata())
                    || suitsSqlite(named)) {
                return super.buildDialect(settings, source);
            }
            System.getLogger(LightraftDialect.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "Using LightraftDialect in place of " + named
                                    + ". Remove hibernate.dialect, or Spring Boot's spring.jpa.database-platform or spring.jpa.database.");
            Map<String, Object> others = new HashMap<>(settings);
            others.remove(JdbcSettings.DIALECT);
            return super.buildDialect(others, source);
        }

        private static boolean isPostgresql(@Nullable DatabaseMetaData metadata) {
            try {
                return metadata != null
                        && DialectContributor.isSupported(Version.getVersionString())
                        && metadata.getConnection().isWrapperFor(Compatibility.class);
            } catch (SQLException e) {
                throw new JDBCException("Could not read the settings of the connection", e);
            }
        }

        private boolean suitsSqlite(Object named) {
            Class<?> type = named instanceof Class<?> given ? given : named.getClass();
            try {
                if (named instanceof String name) {
                    type = registry.requireService(StrategySelector.class)
                            .selectStrategyImplementor(Dialect.class, name.strip());
                }
            } catch (StrategySelectionException e) {
                return !named.toString()
                        .startsWith(
                                "org.hibernate.dialect."); // Hibernate reports a misspelled class of the application's
            }
            return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                    .anyMatch(each -> each.getSimpleName().matches("(?i).*(Lightraft|SQLite).*"));
        }
    }
}
