package io.lightraft.jdbc.spring;

import io.lightraft.jdbc.Driver;
import io.lightraft.jdbc.value.CompatibilityMode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;

/**
 * The properties for the data sources that have Lightraft's URL.
 *
 * @param defaults the driver, and {@link SqliteDefaults}. The application's own settings take precedence
 * @param overrides see {@link Leftovers}
 * @param warnings for the log
 */
record Defaults(Map<String, Object> defaults, Map<String, Object> overrides, Set<String> warnings) {

    static final String MAIN = "spring.datasource";
    static final String URL = ".url";
    static final String URL_PREFIX = "jdbc:lightraft:";

    private static final String DRIVER = ".driver-class-name";
    private static final String DEFAULTS_SOURCE = "lightraft-jdbc";
    private static final String OVERRIDES_SOURCE = "lightraft-jdbc-overrides";

    private static final Pattern COMPATIBILITY = Pattern.compile("(?i)[?&]compatibility=([^&]*)");

    /** @param fromBeans URLs that take precedence over the environment's, by the names of their properties */
    static Defaults of(ConfigurableEnvironment whole, Map<String, Object> fromBeans) {
        ConfigurableEnvironment environment = withoutOurSources(whole, fromBeans);
        Defaults found = new Defaults(new HashMap<>(), new HashMap<>(), new HashSet<>());
        for (String prefix : dataSources(environment)) {
            if (url(environment, prefix + URL).startsWith(URL_PREFIX)) {
                found.defaults.put(prefix + DRIVER, Driver.class.getName());
                Leftovers.otherDrivers(environment, prefix).forEach(found::replaceDriver);
            }
        }
        if (found.defaults.containsKey(MAIN + DRIVER)) {
            found.defaults.putAll(SqliteDefaults.of(environment, compatibility(environment, MAIN)));
        }
        String ofFlyway = url(environment, "spring.flyway" + URL).isEmpty() ? MAIN : "spring.flyway";
        if (found.defaults.containsKey(ofFlyway + DRIVER)
                && compatibility(environment, ofFlyway).isPostgresql()) {
            found.overrides.putAll(Leftovers.withVendor(environment));
        }
        return found;
    }

    private void replaceDriver(String property, String driver) {
        overrides.put(property, Driver.class.getName());
        warnings.add("Using Lightraft's driver in place of " + driver
                + ", which can't open the URL. Remove the property " + property + ".");
    }

    private static ConfigurableEnvironment withoutOurSources(ConfigurableEnvironment whole, Map<String, Object> first) {
        MutablePropertySources sources = new MutablePropertySources();
        sources.addFirst(new MapPropertySource("lightraft-connection-details", first));
        whole.getPropertySources().stream()
                .filter(source -> !ConfigurationPropertySources.isAttachedConfigurationPropertySource(source))
                .forEach(sources::addLast);
        sources.remove(DEFAULTS_SOURCE);
        sources.remove(OVERRIDES_SOURCE);
        ConfigurableEnvironment environment = new AbstractEnvironment(sources) {};
        ConfigurationPropertySources.attach(environment);
        return environment;
    }

    /** Puts them into an environment, in the place of those for an earlier URL. */
    void applyTo(ConfigurableEnvironment environment) {
        MutablePropertySources sources = environment.getPropertySources();
        sources.addLast(new MapPropertySource(DEFAULTS_SOURCE, defaults));
        if (overrides.isEmpty()) {
            sources.remove(OVERRIDES_SOURCE);
        } else {
            sources.addFirst(new MapPropertySource(OVERRIDES_SOURCE, overrides));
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
        try {
            for (PropertySource<?> source : environment.getPropertySources()) {
                Object url = source.getProperty(name);
                if (url != null) {
                    return withoutPlaceholder(environment, url.toString().strip());
                }
            }
            return "";
        } catch (RuntimeException e) {
            return ""; // as for a test's container that hasn't started; the code that needs the URL will report that
        }
    }

    /** Resolves a URL that starts with a placeholder, such as {@code ${DATABASE_URL}}. */
    private static String withoutPlaceholder(ConfigurableEnvironment environment, String url) {
        return url.startsWith("${") ? environment.resolvePlaceholders(url) : url;
    }
}
