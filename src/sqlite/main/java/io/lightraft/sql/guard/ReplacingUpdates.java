package io.lightraft.sql.guard;

import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.schema.CurrentSchema;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.Tokens;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Refuses an UPDATE that may replace rows, if deleting those can make a foreign key change the same table. SQLite would
 * then store the updated row without that change, while its indexes keep the change.
 */
public final class ReplacingUpdates {

    private final WriteConnection writer;
    private final CurrentSchema schema;
    private final CurrentSchema.Fact<Map<SchemaObject, Boolean>> changedByOwnDeletes;

    public ReplacingUpdates(WriteConnection writer, CurrentSchema schema) {
        this.writer = writer;
        this.schema = schema;
        changedByOwnDeletes = schema.fact(HashMap::new);
    }

    /** Returns why a statement may not run. */
    public Optional<String> refusal(SqlHead head, String sql) throws SQLException {
        String name = head.table();
        if (name == null || !head.verb().equals("UPDATE") || !writer.settings().enforceForeignKeys()) {
            return Optional.empty();
        }
        SchemaObject table = schema.main().find(name);
        if (table == null || !isChangedByOwnDeletes(table) || !mayReplace(sql, table)) {
            return Optional.empty();
        }
        return Optional.of("an UPDATE can't REPLACE rows of " + table.name()
                + ", because deleting them may change that table through a foreign key, and SQLite would damage it."
                + " Delete the conflicting rows first, and write UPDATE OR ABORT");
    }

    private static boolean mayReplace(String sql, SchemaObject table) {
        Tokens tokens = new Tokens(sql);
        int afterVerb = tokens.verb() + 1;
        return tokens.areAt(afterVerb, "OR")
                ? tokens.areAt(afterVerb, "OR", "REPLACE")
                : table.resolvesConflictsBy("REPLACE");
    }

    private boolean isChangedByOwnDeletes(SchemaObject table) throws SQLException {
        Map<SchemaObject, Boolean> known = changedByOwnDeletes.get();
        Boolean isChanged = known.get(table);
        if (isChanged == null) {
            isChanged = !table.parents().isEmpty() && findsKeyThatSets(table);
            known.put(table, isChanged);
        }
        return isChanged;
    }

    /** Follows the cascades of a deletion from a table, in search of a SET NULL or SET DEFAULT on that table. */
    private boolean findsKeyThatSets(SchemaObject table) throws SQLException {
        SchemaCatalog catalog = schema.main();
        SchemaReader reader = SchemaReader.of(writer.connection());
        Set<SchemaObject> reached = new HashSet<>(List.of(table));
        Deque<SchemaObject> pending = new ArrayDeque<>(reached);
        while (!pending.isEmpty()) {
            String parent = pending.remove().name();
            for (SchemaObject child : catalog.childrenOf(parent)) {
                for (String action : reader.actionsOnDelete(child.name(), parent)) {
                    if (action.startsWith("SET ") && child.equals(table)) {
                        return true;
                    } else if (action.equals("CASCADE") && reached.add(child)) {
                        pending.add(child);
                    }
                }
            }
        }
        return false;
    }
}
