package io.lightraft.jdbc.spring;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;

/** Sets Spring Boot 4's defaults for a data source with Lightraft's URL. */
public final class BootDefaults implements EnvironmentPostProcessor {

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        LateUrls.addDefaults(environment, application);
    }
}
