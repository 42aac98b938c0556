package io.lightraft.jdbc.hibernate;

import java.util.Map;
import org.hibernate.boot.registry.StandardServiceInitiator;
import org.hibernate.boot.registry.StandardServiceRegistryBuilder;
import org.hibernate.dialect.Dialect;
import org.hibernate.engine.jdbc.dialect.internal.DialectResolverInitiator;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolutionInfo;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolver;
import org.hibernate.service.spi.ServiceContributor;
import org.hibernate.service.spi.ServiceRegistryImplementor;
import org.jspecify.annotations.Nullable;

/**
 * Substitutes {@link LightraftDialect} where Hibernate would choose the community's SQLite dialect for this driver. A
 * plain {@link DialectResolver} service would win or lose against the community's by the order of the class path.
 */
public final class DialectContributor implements ServiceContributor {

    private static final String COMMUNITY_DIALECT = "org.hibernate.community.dialect.SQLiteDialect";

    @Override
    public void contribute(StandardServiceRegistryBuilder registry) {
        registry.addInitiator(new Initiator());
    }

    private static final class Initiator implements StandardServiceInitiator<DialectResolver> {

        @Override
        public Class<DialectResolver> getServiceInitiated() {
            return DialectResolver.class;
        }

        @Override
        public DialectResolver initiateService(Map<String, Object> settings, ServiceRegistryImplementor registry) {
            return new Resolver(DialectResolverInitiator.INSTANCE.initiateService(settings, registry));
        }
    }

    private record Resolver(DialectResolver standard) implements DialectResolver {

        @Override
        public @Nullable Dialect resolveDialect(DialectResolutionInfo info) {
            Dialect dialect = standard.resolveDialect(info);
            boolean replaces = dialect != null
                    && dialect.getClass().getName().equals(COMMUNITY_DIALECT)
                    && String.valueOf(info.getDriverName()).startsWith("Lightraft");
            return replaces ? LightraftDialect.of(info) : dialect;
        }
    }
}
