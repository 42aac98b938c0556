package io.lightraft.jdbc.metadata;

import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The schema names that this JVM uses for one cluster. A cluster has no schemas, so every name means the same tables. That
 * is harmless until two names are meant to keep data apart. Thread-safe.
 */
public final class SchemaNames {

    private static final String REASON = "Lightraft has no schemas";

    /** What a connection can select. */
    public enum Level {
        CATALOG,
        SCHEMA
    }

    /** @param name in upper case */
    private record Key(Level level, String name) {}

    private final Map<Key, Selection> selections = new ConcurrentHashMap<>();

    /** For each table, the selection under which a statement has first used it. */
    private final Map<Key, Selection> owners = new ConcurrentHashMap<>();

    /** For each user, the schema of each of its tables. */
    private final Map<Object, Map<String, String>> claims = new HashMap<>();

    /** A name that connections have selected. */
    public final class Selection {
        private final Level level;
        private final String name;

        private Selection(Level level, String name) {
            this.level = level;
            this.name = name;
        }

        /** Accepts the tables of a statement, unless one has been used under another name. SQLite's own are everybody's. */
        public void claim(Set<String> tables) throws SQLException {
            for (String table : tables) {
                Key key = new Key(level, SqlNames.upper(table));
                boolean isSqlites = key.name.startsWith("SQLITE_") || key.name.startsWith("PRAGMA_");
                Selection owner = isSqlites ? this : owners.computeIfAbsent(key, first -> this);
                if (!owner.equals(this)) {
                    throw new SQLException(
                            owner.name + "." + table + " and " + name + "." + table + " would be the same table: "
                                    + REASON
                                    + ". Keep tenants apart with a column, or give the tables different names.",
                            "3F000");
                }
            }
        }
    }

    public Selection select(Level level, String name) {
        return selections.computeIfAbsent(new Key(level, SqlNames.upper(name)), first -> {
            if (!isDefault(name)) {
                System.getLogger("io.lightraft.jdbc")
                        .log(
                                System.Logger.Level.WARNING,
                                "The " + level.name().toLowerCase(Locale.ROOT) + " " + name + " is ignored: " + REASON
                                        + ". All applications that use this cluster share its tables.");
            }
            return new Selection(level, name);
        });
    }

    /** Whether this is what PostgreSQL, H2 or SQLite calls the schema of tables that name none. */
    public static boolean isDefault(String name) {
        return name.equalsIgnoreCase("public") || name.equalsIgnoreCase("main");
    }

    /**
     * Records that a user, such as a persistence unit, expects a table in a schema.
     *
     * @throws SQLException if it or another user expects a table of that name in another schema
     */
    public synchronized void claim(Object user, String schema, String table) throws SQLException {
        String key = SqlNames.upper(table);
        for (Map<String, String> tables : claims.values()) {
            String other = tables.get(key);
            if (other != null && !other.equalsIgnoreCase(schema)) {
                throw new SQLException(
                        other + "." + table + " and " + schema + "." + table + " would be the same table: " + REASON
                                + ". Give them different names.",
                        "3F000");
            }
        }
        claims.computeIfAbsent(user, first -> new HashMap<>()).put(key, schema);
    }

    public synchronized void release(Object user) {
        claims.remove(user);
    }
}
