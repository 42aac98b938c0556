package io.lightraft.sql.transaction;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.apply.PlainSqlite;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.Subject.Sql;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Plain SQLite as a function: what a statement answers on given rows, and which rows it leaves. */
final class Reference implements AutoCloseable {

    /** A row's table and primary key. Rows are maps from these to their values, as a list of SQL literals. */
    record RowId(String table, String key) {}

    /** @param locked the rows that the statement must lock even if it doesn't change them */
    record Effect(String answer, Map<RowId, String> rows, Set<RowId> locked) {}

    private record Table(String name, List<String> columns, List<String> key) {

        String select(List<String> shown) {
            return shown.stream().map(column -> "quote(" + column + ")").collect(joining(" || ',' || "));
        }

        /** The first column comes last, as it may be generated. */
        String contentQuery() {
            return "SELECT " + String.join(", ", columns) + " FROM " + name + " ORDER BY "
                    + String.join(", ", columns.subList(1, columns.size())) + ", 1";
        }
    }

    private final PlainSqlite sqlite;
    private final List<Table> tables = new ArrayList<>();
    private final List<List<@Nullable Object>> triggers;
    private final List<String> tablesWithGeneratedKeys;
    private final Map<RowId, String> initialRows;
    private Map<RowId, String> loaded;

    Reference(List<String> schema) throws SQLException {
        sqlite = new PlainSqlite(Path.of(":memory:"));
        schema.forEach(this::execute);
        for (String name : column("SELECT name FROM pragma_table_list WHERE type IN ('table', 'virtual')"
                + " AND name NOT GLOB 'sqlite_*' ORDER BY name")) {
            tables.add(describe(name));
        }
        triggers = query("SELECT name, sql FROM sqlite_schema WHERE type = 'trigger' ORDER BY rowid");
        tablesWithGeneratedKeys = column("SELECT name FROM sqlite_schema WHERE sql LIKE '%AUTOINCREMENT%'");
        initialRows = read();
        loaded = initialRows;
    }

    private Table describe(String name) {
        String names = "SELECT format('\"%w\"', name) FROM pragma_table_info('" + name + "')";
        List<String> columns = new ArrayList<>(column(names));
        List<String> key = column(names + " WHERE pk");
        if (key.isEmpty()) { // a virtual table
            if (!columns.contains("\"id\"")) {
                columns.add(0, "rowid");
            }
            key = columns.subList(0, 1);
        }
        return new Table('"' + name.replace("\"", "\"\"") + '"', columns, key);
    }

    Map<RowId, String> initialRows() {
        return initialRows;
    }

    /** Whether the rows satisfy the unique keys. */
    boolean canHold(Map<RowId, String> rows) {
        return load(rows);
    }

    boolean violatesForeignKeys(Map<RowId, String> rows) {
        require(rows);
        return !query("PRAGMA foreign_key_check").isEmpty();
    }

    Effect run(Sql sql, Map<RowId, String> rows, boolean defersForeignKeys) {
        require(rows);
        execute("PRAGMA foreign_keys = ON");
        execute("BEGIN");
        try {
            execute("PRAGMA defer_foreign_keys = " + defersForeignKeys);
            for (String table : tablesWithGeneratedKeys) {
                execute("DELETE FROM sqlite_sequence WHERE name = '" + table + "'");
                // A statement that has waited may run after a later one, and must still get keys of its own.
                long first = GeneratedKeys.firstOf(sql.number()) + 50L / tables.size() * indexOf(table);
                execute(
                        "INSERT INTO sqlite_sequence SELECT '%s', %d + iif(max(rowid) > %2$d, ((max(rowid) - %2$d) / 50000 + 1) * 50000, 0) FROM %1$s"
                                .formatted(table, first));
            }
            Set<RowId> locked = sql.locks().map(this::find).orElse(Set.of());
            String answer = answerTo(sql.plain());
            return new Effect(
                    answer, sql.isQuery() ? rows : read(), answer.startsWith(Answer.FAILED) ? Set.of() : locked);
        } finally {
            execute("ROLLBACK");
        }
    }

