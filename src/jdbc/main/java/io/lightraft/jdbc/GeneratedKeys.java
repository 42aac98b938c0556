package io.lightraft.jdbc;

import io.lightraft.jdbc.text.SqlScanner;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The generated keys that a program asked for. Without column names it gets the last rowid, which costs nothing. With
 * column names, or if an INSERT has several rows, a RETURNING clause is added, which gives the keys of all rows.
 *
 * @param columns the names of the key columns, or empty for the rowid
 * @param wanted whether the program asked for keys at all. It gets the last rowid in any case.
 */
record GeneratedKeys(List<String> columns, boolean wanted) {

    static final GeneratedKeys NONE = new GeneratedKeys(List.of(), false);
    private static final GeneratedKeys ROWIDS = new GeneratedKeys(List.of(), true);

    static GeneratedKeys of(int generatedKeys) throws SQLException {
        if (generatedKeys != Statement.RETURN_GENERATED_KEYS && generatedKeys != Statement.NO_GENERATED_KEYS) {
            throw new SQLException(generatedKeys + " says nothing about generated keys.", "22023");
        }
        return generatedKeys == Statement.RETURN_GENERATED_KEYS ? ROWIDS : NONE;
    }

    /** Returns the keys for columns given by index. The indexes are ignored: only the rowid can be generated. */
    static GeneratedKeys of(int[] columns) {
        return ROWIDS;
    }

    static GeneratedKeys of(String[] columns) {
        return new GeneratedKeys(Arrays.asList(columns), true);
    }

    boolean areColumns() {
        return !columns.isEmpty();
    }

    /** Whether an INSERT has more than one row in its VALUES. */
    private static boolean hasSeveralRows(String insert) {
        SqlScanner scanner = new SqlScanner(insert);
        int depth = 0;
        boolean values = false;
        while (scanner.next()) {
            depth += scanner.first() == '(' ? 1 : scanner.first() == ')' ? -1 : 0;
            if (depth == 0 && values) {
                if (scanner.first() != ')') {
                    return scanner.first() == ',';
                }
            } else if (depth == 0) {
                values = scanner.word().equals("VALUES");
            }
        }
        return false;
    }

    /**
     * Returns the position after the last token of an INSERT, or 0 if the SQL is no INSERT or already has a RETURNING.
     */
    private static int endOfInsert(String sql) {
        SqlScanner scanner = new SqlScanner(sql);
        int end = 0;
        boolean inserts = false;
        while (scanner.next()) {
            String word = scanner.word();
            if (end == 0) {
                inserts = word.equals("INSERT") || word.equals("REPLACE");
            }
            if (!inserts || word.equals("RETURNING")) {
                return 0;
            }
            end = scanner.first() == ';' ? end : scanner.end();
        }
        return end;
    }

    /**
     * Returns a copy of the statement with a RETURNING clause for the keys, or the statement itself if it needs none.
     */
    BoundStatement addTo(BoundStatement statement) {
        int end = wanted && (areColumns() || hasSeveralRows(statement.sql())) ? endOfInsert(statement.sql()) : 0;
        if (end == 0) {
            return statement;
        }
        String names = !areColumns()
                ? "rowid AS \"last_insert_rowid()\""
                : columns.stream()
                        .map(name -> '"' + name.replace("\"", "\"\"") + '"')
                        .collect(Collectors.joining(", "));
        return new BoundStatement(statement.sql().substring(0, end) + " RETURNING " + names, statement.values());
    }
}
