package io.lightraft.embedded;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.springframework.core.task.AsyncTaskExecutor;
import org.springframework.orm.jpa.AbstractEntityManagerFactoryBean;
import org.springframework.orm.jpa.JpaVendorAdapter;
import org.springframework.util.ClassUtils;

/** The part of {@link SchemaChangeLock} that needs Spring's JPA support, which an application may lack. */
final class JpaSchemaChanges {

    private final AbstractEntityManagerFactoryBean factory;

    JpaSchemaChanges(Object bean) {
        factory = (AbstractEntityManagerFactoryBean) bean;
    }

    /** Whether the factory may run DDL. Its own settings count, since many properties and beans lead to them. */
    boolean arePossible() {
        Map<Object, Object> settings = new HashMap<>(System.getProperties());
        JpaVendorAdapter vendor = factory.getJpaVendorAdapter();
        if (vendor != null) {
            settings.putAll(vendor.getJpaPropertyMap());
        }
        settings.putAll(factory.getJpaPropertyMap());
        boolean declared = Stream.of(
                        "hibernate.hbm2ddl.auto",
                        "jakarta.persistence.schema-generation.database.action",
                        "javax.persistence.schema-generation.database.action")
                .map(name -> String.valueOf(settings.getOrDefault(name, "none")))
                .anyMatch(action -> !action.matches("(?i)none|validate|"));
        ClassLoader loader = ClassUtils.getDefaultClassLoader();
        return declared
                || (loader != null
                        && Stream.of("hibernate.properties", "META-INF/persistence.xml")
                                .anyMatch(file -> loader.getResource(file) != null));
    }

    /** If the factory is built in the background, makes that take the schema lock, and returns true. */
    boolean lockInBackground(EmbeddedNode node) {
        AsyncTaskExecutor executor = factory.getBootstrapExecutor();
        if (executor == null) {
            return false;
        }
        factory.setBootstrapExecutor(new AsyncTaskExecutor() {
            @Override
            public void execute(Runnable task) {
                executor.execute(task);
            }

            @Override
            public <T> Future<T> submit(Callable<T> build) {
                return executor.submit(() -> {
                    node.beginSchemaChange();
                    try {
                        return build.call();
                    } finally {
                        node.endSchemaChange();
                    }
                });
            }
        });
        return true;
    }
}
