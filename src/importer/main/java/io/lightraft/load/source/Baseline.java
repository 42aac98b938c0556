package io.lightraft.load.source;

/**
 * A migration that creates the imported schema in an empty database.
 *
 * @param fileName tells Flyway which of the application's migrations it stands for
 */
public record Baseline(String fileName, String sql) {}
