package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Column;
import io.lightraft.jdbc.keys.TableKey;
import io.lightraft.jdbc.text.Insert;
import io.lightraft.jdbc.text.SqlScanner;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The generated keys that a program asked for. Each answer has the last rowid, which costs nothing, and is the key if
 * a plain INSERT went into a table that is keyed by its rowid. In other cases a RETURNING clause is added.
 *
 * @param names the key columns, if the program named them
 * @param indexes the key columns, if the program gave their positions in the table
 * @param wanted whether the program asked for keys at all. If not, it gets the last rowid where that is the key.
 */
record GeneratedKeys(List<String> names, List<Integer> indexes, boolean wanted) {

    static final GeneratedKeys NONE = new GeneratedKeys(List.of(), List.of(), false);
    private static final GeneratedKeys PRIMARY = new GeneratedKeys(List.of(), List.of(), true);
    private static final List<Column> ROWID = List.of(new Column("last_insert_rowid()", "INTEGER"));

    interface Tables {
        TableKey keyOf(String table) throws SQLException;
    }

    /**
     * A statement that has run.
     *
     * @param returnedKeys whether its rows come from a RETURNING clause that {@link #addTo} has added
     */
    record Executed(String sql, boolean returnedKeys, Outcome outcome) {}

    static GeneratedKeys of(int generatedKeys) throws SQLException {
        if (generatedKeys != Statement.RETURN_GENERATED_KEYS && generatedKeys != Statement.NO_GENERATED_KEYS) {
            throw new SQLException(generatedKeys + " says nothing about generated keys.", "22023");
        }
        return generatedKeys == Statement.RETURN_GENERATED_KEYS ? PRIMARY : NONE;
    }

    static GeneratedKeys of(int @Nullable [] columns) {
        return columns == null
                ? PRIMARY
                : new GeneratedKeys(List.of(), Arrays.stream(columns).boxed().toList(), true);
    }

    static GeneratedKeys of(String @Nullable [] columns) {
        return columns == null
                ? PRIMARY
                : new GeneratedKeys(
                        Arrays.stream(columns).map(GeneratedKeys::unquoted).toList(), List.of(), true);
    }

    private static String unquoted(String name) {
        SqlScanner scanner = new SqlScanner(name);
        return scanner.next() && scanner.text().equals(name) ? scanner.name() : name;
    }

    /** Returns the SQL with a RETURNING clause for the keys, or the same string if it needs none. */
    String addTo(String sql, Tables tables) throws SQLException {
        Insert insert = wanted ? Insert.of(sql) : null;
        if (insert == null || insert.returning()) {
            return sql;
        }
        String keys = names.isEmpty() ? keysOf(insert, tables.keyOf(insert.table())) : quoted(names);
        return keys.isEmpty() ? sql : sql.substring(0, insert.end()) + " RETURNING " + keys;
    }

    private String keysOf(Insert insert, TableKey table) throws SQLException {
        if (table.columns().isEmpty() || table.isVirtual()) {
            return "";
        } else if (!indexes.isEmpty()) {
            return quoted(columnsOf(table));
        } else if (insert.fromQuery()) {
            return ""; // its keys could exceed the size that a write may return
        } else if (!table.isRowid()) {
            return quoted(table.primaryKey());
        }
        String rowid = insert.severalRows() || insert.mayUpdate() ? table.rowidName() : null;
        return rowid == null ? "" : quoted(List.of(rowid)) + " AS \"last_insert_rowid()\"";
    }

    private List<String> columnsOf(TableKey table) throws SQLException {
        List<String> columns = new ArrayList<>(names);
        for (int index : indexes) {
            if (index < 1 || index > table.columns().size()) {
                throw new SQLException("The table has no column " + index + " to return as a generated key.", "07009");
            }
            columns.add(table.columns().get(index - 1));
        }
        return columns;
    }

    /** Uses backticks: SQLite takes an unknown name in double quotes for a string. */
    private static String quoted(List<String> columns) {
        return columns.stream().map(name -> '`' + name.replace("`", "``") + '`').collect(Collectors.joining(", "));
    }

    /** Returns the keys of statements that have run. */
    Rows collect(List<Executed> statements, Tables tables) throws SQLException {
        List<Column> columns = ROWID;
        List<@Nullable Object[]> keys = new ArrayList<>();
        String checked = null;
        boolean rowidIsKey = false;
        for (Executed statement : statements) {
            Outcome outcome = statement.outcome;
            Rows returned = statement.returnedKeys ? outcome.rows() : null;
            if (returned != null) {
                columns = returned.columns();
                keys.addAll(returned.drain());
            } else if (outcome.insertedRowid() != null && outcome.changedRows() > 0) { // otherwise the rowid is stale
                if (!statement.sql.equals(checked)) {
                    checked = statement.sql;
                    rowidIsKey = lastRowidIsKey(checked, tables);
                }
                if (rowidIsKey) {
                    keys.add(new Object[] {outcome.insertedRowid()});
                }
            }
        }
        if (names.isEmpty() && indexes.isEmpty()) {
            keys.removeIf(key -> Arrays.stream(key).allMatch(Objects::isNull)); // getLong would make it 0
        }
        return new Rows(columns, keys);
    }

    private boolean lastRowidIsKey(String sql, Tables tables) throws SQLException {
        Insert insert = Insert.of(sql);
        if (insert == null || insert.mayUpdate()) {
            return false;
        }
        TableKey table = tables.keyOf(insert.table());
        List<String> columns = columnsOf(table);
        return columns.isEmpty()
                ? table.isRowid()
                : table.isRowid() && columns.size() == 1 && table.isRowid(columns.get(0));
    }
}
