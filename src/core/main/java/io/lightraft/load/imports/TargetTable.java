package io.lightraft.load.imports;

import static io.lightraft.sql.text.Token.quoted;

import io.lightraft.sql.SqlSession;
import io.lightraft.sql.command.ImportStep;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SchemaText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A table or view of the live database that an import fills. */
record TargetTable(String name, List<Column> columns, List<ForeignKey> foreignKeys) {

    private static final String COLUMNS =
            "SELECT name, upper(type), \"notnull\", dflt_value, hidden, pk FROM pragma_table_xinfo(?) WHERE hidden <> 1";

    /** A key without target columns refers to the primary key. */
    private static final String FOREIGN_KEYS = "SELECT k.id, k.\"table\", k.\"from\", coalesce(k.\"to\","
            + " (SELECT p.name FROM pragma_table_info(k.\"table\") p WHERE p.pk = k.seq + 1), '')"
            + " FROM pragma_foreign_key_list(?) k ORDER BY k.id, k.seq";

    /** @param defaultSql an expression for its default; null if it has none */
    record Column(
            String name,
            String type,
            boolean notNull,
            @Nullable String defaultSql,
            boolean generated,
            boolean primaryKey) {

        boolean isText() {
            return !type.contains("INT") && type.matches(".*(CHAR|CLOB|TEXT).*");
        }

        /** Whether SQLite stores text like 12 as an integer here. It does for unknown types such as STRING, too. */
        boolean convertsToInteger() {
            return type.contains("INT") || !isText() && !type.matches("|ANY|.*(BLOB|REAL|FLOA|DOUB).*");
        }

        boolean isNumeric() {
            return !isText() && type.matches(".*(INT|REAL|FLOA|DOUB|DEC|NUM).*");
        }
    }

    /** @param targets the column of the parent for each column of this table */
    record ForeignKey(String parent, Map<String, String> targets) {}

    /** Returns null if there is no such table. */
    static @Nullable TargetTable read(SqlSession sql, String name) {
        List<Column> columns = new ArrayList<>();
        for (List<@Nullable Object> row : sql.rows(COLUMNS, name)) {
            columns.add(new Column(
                    String.valueOf(row.get(0)),
                    String.valueOf(row.get(1)),
                    Objects.equals(row.get(2), 1L),
                    row.get(3) instanceof String text ? SchemaText.defaultValue(text) : null,
                    !Objects.equals(row.get(4), 0L),
                    !Objects.equals(row.get(5), 0L)));
        }
        Map<String, ForeignKey> keys = new LinkedHashMap<>();
        for (List<@Nullable Object> row : sql.rows(FOREIGN_KEYS, name)) {
            keys.computeIfAbsent(
                            String.valueOf(row.get(0)),
                            id -> new ForeignKey(String.valueOf(row.get(1)), new LinkedHashMap<>()))
                    .targets()
                    .put(String.valueOf(row.get(2)), String.valueOf(row.get(3)));
        }
        return columns.isEmpty() ? null : new TargetTable(name, columns, List.copyOf(keys.values()));
    }

    /** Finds the column that a file means: by its name, or else ignoring case, spaces and punctuation. */
    @Nullable
    Column find(String given) {
        for (Column column : columns) {
            if (AsciiCase.lower(column.name).equals(AsciiCase.lower(given))) {
                return column;
            }
        }
        String wanted = loosely(given);
        List<Column> similar = columns.stream()
                .filter(column -> loosely(column.name).equals(wanted))
                .toList();
        return similar.size() == 1 && !wanted.isEmpty() ? similar.get(0) : null;
    }

    private static String loosely(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[\\s\\p{Z}_.-]", "");
    }

    List<String> insertableNames() {
        return columns.stream()
                .filter(column -> !column.generated)
                .map(Column::name)
                .toList();
    }

    /**
     * Returns a query for each foreign key that finds the first imported row without a parent. SQLite reports such a
     * row only at COMMIT, and doesn't say which it is.
     *
     * @param values the expression for each column that is filled, by its name
     */
    List<String> orphanQueries(Map<String, String> values, long first, long last) {
        List<String> queries = new ArrayList<>();
        for (ForeignKey key : foreignKeys) {
            if (key.targets.containsValue("") || !values.keySet().containsAll(key.targets.keySet())) {
                continue;
            }
            List<String> given = new ArrayList<>();
            List<String> ofParent = new ArrayList<>();
            List<String> ofChild = new ArrayList<>();
            key.targets.forEach((from, to) -> {
                String value = "+(" + values.get(from) + ")"; // the + lets the other side's affinity apply
                given.add(value + " NOT NULL");
                ofParent.add("t." + quoted(to) + " = " + value);
                ofChild.add("t." + quoted(from) + " = " + value);
            });
            queries.add("SELECT r.rowid FROM " + ImportStep.ROWS + " r WHERE r.rowid BETWEEN " + first + " AND " + last
                    + " AND CASE WHEN " + String.join(" AND ", given) + " AND NOT " + exists(key.parent, ofParent)
                    + " THEN " + exists(name, ofChild) + " END ORDER BY r.rowid LIMIT 1");
        }
        return queries;
    }

    private static String exists(String table, List<String> conditions) {
        return "EXISTS(SELECT 1 FROM main." + quoted(table) + " t WHERE " + String.join(" AND ", conditions) + ")";
    }
}
