package io.lightraft.jdbc.spring;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.env.EnvironmentPostProcessor;
import org.springframework.core.env.ConfigurableEnvironment;

/** Sets Spring Boot 3's defaults for a data source with Lightraft's URL. */
@SuppressWarnings("removal")
public final class Boot3Defaults implements EnvironmentPostProcessor {

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        LateUrls.addDefaults(environment, application);
    }
}
