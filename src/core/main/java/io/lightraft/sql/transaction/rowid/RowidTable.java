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
 * @param lastRowidQuery finds the rowid after which SQLite continues
 * @param takesGivenRowid whether an INSERT does the same if it is given the rowid that SQLite would choose
 */
record RowidTable(
        String name, List<String> columns, List<String> rowidNames, String lastRowidQuery, boolean takesGivenRowid) {

    /** Reads a table's definition. Returns null if there is no such table, or it has no rowids. */
    static @Nullable RowidTable read(SchemaReader schema, String name) throws SQLException {
        SchemaObject found = schema.findTable(name);
        if (found == null) {
            return null;
        }
        if (found.isVirtualTable()) {
            return new RowidTable(found.name(), List.of(), TableDefinition.ROWID_ALIASES, "", false);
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
        boolean takesGivenRowid = !rowidNames.isEmpty()
                // REPLACE would delete another transaction's row, and still give the same answer.
                && !found.resolvesConflictsBy("REPLACE")
                && !found.resolvesConflictsBy("IGNORE")
                // The update hook garbles such names, so a lost reservation would go unnoticed.
                && table.name().chars().noneMatch(letter -> Character.isSurrogate((char) letter))
                && schema.triggersOn(name).stream().map(SchemaObject::sql).noneMatch(RowidTable::runsBeforeInsert);
        String query = takesGivenRowid ? lastRowidQuery(table.name(), rowidNames.get(0), table.hasAutoincrement()) : "";
        return new RowidTable(table.name(), columns, rowidNames, query, takesGivenRowid);
    }

    /** Such a trigger sees -1 for a rowid that SQLite has yet to choose. BEFORE is the default. */
    private static boolean runsBeforeInsert(String trigger) {
        List<Token> tokens = SqlLexer.tokens(trigger);
        for (int i = 2; i < tokens.size(); i++) {
            if (tokens.get(i).isWord("ON")) {
                boolean after = tokens.get(i - 2).isWord("AFTER")
                        && !tokens.get(i - 3).isWord("TRIGGER"); // otherwise that is its name
                return tokens.get(i - 1).isWord("INSERT") && !after;
            }
        }
        return false;
    }

    private static String lastRowidQuery(String name, String rowid, boolean autoincrement) {
        String highest = "(SELECT coalesce(max(" + Token.quoted(rowid) + "), 0) FROM main." + Token.quoted(name) + ")";
        return autoincrement
                ? "SELECT max(" + highest + ", coalesce((SELECT CAST(seq AS INTEGER) FROM main.sqlite_sequence"
                        + " WHERE name = " + Token.literal(name) + "), 0))"
                : "SELECT " + highest;
    }
}
