package io.lightraft.jdbc.postgres;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes up the next statement for two tables with views, an enum, checks, keys and indexes. It reads the schema from
 * PostgreSQL. Both tables draw their columns' names from one small set, and texts equal labels, so that names get mixed up
 * if they can be.
 */
final class History {

    static final List<String> START = List.of(
            "CREATE TYPE mood AS ENUM ('red', 'blue', 'green')",
            "CREATE TABLE up(id int PRIMARY KEY, a int CHECK (a < 9), b varchar(6) UNIQUE, c mood DEFAULT 'red', d numeric(8, 2))",
            "CREATE TABLE down(id int PRIMARY KEY, up_id int REFERENCES up ON DELETE CASCADE, a mood, b text, e date, f int)",
            "INSERT INTO up VALUES (1, 1, 'red', 'red', 1.25), (2, 4, 'blue', 'blue', 2.50), (3, NULL, NULL, 'green', NULL)",
            "INSERT INTO down VALUES (1, 1, 'red', 'blue', '2024-01-31', 2), (2, 2, 'blue', 'red', NULL, 3)");

    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e", "f");
    private static final List<String> WORDS = List.of("red", "blue", "green", "pink");
    private static final List<String> TYPES =
            List.of("int", "bigint", "varchar(9)", "text", "numeric(8, 2)", "date", "timestamp", "mood");

    private record Column(String name, String type) {

        boolean isInteger() {
            return type.startsWith("int");
        }

        boolean isText() {
            return type.equals("text") || type.equals("varchar");
        }
    }

    private final Random random;
    private final Connection postgres;
    private int counter = 10;

