package io.lightraft.sql.transaction.rowid;

import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the schema says about how a table gets its rowids.
 *
 * @param name as the schema spells it
 * @param columns the columns that an INSERT without a column list fills, in lower case
 * @param rowidNames the names that mean the rowid, in lower case
 * @param lastRowidQuery finds the rowid after which SQLite continues; null unless the table {@link #takesGivenRowid}
 */
record RowidTable(
        String name,
        List<String> columns,
        List<String> rowidNames,
        @Nullable String lastRowidQuery) {

    /** Reads a table's definition. Returns null if there is no such table, or it has no rowids. */
    static @Nullable RowidTable read(SchemaReader schema, String name) throws SQLException {
        SchemaObject found = schema.findTable(name);
        if (found == null) {
            return null;
        }
        if (found.isVirtualTable()) {
            return new RowidTable(found.name(), List.of(), TableDefinition.ROWID_ALIASES, null);
        }
        TableDefinition table = schema.table(found);
        if (!table.hasRowid()) {
            return null;
        }
        List<String> columns = table.columns().stream()
                .filter(column -> !column.generated())
                .map(column -> AsciiCase.lower(column.name()))
                .toList();
        List<String> rowidNames =
                table.rowidNames().stream().map(AsciiCase::lower).toList();
        // REPLACE would delete another transaction's row, and still give the same answer.
        boolean hidesConflicts = found.resolvesConflictsBy("REPLACE") || found.resolvesConflictsBy("IGNORE");
        if (rowidNames.isEmpty() || hidesConflicts || isGarbledByHook(table.name()) || hasBeforeTrigger(schema, name)) {
            return new RowidTable(table.name(), columns, rowidNames, null);
        }
        String query = lastRowidQuery(table.name(), rowidNames.get(0), table.hasAutoincrement());
        return new RowidTable(table.name(), columns, rowidNames, query);
    }

    /** Whether an INSERT does the same if it is given the rowid that SQLite would choose. */
    boolean takesGivenRowid() {
        return lastRowidQuery != null;
    }

    /** The update hook garbles names with surrogate pairs, so a lost reservation would go unnoticed. */
    private static boolean isGarbledByHook(String table) {
        return table.chars().anyMatch(letter -> Character.isSurrogate((char) letter));
    }

    /** A BEFORE INSERT trigger sees -1 for a rowid that SQLite has yet to choose. */
    private static boolean hasBeforeTrigger(SchemaReader schema, String table) throws SQLException {
        return schema.triggersOn(table).stream().map(SchemaObject::sql).anyMatch(RowidTable::runsBeforeInsert);
    }

    /** Reads {@code CREATE TRIGGER name [timing] event ON} backwards from ON. The default timing is BEFORE. */
    private static boolean runsBeforeInsert(String trigger) {
        List<Token> tokens = SqlLexer.tokens(trigger);
        for (int on = 2; on < tokens.size(); on++) {
            if (tokens.get(on).isWord("ON")) {
                int event = on - 1;
                int timing = event - 1;
                boolean after = tokens.get(timing).isWord("AFTER")
                        && !tokens.get(timing - 1).isWord("TRIGGER"); // otherwise AFTER is the trigger's name
                return tokens.get(event).isWord("INSERT") && !after;
            }
        }
        return false;
    }

    static String lastRowidQuery(String name, String rowid, boolean autoincrement) {
        String highest = "(SELECT coalesce(max(" + Token.quoted(rowid) + "), 0) FROM main." + Token.quoted(name) + ")";
        return autoincrement
                ? "SELECT max(" + highest + ", coalesce((SELECT CAST(seq AS INTEGER) FROM main.sqlite_sequence"
                        + " WHERE name = " + Token.literal(name) + "), 0))"
                : "SELECT " + highest;
    }
}
