package io.lightraft.sql.rowid;

import io.lightraft.sql.guard.Rowids;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;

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

    private static final String TABLE =
            "SELECT name, sql, rootpage FROM main.sqlite_schema" + " WHERE type = 'table' AND name = ? COLLATE NOCASE";
    /** The rowid's alias is the only primary key without an index. */
    private static final String COLUMNS = "SELECT name, hidden, pk AND NOT EXISTS(SELECT 1 FROM"
            + " pragma_index_list(?1, 'main') WHERE origin = 'pk') FROM pragma_table_xinfo(?1, 'main') ORDER BY cid";

    private static final String TRIGGERS =
            "SELECT sql FROM main.sqlite_schema WHERE type = 'trigger' AND tbl_name = ? COLLATE NOCASE";

    private record Definition(String name, List<Token> tokens, boolean isVirtual) {}

    /** Reads a table's definition. Returns null if there is no such table, or it has no rowids. */
    static @Nullable RowidTable read(JdbcTemplate jdbc, String table) {
        List<Definition> found = jdbc.query(
                TABLE,
                (row, number) ->
                        new Definition(row.getString(1), SqlLexer.tokens(row.getString(2)), row.getLong(3) == 0),
                table);
        if (found.isEmpty() || has(found.get(0).tokens, "WITHOUT", "ROWID")) {
            return null;
        }
        Definition definition = found.get(0);
        List<String> columns = new ArrayList<>();
        List<String> rowidNames = new ArrayList<>(Rowids.ALIASES);
        if (!definition.isVirtual) {
            jdbc.query(
                    COLUMNS,
                    row -> {
                        String column = AsciiCase.lower(row.getString(1));
                        rowidNames.remove(column);
                        if (row.getBoolean(3)) {
                            rowidNames.add(0, column);
                        }
                        if (row.getInt(2) == 0) {
                            columns.add(column);
                        }
                    },
                    definition.name);
        }
        boolean takesGivenRowid = !definition.isVirtual
                && !rowidNames.isEmpty()
                // REPLACE would delete another transaction's row, and still give the same answer.
                && !has(definition.tokens, "CONFLICT", "REPLACE")
                && !has(definition.tokens, "CONFLICT", "IGNORE")
                // The update hook garbles such names, so a lost reservation would go unnoticed.
                && definition.name.chars().noneMatch(letter -> Character.isSurrogate((char) letter))
                && jdbc.query(TRIGGERS, (row, number) -> row.getString(1), table).stream()
                        .noneMatch(RowidTable::runsBeforeInsert);
        boolean autoincrement = definition.tokens.stream().anyMatch(token -> token.isWord("AUTOINCREMENT"));
        String query = takesGivenRowid ? lastRowidQuery(definition.name, rowidNames.get(0), autoincrement) : "";
        return new RowidTable(definition.name, columns, rowidNames, query, takesGivenRowid);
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

    private static boolean has(List<Token> tokens, String first, String second) {
        return IntStream.range(1, tokens.size())
                .anyMatch(i -> tokens.get(i - 1).isWord(first) && tokens.get(i).isWord(second));
    }

    private static String lastRowidQuery(String name, String rowid, boolean autoincrement) {
        String highest = "(SELECT coalesce(max(" + Token.quoted(rowid) + "), 0) FROM main." + Token.quoted(name) + ")";
        return autoincrement
                ? "SELECT max(" + highest + ", coalesce((SELECT CAST(seq AS INTEGER) FROM main.sqlite_sequence"
                        + " WHERE name = " + Token.literal(name) + "), 0))"
                : "SELECT " + highest;
    }
}