    private int indexOf(String table) {
        return tablesWithGeneratedKeys.indexOf(table);
    }

    /** Returns all tables as a text, given a way to run a query. */
    String content(Function<String, String> ask) {
        return tables.stream()
                .map(table -> table.name + " " + ask.apply(table.contentQuery()))
                .collect(joining(", "));
    }

    String content(Map<RowId, String> rows) {
        require(rows);
        return content(this::answerTo);
    }

    private String answerTo(String sql) {
        StatementResult result = sqlite.result(Statement.of(sql));
        Answer answer = new Answer();
        if (result instanceof StatementResult.Failed failed) {
            answer.failed(failed.code(), failed.message());
        } else if (result instanceof StatementResult.Rows rows) {
            answer.columns(rows.columns());
            rows.rows().forEach(row -> answer.row(row.toArray()));
        } else {
            answer.changed(((StatementResult.Changed) result).rowsAffected(), 0);
        }
        return answer.brief();
    }

    private Set<RowId> find(String tableAndCondition) {
        String name = tableAndCondition.substring(0, tableAndCondition.indexOf(" WHERE "));
        Table table = tables.stream()
                .filter(one -> one.name.equals(name) || one.name.equals('"' + name + '"'))
                .findFirst()
                .orElseThrow();
        Set<RowId> found = new HashSet<>();
        column("SELECT " + table.select(table.key) + " FROM " + tableAndCondition)
                .forEach(key -> found.add(new RowId(table.name, key)));
        return found;
    }

    private Map<RowId, String> read() {
        Map<RowId, String> rows = new HashMap<>();
        for (Table table : tables) {
            query("SELECT " + table.select(table.key) + ", " + table.select(table.columns) + " FROM " + table.name)
                    .forEach(row -> rows.put(new RowId(table.name, (String) row.get(0)), (String) row.get(1)));
        }
        return rows;
    }

    private void require(Map<RowId, String> rows) {
        assertThat(load(rows)).as("the keys are unique in %s", rows).isTrue();
    }

    /** Stores the rows without setting off triggers or foreign keys. Returns false if a unique key forbids them. */
    private boolean load(Map<RowId, String> rows) {
        if (rows.equals(loaded)) {
            return true;
        }
        execute("PRAGMA foreign_keys = OFF");
        execute("BEGIN");
        triggers.forEach(trigger -> execute("DROP TRIGGER " + trigger.get(0)));
        tables.forEach(table -> execute("DELETE FROM " + table.name));
        if (!tables.stream().allMatch(table -> insert(table, rows))) {
            execute("ROLLBACK");
            return false;
        }
        triggers.forEach(trigger -> execute((String) trigger.get(1)));
        execute("COMMIT");
        loaded = rows;
        return true;
    }

    private boolean insert(Table table, Map<RowId, String> rows) {
        String values = rows.entrySet().stream()
                .filter(row -> row.getKey().table.equals(table.name))
                .map(row -> "(" + row.getValue() + ")")
                .sorted()
                .collect(joining(", "));
        String insert = "INSERT OR ABORT INTO " + table.name + "(" + String.join(", ", table.columns) + ") VALUES";
        return values.isEmpty() || !answerTo(insert + values).startsWith(Answer.FAILED);
    }

    private List<String> column(String sql) {
        return query(sql).stream().map(row -> (String) row.get(0)).toList();
    }

    private List<List<@Nullable Object>> query(String sql) {
        return ((StatementResult.Rows) execute(sql)).rows();
    }

    private StatementResult execute(String sql) {
        StatementResult result = sqlite.result(Statement.of(sql));
        if (result instanceof StatementResult.Failed failed) {
            throw new IllegalStateException(sql + ": " + failed.message());
        }
        return result;
    }

    @Override
    public void close() throws SQLException {
        sqlite.close();
    }
}
