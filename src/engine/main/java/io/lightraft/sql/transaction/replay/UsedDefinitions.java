package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.command.Settings;
import io.lightraft.sql.transaction.rewrite.StatementPlanner;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * What the meaning of a transaction's writes with row locks depends on. Indexes and statistics are not part of it: they
 * only change how a write finds its rows, and a replay notices a new duplicate. Immutable.
 *
 * @param byTable see {@link StatementPlanner#definitionsOf}
 * @param settings those that the writes ran with
 */
record UsedDefinitions(Map<String, Set<String>> byTable, Settings settings) {

    static final UsedDefinitions NONE = new UsedDefinitions(Map.of(), Settings.NONE);

    /** Adds the tables and views of another write. */
    UsedDefinitions with(Set<String> tables, StatementPlanner schema, Settings current) {
        if (byTable.keySet().containsAll(tables)) {
            return this;
        }
        Map<String, Set<String>> more = new HashMap<>(byTable);
        tables.forEach(table -> more.computeIfAbsent(table, schema::definitionsOf));
        return new UsedDefinitions(more, isEmpty() ? current : settings);
    }

    boolean isEmpty() {
        return byTable.isEmpty();
    }

    boolean areUnchangedIn(StatementPlanner schema, Settings current) {
        for (Map.Entry<String, Set<String>> table : byTable.entrySet()) {
            if (!table.getValue().equals(schema.definitionsOf(table.getKey()))) {
                return false;
            }
        }
        return settings.equals(current);
    }
}
