package io.lightraft.jdbc.hibernate;

import java.util.Map;
import org.hibernate.Version;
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
 * Chooses {@link LightraftDialect} for this driver. A plain {@link DialectResolver} service would win or lose against
 * the one of the community dialects by the order of the class path.
 */
public final class DialectContributor implements ServiceContributor {

    @Override
    public void contribute(StandardServiceRegistryBuilder registry) {
        registry.addInitiator(new Initiator());
        registry.addInitiator(new NamedDialects());
    }

    /** Earlier releases lack methods that the dialect calls. They get the community dialect, if it is there. */
    static boolean isSupported(String version) {
        return !version.matches("6\\.[0-5]\\..*");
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
            return String.valueOf(info.getDriverName()).startsWith("Lightraft")
                            && isSupported(Version.getVersionString())
                    ? new LightraftDialect(info)
                    : standard.resolveDialect(info);
        }
    }
}