    History(long seed, Connection postgres) {
        random = new Random(seed);
        this.postgres = postgres;
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private String any(String... choices) {
        return any(List.of(choices));
    }

    private List<String> names(String query) throws SQLException {
        List<String> names = new ArrayList<>();
        try (Statement statement = postgres.createStatement();
                ResultSet rows = statement.executeQuery(query + " ORDER BY 1")) {
            while (rows.next()) {
                names.add(rows.getString(1));
            }
        }
        return names;
    }

    private String anyName(String query) throws SQLException {
        List<String> names = names(query);
        return names.isEmpty() ? "missing" : any(names);
    }

    List<String> tablesAndViews() throws SQLException {
        return names("SELECT table_name FROM information_schema.tables WHERE table_schema = 'public'");
    }

    /** All but {@code id}, which stays. If there is none, the statement will fail. */
    private List<Column> columns(String table) throws SQLException {
        List<Column> columns = names("SELECT column_name || ' ' || udt_name FROM information_schema.columns"
                        + " WHERE column_name <> 'id' AND table_schema = 'public' AND table_name = '" + table + "'")
                .stream()
                .map(both -> new Column(both.split(" ")[0], both.split(" ")[1]))
                .toList();
        return columns.isEmpty() ? List.of(new Column("missing", "int4")) : columns;
    }

    private String label() throws SQLException {
        return anyName("SELECT enumlabel FROM pg_enum");
    }

    private String value(String type) throws SQLException {
        return switch (type.replaceFirst("[\\d(].*", "")) {
            case "int", "bigint" -> String.valueOf(random.nextInt(6));
            case "numeric" -> any("0.10", "1.25", "2.50", "3");
            case "date", "timestamp" -> any("'2024-01-31'", "'2024-02-29'");
            case "mood" -> "'" + label() + "'";
            default -> "'" + any(WORDS) + "'";
        };
    }

    private String condition(String prefix, Column column) throws SQLException {
        String name = prefix + column.name;
        return switch (random.nextInt(6)) {
            case 0 -> name + " = " + value(column.type);
            case 1 -> name + " IN (" + value(column.type) + ", " + value(column.type) + ")";
            case 2 -> "CASE " + name + " WHEN " + value(column.type) + " THEN 1 ELSE 2 END = 2";
            case 3 -> column.isInteger() ? name + " / 2 <> 2" : name + " IS NOT NULL";
            case 4 -> computed(name, column) + " <> " + value(column.type);
            default -> value(column.type) + " <> " + name;
        };
    }

    /** The driver translates these for the column's type, which may change later. */
    private String computed(String name, Column column) {
        return switch (column.type) {
            case "numeric" -> any(name + " + 1.15", "abs(" + name + ")", name + " * 2"); // exact also in an index
            case "date", "timestamp" -> name + " + interval '29 days'";
            default -> column.isInteger() ? "abs(" + name + " - 3)" : name;
        };
    }

    String definition() throws SQLException {
        String table = any("up", "down");
        List<Column> columns = columns(table);
        Column column = any(columns);
        String cascade = any("", " CASCADE");
        String view = "SELECT viewname FROM pg_views WHERE schemaname = 'public'";
        return switch (random.nextInt(16)) {
            case 0, 1, 2 -> "CREATE VIEW v" + counter++ + " AS " + query(table, column);
            case 3 -> {
                String inner = anyName(view);
                yield "CREATE VIEW v" + counter++ + " AS SELECT " + any("*", any(columns(inner)).name) + " FROM "
                        + inner;
            }
            case 4, 5 ->
                "CREATE " + any("", "UNIQUE ") + "INDEX i" + counter++ + " ON " + table + "(" + column.name + ")"
                        + any("", " WHERE " + condition("", any(columns)));
            case 6 -> "ALTER TYPE mood RENAME VALUE '" + label() + "' TO '" + any("pink", "l" + counter++) + "'";
            case 7 ->
                "ALTER TABLE " + table + " RENAME COLUMN " + column.name + " TO "
                        + any(NAMES.stream()
                                .filter(name -> !name.equals(column.name))
                                .toList());
            case 8 ->
                any(
                        "ALTER TYPE mood ADD VALUE IF NOT EXISTS 'pink'",
                        "DROP VIEW " + anyName(view) + cascade,
                        "DROP INDEX " + anyName("SELECT indexname FROM pg_indexes WHERE indexname ~ '^i\\d'"),
                        "TRUNCATE " + table + cascade);
            default -> alter(table, columns);
        };
    }

    private String query(String table, Column column) throws SQLException {
        String other = table.equals("up") ? "down" : "up";
        Column foreign = any(columns(other));
        return any(
                "SELECT * FROM " + table + " WHERE " + condition("", column),
                "SELECT id, " + column.name + " FROM " + table,
                "SELECT x.id, y.%s FROM %s x JOIN %s y ON x.id = y.id WHERE %s"
                        .formatted(foreign.name, table, other, condition("x.", column)),
                "SELECT x.*, y.id AS other FROM " + table + " x LEFT JOIN " + other + " y USING (id)",
                "SELECT id FROM %s x WHERE EXISTS (SELECT 1 FROM %s WHERE id = x.id AND %s IS NOT NULL)"
                        .formatted(table, other, column.name),
                "WITH q AS (SELECT id, %s FROM %s) SELECT %1$s FROM q WHERE %s"
                        .formatted(column.name, table, condition("", column)));
    }

    /** Each action has a column of its own. */
    private String alter(String table, List<Column> columns) throws SQLException {
        List<Column> targets = new ArrayList<>(columns);
        Collections.shuffle(targets, random);
        List<String> actions = new ArrayList<>();
        for (Column column : targets.subList(0, Math.min(targets.size(), any(List.of(1, 1, 2, 3))))) {
            actions.add(action(table, column, any(columns)));
        }
        return "ALTER TABLE " + table + " " + String.join(", ", actions);
    }

    private String action(String table, Column column, Column other) throws SQLException {
        String alter = "ALTER " + column.name;
        String type = any(TYPES);
        String constraint =
                "SELECT conname FROM pg_constraint WHERE conname !~ 'pkey' AND conrelid = '" + table + "'::regclass";
        return switch (random.nextInt(11)) {
            case 0, 1 -> "ADD IF NOT EXISTS " + any(NAMES) + " " + type + any("", " DEFAULT " + value(type));
            case 2 -> "DROP " + column.name + any("", " CASCADE");
            case 3 -> alter + any(" DROP DEFAULT", " SET DEFAULT " + value(column.type));
            case 4 -> alter + any(" SET NOT NULL", " DROP NOT NULL");
            case 5 -> "ADD CONSTRAINT k" + counter++ + " CHECK (" + condition("", column) + " OR id < 3)";
            case 6 -> "ADD CONSTRAINT k" + counter++ + " UNIQUE (" + column.name + ")";
            case 7 -> "DROP CONSTRAINT " + anyName(constraint) + any("", " CASCADE");
            default -> alter + " TYPE " + newType(column, other);
        };
    }

    private String newType(Column column, Column other) {
        if (column.isInteger()) {
            String term = other.isInteger() ? other.name : "1";
            return any("bigint", "numeric(8, 2)", "bigint USING " + column.name + " + " + term);
        } else if (column.isText()) {
            return any(
                    "varchar(20)",
                    "text",
                    "text USING " + (other.isText() ? other.name : "upper(" + column.name + ")"));
        }
        String type = switch (column.type) {
            case "numeric" ->
                any("numeric(9, 1)", "numeric(12, 2)", "numeric(12, 3)", "bigint USING " + column.name + " * 2");
            case "date" -> any("text", "timestamp");
            case "timestamp" -> "date";
            default -> "text";
        };
        // Lightraft converts a default once. PostgreSQL keeps it in its old type, as the manual says.
        return type + ", ALTER " + column.name + " DROP DEFAULT";
    }

    /** It changes at most one row of a table with a unique column, so that the order of the rows doesn't matter. */
    String write() throws SQLException {
        String table = any("up", "down");
        String other = table.equals("up") ? "down" : "up";
        Column column = any(columns(table));
        String exists = "EXISTS (SELECT 1 FROM %s y WHERE y.id = x.id AND %s)"
                .formatted(other, condition("y.", any(columns(other))));
        String computed = column.isInteger()
                ? "coalesce(x.%s, 0) / 2 + (SELECT count(*) FROM %s y WHERE y.id <= x.id)".formatted(column.name, other)
                : "CASE WHEN %s THEN x.%s ELSE %s END".formatted(exists, column.name, value(column.type));
        return switch (random.nextInt(6)) {
            case 0 -> "DELETE FROM " + table + " x WHERE " + exists + " AND " + condition("x.", column);
            case 1, 2 ->
                "UPDATE " + table + " x SET " + column.name + " = " + computed + " WHERE x.id = "
                        + (1 + random.nextInt(4));
            default -> insert(table, 1 + random.nextInt(6));
        };
    }

    /** Returns INSERTs that the keys and checks may refuse. */
    List<String> probes() throws SQLException {
        return List.of(insert("up", 98), insert("up", 99), insert("down", 98), insert("down", 99));
    }

    private String insert(String table, int id) throws SQLException {
        List<Column> given =
                columns(table).stream().filter(column -> random.nextInt(4) > 0).toList();
        List<String> values = new ArrayList<>(List.of(String.valueOf(id)));
        for (Column column : given) {
            values.add(value(column.type));
        }
        return Stream.concat(Stream.of("id"), given.stream().map(Column::name))
                .collect(Collectors.joining(
                        ", ", "INSERT INTO " + table + "(", ") VALUES (" + String.join(", ", values) + ")"));
    }
}
