package io.lightraft.embedded;

import io.lightraft.app.config.StartupException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/** Explains that Spring Boot is too old, before the auto-configuration fails on a missing class. Works on Boot 3. */
final class BootVersionCheck implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        if (!"false".equalsIgnoreCase(context.getEnvironment().getProperty("lightraft.enabled"))) {
            check(SpringBootVersion.getVersion());
        }
    }

    static void check(@Nullable String version) {
        if (version != null && version.matches("[0-3]\\..*")) {
            throw new StartupException("lightraft-spring-boot-starter needs Spring Boot 4.1 or newer, but this is "
                    + version + ". Upgrade, or replace the starter with the driver, lightraft-jdbc, and connect to a"
                    + " Lightraft server: the driver works on Spring Boot 3.5.");
        }
    }
}
