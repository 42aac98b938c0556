package io.lightraft.jdbc.spring;

import io.lightraft.jdbc.value.CompatibilityMode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;

/**
 * The defaults for a data source with Lightraft's URL: the driver, and {@link SqliteDefaults}. The application's own settings
 * take precedence.
 */
final class Defaults {

    private static final String URL = ".url";
    private static final String MAIN = "spring.datasource";

    private static final Pattern COMPATIBILITY = Pattern.compile("(?i)[?&]compatibility=([^&]*)");

    private Defaults() {}

    static void addTo(ConfigurableEnvironment environment, SpringApplication application) {
        Map<String, Object> drivers = new HashMap<>();
        for (String prefix : dataSources(environment)) {
            if (url(environment, prefix + URL).startsWith("jdbc:lightraft:")) {
                drivers.put(prefix + ".driver-class-name", "io.lightraft.jdbc.Driver");
                Leftovers.replaceDriver(environment, prefix, application);
            }
        }
        MutablePropertySources sources = environment.getPropertySources();
        sources.addLast(new MapPropertySource("lightraft-jdbc", drivers));
        if (drivers.containsKey(MAIN + ".driver-class-name")) {
            sources.addLast(new MapPropertySource(
                    "lightraft-sqlite", SqliteDefaults.of(environment, compatibility(environment, MAIN))));
        }
        String ofFlyway = url(environment, "spring.flyway" + URL).isEmpty() ? MAIN : "spring.flyway";
        if (drivers.containsKey(ofFlyway + ".driver-class-name")
                && compatibility(environment, ofFlyway).isPostgresql()) {
            Leftovers.resolveVendor(environment);
        }
    }

    private static CompatibilityMode compatibility(ConfigurableEnvironment environment, String prefix) {
        Matcher value = COMPATIBILITY.matcher(environment.resolvePlaceholders(url(environment, prefix + URL)));
        return CompatibilityMode.of(
                value.find()
                        ? value.group(1)
                        : environment.resolvePlaceholders(
                                "${" + prefix + ".hikari.data-source-properties.compatibility:}"));
    }

    /**
     * Returns the prefixes of all properties that may hold a JDBC URL. An application can have several data sources.
     */
    private static Set<String> dataSources(ConfigurableEnvironment environment) {
        Set<String> prefixes = new HashSet<>(Set.of(MAIN, "spring.flyway", "spring.liquibase"));
        for (PropertySource<?> source : environment.getPropertySources()) {
            if (source instanceof EnumerablePropertySource<?> known) {
                for (String name : known.getPropertyNames()) {
                    if (name.endsWith(URL)) {
                        String prefix = name.substring(0, name.length() - URL.length());
                        // Another spelling, such as spring.dataSource, would miss a URL that overrides it.
                        prefixes.add(prefix.replace("-", "").equalsIgnoreCase(MAIN) ? MAIN : prefix);
                    }
                }
            }
        }
        return prefixes;
    }

    /**
     * Returns a URL property, or "" if it is not set. Placeholders inside the URL are not resolved, since that could
     * fail here and keep the application from starting.
     */
    private static String url(ConfigurableEnvironment environment, String name) {
        for (PropertySource<?> source : environment.getPropertySources()) {
            Object url = source.getProperty(name);
            if (url != null) {
                return withoutPlaceholder(environment, url.toString().strip());
            }
        }
        return "";
    }

    /** Resolves a URL that starts with a placeholder, such as {@code ${DATABASE_URL}}. */
    private static String withoutPlaceholder(ConfigurableEnvironment environment, String url) {
        try {
            return url.startsWith("${") ? environment.resolvePlaceholders(url) : url;
        } catch (RuntimeException e) {
            return url; // the code that needs the URL will report the problem
        }
    }
}
