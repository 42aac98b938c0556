package io.lightraft.jdbc.url;

import io.lightraft.jdbc.value.CompatibilityMode;
import io.lightraft.jdbc.value.TimeoutText;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A property of the driver, set in the URL or in a connection's {@code Properties}. */
public enum Property {
    USER("", "", "User name"),
    PASSWORD("", "", "Password"),
    TOKEN("", "", "Access token, instead of a user name and password"),
    TLS("false", "true|false", "Whether to use TLS. Without ca, the JVM's trust store verifies the nodes"),
    CA("", "", "PEM file with the CA certificates to trust. Enables TLS"),
    CONNECT_TIMEOUT("5000", "", "Timeout for connecting to a node, such as 5s"),
    SOCKET_TIMEOUT("0", "", "Timeout for a statement, such as 30s. 0 means no limit"),
    COMPATIBILITY(
            "sqlite",
            "sqlite|postgresql-15",
            "postgresql-15 runs an application from PostgreSQL or H2, with its migrations. It sets isolation"),
    ISOLATION(
            "serializable",
            "serializable|read-committed",
            "Isolation of transactions. read-committed locks rows and waits for them, as PostgreSQL does"),
    BEGIN(
            "auto",
            "auto|concurrent|immediate|deferred",
            "When a transaction takes the write lock: at BEGIN (immediate), at its first write (deferred),"
                    + " as predicted from earlier transactions (auto), or only when needed (concurrent)"),
    DATES("text", "text|millis", "Storage format of dates and times. millis is compatible with org.xerial:sqlite-jdbc"),
    TYPES(
            "declared",
            "declared|sqlite",
            "declared gives decimals, timestamps, times and UUIDs the form of their column. sqlite stores them as given"),
    ZONE("UTC", "", "Time zone in which timestamps are stored as text"),
    LEVEL(
            "linearizable",
            "none|weak|auto|linearizable|strong",
            "Consistency level of reads outside transactions. none is fastest, but may return stale data"),
    ONCE(
            "false",
            "true|false",
            "Whether auto-commit writes get an idempotency key and are retried if the response is lost"),
    FOREIGN_KEYS("on", "on|off|true|false", "Whether foreign keys are enforced"),
    CASE_SENSITIVE_LIKE("off", "on|off|true|false", "Whether LIKE distinguishes upper and lower case"),
    CURRENT_SCHEMA("", "", "Another name of the default schema, with compatibility=postgresql-15"),
    RECURSIVE_TRIGGERS("off", "on|off|true|false", "Whether a trigger may fire itself"),
    APPLICATION_NAME("", "", "Name that operators see beside the transactions and slow statements of this connection"),
    PROTOCOL("auto", "auto|http", "auto switches from HTTP to a faster binary protocol where it can. http never does");

    private final String defaultValue;
    private final String choices;
    private final String description;

    /**
     * Defines a property.
     *
     * @param choices the valid values, separated by {@code |}, or empty if there is no such list
     */
    Property(String defaultValue, String choices, String description) {
        this.defaultValue = defaultValue;
        this.choices = choices;
        this.description = description;
    }

    /**
     * Returns the name that users write: camel case as in {@code connectTimeout}, except for SQLite's own settings.
     */
    public String key() {
        if (isPragma()) {
            return name().toLowerCase(Locale.ROOT);
        }
        String[] words = name().toLowerCase(Locale.ROOT).split("_");
        StringBuilder key = new StringBuilder(words[0]);
        for (int i = 1; i < words.length; i++) {
            key.append(Character.toUpperCase(words[i].charAt(0))).append(words[i].substring(1));
        }
        return key.toString();
    }

    boolean isPragma() {
        return this == FOREIGN_KEYS || this == CASE_SENSITIVE_LIKE || this == RECURSIVE_TRIGGERS;
    }

    boolean isSecret() {
        return this == PASSWORD || this == TOKEN;
    }

    /** Returns the exception for a name that is not a property. */
    public static SQLException unknown(String name) {
        return ConnectionUrl.invalid("Unknown connection property '" + name + "'. Valid properties: "
                + Arrays.stream(values()).map(Property::key).collect(Collectors.joining(", ")));
    }

    static @Nullable Property of(String name) {
        return Arrays.stream(values())
                .filter(property -> property.key().equalsIgnoreCase(name))
                .findFirst()
                .orElse(null);
    }

    public String defaultValue() {
        return defaultValue;
    }

    /** Checks a value, and returns it in one spelling: a choice in lower case, a timeout in milliseconds. */
    String normalize(String value, CompatibilityMode mode) throws SQLException {
        if (this == CONNECT_TIMEOUT || this == SOCKET_TIMEOUT) {
            return normalizeTimeout(value, mode.isPostgresql());
        } else if (choices.isEmpty()) {
            return value;
        }
        String choice = value.toLowerCase(Locale.ROOT);
        if (!choice.matches(choices)) {
            throw invalid(value, choices.replace("|", " or "));
        }
        return choice;
    }

    /** PostgreSQL's driver counts a bare number in seconds, and most others in milliseconds. */
    private String normalizeTimeout(String value, boolean isPostgresql) throws SQLException {
        Integer millis = TimeoutText.millis(value, isPostgresql ? "s" : "ms");
        int least = this == CONNECT_TIMEOUT ? 1 : 0;
        if (millis == null || millis < least) {
            String unit = isPostgresql ? "seconds" : "milliseconds";
            throw invalid(value, "a duration such as 5s, or a number of " + unit + ", from " + least + "ms to 24d");
        }
        return millis.toString();
    }

    SQLException invalid(String value, String expected) {
        return ConnectionUrl.invalid("Invalid value '" + value + "' for property " + key() + ". Expected " + expected);
    }

    public DriverPropertyInfo info(String value) {
        DriverPropertyInfo info = new DriverPropertyInfo(key(), value);
        info.description = description;
        info.choices = choices.isEmpty() ? null : choices.split("\\|");
        return info;
    }
}
