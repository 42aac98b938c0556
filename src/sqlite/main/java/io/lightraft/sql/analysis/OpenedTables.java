package io.lightraft.sql.analysis;

import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.AsciiCase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The user's tables that SQLite opens for a statement, sorted and in lower case. A program doesn't say which virtual
 * tables it uses, so those count that the statement, its views or its triggers name.
 */
public record OpenedTables(SortedSet<String> all, Set<String> written) {

    /**
     * Asks a connection, which may have changed its own schema. A statement that SQLite rejects opens nothing.
     *
     * @param catalog the schema that the connection has loaded
     */
    public static OpenedTables of(Connection connection, SchemaCatalog catalog, String sql) throws SQLException {
        ProgramTables program = ProgramTables.of(connection, catalog, Set.of(), sql);
        SortedSet<String> all = new TreeSet<>(program.knownReads());
        Set<String> written = new TreeSet<>(program.knownWrites());
        if (program.usesVirtualTables()) {
            Set<SchemaObject> named = new HashSet<>(catalog.objectsNamedIn(sql));
            addNamedByTriggers(named, written, catalog);
            for (SchemaObject table : named) {
                if (table.isVirtualTable()) {
                    (program.writesVirtualTables() ? written : all).add(AsciiCase.lower(table.name()));
                }
            }
        }
        written.remove(WriteAccess.SEQUENCES);
        all.remove(WriteAccess.SEQUENCES);
        all.addAll(written);
        return new OpenedTables(all, written);
    }

    private static void addNamedByTriggers(Set<SchemaObject> named, Set<String> written, SchemaCatalog catalog) {
        int before;
        do {
            before = named.size();
            for (SchemaObject trigger : catalog.objects(SchemaObject.Type.TRIGGER)) {
                SchemaObject owner = catalog.find(trigger.table());
                boolean isOnNamedView =
                        owner != null && owner.type() == SchemaObject.Type.VIEW && named.contains(owner);
                if (isOnNamedView || written.contains(AsciiCase.lower(trigger.table()))) {
                    named.addAll(catalog.objectsNamedIn(trigger.sql()));
                }
            }
        } while (named.size() > before);
    }
}
