package io.lightraft.jdbc.hibernate;

import org.hibernate.boot.Metadata;
import org.hibernate.boot.spi.BootstrapContext;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.integrator.spi.Integrator;
import org.hibernate.service.spi.SessionFactoryServiceRegistry;

/** Runs the {@link StartupChecks} for each persistence unit with Lightraft's dialect, before it touches a table. */
public final class StartupIntegrator implements Integrator {

    @Override
    public void integrate(Metadata metadata, BootstrapContext context, SessionFactoryImplementor factory) {
        if (metadata.getDatabase().getDialect() instanceof LightraftDialect dialect) {
            StartupChecks checks = new StartupChecks(metadata, factory, dialect);
            checks.beforeSchemaChanges();
            factory.addObserver(checks);
        }
    }

    @Override
    public void disintegrate(SessionFactoryImplementor factory, SessionFactoryServiceRegistry services) {
        // Hibernate 6 has no default for this method.
    }
}
