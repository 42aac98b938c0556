package io.lightraft.jdbc;

import io.lightraft.jdbc.value.TimeoutText;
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
    TLS("false", "true|false", "encrypted connections, if Java trusts the issuer of the nodes' certificates"),
    CA("", "", "a PEM file with the certificates to trust; means TLS"),
    CONNECT_TIMEOUT("5000", "", "how long to wait for a node's first sign of life: 5s, or milliseconds"),
    SOCKET_TIMEOUT("0", "", "how long to wait for the answer to a statement: 5s, or milliseconds; 0 for no limit"),
    BEGIN(
            "auto",
            "auto|concurrent|immediate|deferred",
            "when transactions take the write lock: concurrent ones run side by side without it; auto learns which write"),
    DATES("text", "text|millis", "how dates and times are written; millis for data that xerial's driver has written"),
    ZONE("UTC", "", "the time zone of instants that are written as text"),
    LEVEL(
            "linearizable",
            "none|weak|auto|linearizable|strong",
            "how fresh reads outside of transactions are; none is quick, and may be old"),
    ONCE("false", "true|false", "gives each single write a key, so that it can be sent again when an answer is lost"),
    FOREIGN_KEYS("on", "on|off|true|false", "whether foreign keys are enforced");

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

    /** Checks a value, and returns it in one spelling: a choice in lower case, a timeout in milliseconds. */
    String normalize(String value) throws SQLException {
        if (this == CONNECT_TIMEOUT || this == SOCKET_TIMEOUT) {
            Integer millis = TimeoutText.millis(value);
            int least = this == CONNECT_TIMEOUT ? 1 : 0;
            if (millis == null || millis < least) {
                throw invalid(value, "a duration such as 5s, or a number of milliseconds, from " + least + "ms to 24d");
            }
            return millis.toString();
        } else if (choices.isEmpty()) {
            return value;
        }
        String choice = value.toLowerCase(Locale.ROOT);
        if (!choice.matches(choices)) {
            throw invalid(value, choices.replace("|", " or "));
        }
        return choice;
    }

    private SQLException invalid(String value, String expected) {
        return ConnectionUrl.invalid("The property " + key() + " is '" + value + "'. It has to be " + expected);
    }

    DriverPropertyInfo info(String value) {
        DriverPropertyInfo info = new DriverPropertyInfo(key(), value);
        info.description = description;
        info.choices = choices.isEmpty() ? null : choices.split("\\|");
        return info;
    }
}
