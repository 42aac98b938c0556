package io.lightraft.jdbc.value;

import java.util.stream.Stream;

/** The values of the property {@code compatibility}. */
public enum CompatibilityMode {
    SQLITE,
    POSTGRESQL;

    public boolean isPostgresql() {
        return this != SQLITE;
    }

    /** Returns {@link #SQLITE} also for an invalid value, which the driver refuses when it connects. */
    public static CompatibilityMode of(String value) {
        return Stream.of(values())
                .filter(mode -> mode.name().replace('_', '-').equalsIgnoreCase(value.strip()))
                .findFirst()
                .orElse(SQLITE);
    }
}
