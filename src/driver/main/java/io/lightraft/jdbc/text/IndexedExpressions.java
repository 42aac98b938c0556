package io.lightraft.jdbc.text;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

/**
 * Tells whether an expression is part of an index. SQLite uses a partial index, or one on an expression, only for a
 * statement that repeats it, so such an expression must not be rewritten.
 */
final class IndexedExpressions {

    private final TableColumn.Catalog catalog;

    /** The words of all indexes, by table. */
    private final Map<String, String> indexes = new HashMap<>();

    IndexedExpressions(TableColumn.Catalog catalog) {
        this.catalog = catalog;
    }

    /** Whether an index of the column's table has the expression. */
    boolean contains(TableColumn column, String expression) throws SQLException {
        if (column.table().isEmpty()) {
            return false;
        }
        String known = indexes.get(column.table());
        if (known == null) {
            StringBuilder all = new StringBuilder();
            for (String definition : catalog.definitions(column.table())) {
                if (isIndex(definition)) {
                    all.append(words(definition));
                }
            }
            known = all.toString();
            indexes.put(column.table(), known);
        }
        return !known.isEmpty() && known.contains(words(expression));
    }

    static boolean isIndex(String definition) {
        return definition.startsWith("CREATE INDEX") || definition.startsWith("CREATE UNIQUE INDEX");
    }

    /** Leaves out what doesn't matter to SQLite: spaces, parentheses, qualifiers, and the quotes and case of names. */
    private static String words(String sql) {
        Tokens tokens = new Tokens(sql);
        Operands operands = new Operands(tokens);
        StringBuilder words = new StringBuilder(" ");
        for (int at = 0; at < tokens.size(); at++) {
            if (operands.isName(at)) {
                at = operands.lastName(at);
                words.append(SqlNames.upper(tokens.name(at))).append(' ');
            } else if (!tokens.is(at, "(", ")")) {
                words.append(tokens.word(at)).append(' ');
            }
        }
        return words.toString();
    }
}
