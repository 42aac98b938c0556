package io.lightraft.sql.feed;

import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.guard.ShadowTables;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SchemaText;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;

/**
 * What SQLite reports about an ordinary table.
 *
 * @param generatedFrom the names in the expressions of all generated columns, in lower case
 */
record TableDefinition(List<Column> columns, List<UniqueIndex> indexes, boolean hasRowid, Set<String> generatedFrom) {

    /**
     * @param nullReplacement the default of a NOT NULL column, which REPLACE stores instead of NULL
     * @param keyPosition its place in the primary key, from 1; 0 if it is not in it
     */
    record Column(String name, @Nullable String nullReplacement, int keyPosition, boolean generated, boolean virtual) {}

    /** @param where the condition of a partial index */
    record UniqueIndex(
            boolean primary, List<Term> terms, @Nullable String where) {}

    /** @param column null if the term is an expression */
    record Term(@Nullable Column column, String sql, String collation) {}

    private static final int VIRTUAL = 2;

    /** Returns null unless the main schema has a table of that name that can have triggers. */
    static @Nullable TableDefinition read(SQLiteConnection connection, String table) throws SQLException {
        String quoted = Token.quoted(table);
        String write = "DELETE FROM main." + quoted;
        List<String> sql = definitions(connection, "type = 'table' AND rootpage > 0", table);
        if (sql.isEmpty()
                || AsciiCase.lower(table).startsWith("sqlite_")
                || ShadowTables.complaint(connection, write, SqlHead.of(write), new HashSet<>()) != null) {
            return null;
        }
        List<Column> columns = Queries.list(
                connection,
                "PRAGMA main.table_xinfo(" + quoted + ")",
                row -> new Column(
                        row.getString("name"),
                        row.getBoolean("notnull") ? row.getString("dflt_value") : null,
                        row.getInt("pk"),
                        row.getInt("hidden") >= VIRTUAL,
                        row.getInt("hidden") == VIRTUAL));
        List<UniqueIndex> indexes = new ArrayList<>();
        Queries.forEach(connection, "PRAGMA main.index_list(" + quoted + ")", row -> {
            if (row.getBoolean("unique")) {
                boolean primary = row.getString("origin").equals("pk");
                indexes.add(index(connection, row.getString("name"), primary, columns));
            }
        });
        // SQLite's order depends on whether the connection has created the indexes or read them from the file.
        indexes.sort(Comparator.comparing(UniqueIndex::toString));
        boolean hasRowid = Queries.list(connection, "PRAGMA main.index_info(" + quoted + ")", row -> 1)
                .isEmpty();
        return new TableDefinition(columns, indexes, hasRowid, generatedFrom(sql.get(0)));
    }

    private static Set<String> generatedFrom(String createTable) {
        Set<String> names = new HashSet<>();
        List<Token> tokens = SqlLexer.tokens(createTable);
        int depth = 0; // of the parentheses after AS
        for (int i = 1; i < tokens.size(); i++) {
            Token token = tokens.get(i);
            if (token.isOther('(') && (depth > 0 || tokens.get(i - 1).isWord("AS"))) {
                depth++;
            } else if (depth > 0 && token.isOther(')')) {
                depth--;
            } else if (depth > 0) {
                names.add(AsciiCase.lower(token.text()));
            }
        }
        return names;
    }

    private static List<String> definitions(SQLiteConnection connection, String condition, String name)
            throws SQLException {
        return Queries.list(
                connection,
                "SELECT sql FROM main.sqlite_schema WHERE " + condition + " AND name = ? COLLATE NOCASE",
                row -> row.getString(1),
                name);
    }

    private static UniqueIndex index(SQLiteConnection connection, String name, boolean primary, List<Column> columns)
            throws SQLException {
        List<String> sql = definitions(connection, "type = 'index' AND sql NOT NULL", name);
        SchemaText.Index written = sql.isEmpty() ? SchemaText.Index.NONE : SchemaText.index(sql.get(0));
        List<Term> terms = new ArrayList<>();
        Queries.forEach(connection, "PRAGMA main.index_xinfo(" + Token.quoted(name) + ")", row -> {
            if (row.getBoolean("key")) {
                Column column = row.getInt("cid") < 0 ? null : columns.get(row.getInt("cid"));
                String term = column == null ? written.terms().get(terms.size()) : Token.quoted(column.name);
                terms.add(new Term(column, term, row.getString("coll")));
            }
        });
        return new UniqueIndex(primary, terms, written.condition());
    }
}
