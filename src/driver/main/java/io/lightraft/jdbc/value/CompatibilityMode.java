package io.lightraft.jdbc.value;

import java.util.stream.Stream;

/** The values of the property {@code compatibility}. */
public enum CompatibilityMode {
    SQLITE,
    /** PostgreSQL 15's behaviour is the contract, so any difference may be corrected. */
    POSTGRESQL_15;

    /** The release of PostgreSQL that the driver is compared with. */
    public static final String POSTGRESQL_VERSION = "15.0";

    public boolean isPostgresql() {
        return this == POSTGRESQL_15;
    }

    /** Returns {@link #SQLITE} also for an invalid value, which the driver refuses when it connects. */
    public static CompatibilityMode of(String value) {
        return Stream.of(values())
                .filter(mode -> mode.name().replace('_', '-').equalsIgnoreCase(value.strip()))
                .findFirst()
                .orElse(SQLITE);
    }
}
