package io.lightraft.jdbc.spring;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Keeps the {@link Defaults} up with a URL that arrives after the environment is prepared: from a test's dynamic properties, or
 * a bean with connection details. They are computed again just before Spring binds properties that they may affect.
 */
final class LateUrls implements BeanPostProcessor {

    private static final Pattern OF_DATA_SOURCE = Pattern.compile("(?i).*data-?source.*");
    private static final Pattern OF_LIBRARY =
            Pattern.compile("spring\\.(flyway|liquibase|jpa|jooq|quartz|integration).*|pagehelper");

    private final ConfigurableApplicationContext context;
    private final Set<String> warned = new HashSet<>();
    private @Nullable Defaults applied;

    private LateUrls(ConfigurableApplicationContext context) {
        this.context = context;
    }

    /** Sets the defaults now, and again while the application starts. */
    static void addDefaults(ConfigurableEnvironment environment, SpringApplication application) {
        Defaults.of(environment, Map.of()).applyTo(environment);
        // Added like this, it runs before the post-processor that binds properties.
        application.addInitializers(context -> context.getBeanFactory().addBeanPostProcessor(new LateUrls(context)));
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        ConfigurationProperties bound =
                AnnotatedElementUtils.findMergedAnnotation(bean.getClass(), ConfigurationProperties.class);
        String prefix = bound == null ? "" : bound.prefix();
        if (OF_DATA_SOURCE.matcher(prefix).matches()) { // a bean with connection details may be made from these
            apply(Defaults.of(context.getEnvironment(), Map.of()));
        } else if (OF_LIBRARY.matcher(prefix).matches()) {
            apply(Defaults.of(context.getEnvironment(), ConnectionDetailsBeans.mainUrl(context.getBeanFactory())));
        }
        return bean;
    }

    private synchronized void apply(Defaults current) {
        if (!current.equals(applied)) {
            current.applyTo(context.getEnvironment());
            applied = current;
        }
        for (String warning : current.warnings()) {
            if (warned.add(warning)) {
                System.getLogger("io.lightraft.jdbc").log(System.Logger.Level.WARNING, warning);
            }
        }
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        return ConnectionDetailsBeans.withDriver(bean);
    }
}
