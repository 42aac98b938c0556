package io.lightraft.jdbc.spring;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/** The settings that an application still has for its earlier database. */
public final class Leftovers {
    private static final Pattern OTHER_DRIVER =
            Pattern.compile("org\\.(postgresql|h2|mariadb|sqlite|hsqldb)\\..*|com\\.mysql\\..*");
    private static final String LOCATIONS = "spring.flyway.locations";

    private Leftovers() {}

    /** Returns, by property, the driver classes of other databases. The pool would fail without naming the line. */
    static Map<String, String> otherDrivers(ConfigurableEnvironment environment, String prefix) {
        Map<String, String> drivers = new HashMap<>();
        for (String name : List.of(prefix + ".driver-class-name", prefix + ".hikari.driver-class-name")) {
            String driver = environment.resolvePlaceholders("${" + name + ":}").strip();
            if (OTHER_DRIVER.matcher(driver).matches()) {
                drivers.put(name, driver);
            }
        }
        return drivers;
    }

    /** Spring Boot takes Flyway's {@code {vendor}} from the URL. It doesn't know ours, and Flyway would skip the folder. */
    public static void resolveVendor(ConfigurableEnvironment environment) {
        environment.getPropertySources().addFirst(new MapPropertySource("lightraft-vendor", withVendor(environment)));
    }

    /** Returns the property of Flyway's locations if they need {@link #resolveVendor}, and otherwise nothing. */
    static Map<String, Object> withVendor(ConfigurableEnvironment environment) {
        String locations = String.join(
                ",",
                Binder.get(environment)
                        .bind(LOCATIONS, Bindable.listOf(String.class))
                        .orElseGet(List::of));
        return locations.contains("{vendor}")
                ? Map.of(LOCATIONS, locations.replace("{vendor}", "postgresql"))
                : Map.of();
    }
}
