package io.lightraft.sql.connection;

import java.util.Map;

/**
 * The record of the releases of SQLite that the members run. The leader writes it through the log, so each entry finds
 * the same on every node.
 *
 * @param description such as "rules 9, SQLite 3.53.4.0 amd64 and 3.55.0.0 amd64"; empty if nothing is recorded
 */
public record Engines(String description) {

    public static final String REGISTRY_NAME = "engines";

    public static Engines in(Map<String, String> registry) {
        return new Engines(registry.getOrDefault(REGISTRY_NAME, ""));
    }

    /** Returns the record for the rules and engines of a {@code RaiseRules} command. */
    public static Engines of(int rules, String engines) {
        return new Engines("rules " + rules + ", SQLite " + engines);
    }
}
