package io.lightraft.backup.undo;

import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.guard.ShadowTables;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlText;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The schema of a database, without the tables of SQLite, of Lightraft and of virtual tables.
 *
 * @param definitions by {@link #id}, in the order of their creation
 * @param tables by their names in lower case
 * @param sequences the counters of AUTOINCREMENT keys, by the names of their tables in lower case
 */
record Schema(Map<String, SchemaObject> definitions, Map<String, Table> tables, Map<String, Long> sequences) {

    private static final String OWN_PREFIX = SqlText.RESERVED_PREFIX + "_";

    static Schema read(Path file) throws SQLException {
        try (Connection connection = SqliteConnections.openCopy(file)) {
            SchemaReader reader = SchemaReader.of(connection);
            Set<String> shadows = ShadowTables.names(connection);
            Schema schema = new Schema(new LinkedHashMap<>(), new LinkedHashMap<>(), new HashMap<>());
            for (SchemaObject object : reader.objects()) {
                if (!isOfUser(object) || shadows.contains(object.table())) {
                    continue;
                }
                schema.definitions.put(id(object), object);
                if (object.isVirtualTable()) {
                    schema.tables.put(tableOf(object), Table.virtual(reader, object, shadows));
                } else if (object.isStoredTable()) {
                    schema.tables.put(tableOf(object), Table.ordinary(reader, object));
                }
            }
            if (reader.find("sqlite_sequence") != null) {
                Queries.forEach(
                        connection,
                        "SELECT lower(name), seq FROM sqlite_sequence",
                        row -> schema.sequences.put(row.getString(1), row.getLong(2)));
            }
            return schema;
        }
    }

    /** Triggers have names of their own; tables, views and indexes share theirs. */
    static String id(SchemaObject object) {
        return object.type() == SchemaObject.Type.TRIGGER
                ? "trigger " + AsciiCase.lower(object.name())
                : idOfTable(object.name());
    }

    static String idOfTable(String name) {
        return "object " + AsciiCase.lower(name);
    }

    /** Returns the table or view that an object is, or belongs to, in lower case. */
    static String tableOf(SchemaObject object) {
        return AsciiCase.lower(object.table());
    }

    /** Whether two states define an object alike. Its root page may differ. */
    static boolean isSame(SchemaObject object, @Nullable SchemaObject other) {
        return other != null && object.sql().equals(other.sql());
    }

    List<TriggerText> triggers() {
        return definitions.values().stream()
                .filter(object -> object.type() == SchemaObject.Type.TRIGGER)
                .map(TriggerText::of)
                .toList();
    }

    private static boolean isOfUser(SchemaObject object) {
        return !object.isInternal() && !AsciiCase.lower(object.name()).startsWith(OWN_PREFIX);
    }
}
