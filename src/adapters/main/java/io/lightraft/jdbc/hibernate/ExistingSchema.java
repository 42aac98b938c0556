package io.lightraft.jdbc.hibernate;

import io.lightraft.jdbc.text.CreateTable;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import org.hibernate.JDBCException;
import org.hibernate.engine.jdbc.env.spi.IdentifierHelper;
import org.jspecify.annotations.Nullable;

/** What the dialect must know about tables that were imported from another database. */
final class ExistingSchema {

    /** The type that the command {@code import} gives to array columns. */
    private static final String JSON_ARRAY_TYPE = "JSON ARRAY TEXT";

    private static final String REVISIONS = "revinfo";

    /** The names of the tables as they are stored, by their names in lower case. */
    private final Map<String, String> tableNames = new HashMap<>();

    private final boolean wasRead;
    private boolean hasJsonArrays;
    private boolean hasRevisionsWithoutIdentity;

    /** @param metadata null if Hibernate may not connect while it starts */
    ExistingSchema(@Nullable DatabaseMetaData metadata) {
        wasRead = metadata != null;
        if (metadata == null) {
            return;
        }
        try (Statement query = metadata.getConnection().createStatement();
                ResultSet row = query.executeQuery("select name, sql from sqlite_schema where type = 'table'")) {
            while (row.next()) {
                tableNames.put(lowerAscii(row.getString(1)), row.getString(1));
                hasJsonArrays |= hasJsonArray(row.getString(2));
                hasRevisionsWithoutIdentity |=
                        row.getString(1).equalsIgnoreCase(REVISIONS) && !generatesKeys(row.getString(2));
            }
        } catch (SQLException e) {
            throw new JDBCException("Could not read the tables of the Lightraft database", e);
        }
    }

    private static boolean hasJsonArray(String definition) {
        CreateTable table = definition.contains(JSON_ARRAY_TYPE) ? CreateTable.parse(definition) : null;
        return table != null
                && table.columns().stream().anyMatch(column -> column.type().equals(JSON_ARRAY_TYPE));
    }

    private static boolean generatesKeys(String definition) {
        CreateTable table = CreateTable.parse(definition);
        return table == null || table.primaryKey().stream().anyMatch(table::isRowid);
    }

    /** Whether Envers' table has a key that it must draw from a sequence, as in a migration for PostgreSQL. */
    boolean hasRevisionsWithoutIdentity() {
        return hasRevisionsWithoutIdentity;
    }

    /** Returns this schema, or reads it now if the dialect was created without a connection. */
    ExistingSchema orRead(@Nullable DatabaseMetaData metadata) {
        return wasRead ? this : new ExistingSchema(metadata);
    }

    boolean hasJsonArrays() {
        return hasJsonArrays;
    }

    /**
     * SQLite ignores the case of names, but Hibernate looks a table up by its exact spelling, and so would miss H2's
     * CUSTOMER. The result is a proxy, because the interface differs between Hibernate's releases.
     */
    IdentifierHelper withStoredNames(IdentifierHelper standard) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            try {
                Object result = method.invoke(standard, arguments);
                boolean isLookup = method.getName().equals("toMetaDataObjectName");
                return isLookup && result instanceof String name
                        ? tableNames.getOrDefault(lowerAscii(name), name)
                        : result;
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        };
        return (IdentifierHelper) Proxy.newProxyInstance(
                IdentifierHelper.class.getClassLoader(), new Class<?>[] {IdentifierHelper.class}, handler);
    }

    private static String lowerAscii(String name) {
        StringBuilder lower = new StringBuilder();
        name.chars().forEach(c -> lower.append((char) (c >= 'A' && c <= 'Z' ? Character.toLowerCase(c) : c)));
        return lower.toString();
    }
}
