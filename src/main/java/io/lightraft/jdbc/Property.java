package io.lightraft.jdbc;

import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A property of the driver, set in the URL or in a connection's {@code Properties}. */
enum Property {
    USER("", "", "name to log in with"),
    PASSWORD("", "", "password to log in with"),
    TOKEN("", "", "token to log in with, instead of a name"),
    TLS("false", "true|false", "encrypted connections, where Java trusts who signed the nodes' certificates"),
    CA("", "", "a PEM file with the certificates to trust; means TLS"),
    CONNECT_TIMEOUT("5000", "[1-9][0-9]{0,8}", "milliseconds to wait for a node's first sign of life"),
    SOCKET_TIMEOUT("0", "[0-9]{1,9}", "milliseconds to wait for the answer to a statement; 0 for as long as it takes"),
    BEGIN(
            "auto",
            "auto|immediate|deferred",
            "whether transactions wait for their turn to write at once, or with their first write; auto learns which"),
    DATES("text", "text|millis", "how dates and times are written; millis for data that xerial's driver has written"),
    ZONE("UTC", "", "the zone of moments that are written as text"),
    LEVEL(
            "linearizable",
            "none|weak|auto|linearizable|strong",
            "how fresh reads outside of transactions are; none is quick, and may be old"),
    ONCE("false", "true|false", "gives each single write a key, so that it can be sent again when an answer is lost"),
    FOREIGN_KEYS("on", "on|off|true|false", "whether foreign keys are enforced");

    private final String defaultValue;
    private final String pattern;
    private final String description;

    /**
     * Defines a property.
     *
     * @param pattern a regular expression for the valid values, or empty to allow any
     */
    Property(String defaultValue, String pattern, String description) {
        this.defaultValue = defaultValue;
        this.pattern = pattern;
        this.description = description;
    }

    /**
     * Returns the name that users write: camel case as in {@code connectTimeout}, except for SQLite's {@code
     * foreign_keys}.
     */
    String key() {
        if (this == FOREIGN_KEYS) {
            return "foreign_keys";
        }
        String[] words = name().toLowerCase(Locale.ROOT).split("_");
        return words.length == 1
                ? words[0]
                : words[0] + Character.toUpperCase(words[1].charAt(0)) + words[1].substring(1);
    }

    static @Nullable Property of(String name) {
        return Arrays.stream(values())
                .filter(property -> property.key().equalsIgnoreCase(name))
                .findFirst()
                .orElse(null);
    }

    String defaultValue() {
        return defaultValue;
    }

    /** Checks a value, and returns it in the one spelling that the driver compares with. */
    String normalize(String value) throws SQLException {
        if (pattern.isEmpty()) {
            return value;
        }
        String lowerCase = value.toLowerCase(Locale.ROOT);
        if (!lowerCase.matches(pattern)) {
            throw ConnectionUrl.invalid("The property " + key() + " is '" + value + "'. "
                    + (choices().length == 0
                            ? "It has to be a number of milliseconds"
                            : "It has to be " + pattern.replace("|", " or ")));
        }
        return lowerCase;
    }

    private String[] choices() {
        return pattern.indexOf('|') < 0 ? new String[0] : pattern.split("\\|");
    }

    DriverPropertyInfo info(String value) {
        DriverPropertyInfo info = new DriverPropertyInfo(key(), value);
        info.description = description;
        info.choices = choices().length == 0 ? null : choices();
        return info;
    }
}
