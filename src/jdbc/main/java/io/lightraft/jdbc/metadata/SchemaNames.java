package io.lightraft.jdbc.metadata;

import io.lightraft.jdbc.text.SqlNames;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The schema names that this JVM uses for one cluster. A cluster has no schemas, so every name means the same tables. That
 * is harmless until two names are meant to keep data apart. Thread-safe.
 */
public final class SchemaNames {

    private static final String REASON = "Lightraft has no schemas";

    /** The one name that connections may select, by "schema" or "catalog". */
    private final Map<String, String> selected = new HashMap<>();

    /** For each user, the schema of each of its tables. */
    private final Map<Object, Map<String, String>> claims = new HashMap<>();

    /**
     * Accepts the name that a connection selects, unless one has selected another.
     *
     * @param kind "schema" or "catalog"
     */
    public synchronized void select(String kind, @Nullable String name) throws SQLException {
        if (name == null || name.isBlank()) {
            return;
        }
        String first = selected.putIfAbsent(kind, name);
        if (first != null && !first.equalsIgnoreCase(name)) {
            throw new SQLException(
                    "Cannot use the " + kind + " " + name + " as well as " + first + ": " + REASON
                            + ", so both would have the same tables. Keep tenants apart with a column, or give each a"
                            + " cluster.",
                    "3F000");
        }
        if (first == null && !isDefault(name)) {
            System.getLogger("io.lightraft.jdbc")
                    .log(
                            Level.WARNING,
                            "The " + kind + " " + name + " is ignored: " + REASON
                                    + ". All applications that use this cluster share its tables.");
        }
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
