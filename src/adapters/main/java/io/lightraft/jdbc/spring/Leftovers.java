package io.lightraft.jdbc.spring;

import io.lightraft.jdbc.Driver;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/** Replaces the settings that an application still has for its earlier database, and says so in the log. */
public final class Leftovers {
    private static final Pattern OTHER_DRIVER =
            Pattern.compile("org\\.(postgresql|h2|mariadb|sqlite|hsqldb)\\..*|com\\.mysql\\..*");
    private static final String LOCATIONS = "spring.flyway.locations";

    private Leftovers() {}

    /** Replaces the driver class of a data source that has Lightraft's URL. The pool would fail without naming the line. */
    static void replaceDriver(ConfigurableEnvironment environment, String prefix, SpringApplication application) {
        for (String name : List.of(prefix + ".driver-class-name", prefix + ".hikari.driver-class-name")) {
            String driver = environment.resolvePlaceholders("${" + name + ":}").strip();
            if (OTHER_DRIVER.matcher(driver).matches()) {
                override(environment, name, Driver.class.getName());
                // Spring Boot drops what is logged this early.
                application.addInitializers(context -> System.getLogger("io.lightraft.jdbc")
                        .log(
                                System.Logger.Level.WARNING,
                                "Using Lightraft's driver in place of " + driver
                                        + ", which can't open the URL. Remove the property " + name + "."));
            }
        }
    }

    /** Spring Boot takes Flyway's {@code {vendor}} from the URL. It doesn't know ours, and Flyway would skip the folder. */
    public static void resolveVendor(ConfigurableEnvironment environment) {
        List<String> locations = Binder.get(environment)
                .bind(LOCATIONS, Bindable.listOf(String.class))
                .orElseGet(List::of);
        if (locations.stream().anyMatch(location -> location.contains("{vendor}"))) {
            override(environment, LOCATIONS, String.join(",", locations).replace("{vendor}", "postgresql"));
        }
    }

    private static void override(ConfigurableEnvironment environment, String name, String value) {
        environment.getPropertySources().addFirst(new MapPropertySource("lightraft-" + name, Map.of(name, value)));
    }
}
