package io.lightraft.embedded;

import io.lightraft.jdbc.spring.SqliteDefaults;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/** Applies {@link SqliteDefaults}, unless the application's properties name another database. */
final class StarterDefaults implements EnvironmentPostProcessor {

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        if (!OtherDatabase.isNamedIn(environment)) {
            environment
                    .getPropertySources()
                    .addLast(new MapPropertySource("lightraft", SqliteDefaults.of(environment)));
        }
    }
}
