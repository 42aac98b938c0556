package io.lightraft.jdbc;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;

/** Generates statements that PostgreSQL and SQLite both parse. They draw on few values, so that many are equal. */
final class TypedStatements {

    /** The default has SQLite's spelling, so the column holds two. */
    static final String COLUMNS = "(id INTEGER PRIMARY KEY, day DATE, at TIMESTAMP, made TIMESTAMP DEFAULT"
            + " '2026-03-02 10:00:00', clock TIME, price NUMERIC(12, 2), paid BOOLEAN, token UUID, qty INTEGER)";

    /** Where a result may be SQLite's instead of PostgreSQL's, with the words in which the manual says so. */
    enum Limit {
        FLOATING_POINT("A native query computes in floating point"),
        SAME_COLUMN("between rows of one column"),
        CAST("SQLite turns them into a number");

        final String manual;

        Limit(String manual) {
            this.manual = manual;
        }
    }

    record Generated(String sql, List<Object> values, Optional<Limit> limit) {}

    /** Types whose values can be compared with each other. */
    private enum Family {
        MOMENT("day", "at", "made"),
        TIME("clock"),
        DECIMAL("price"),
        BOOLEAN("paid"),
        UUID("token");

        final String[] columns;

        Family(String... columns) {
            this.columns = columns;
        }
    }

    private final Random random;
    private final List<Object> values = new ArrayList<>();
    private int lastId;

    TypedStatements(Random random) {
        this.random = random;
    }

    /** Parts must be generated in the order of the text, which is that of their parameters. */
    private Generated finish(String sql, Optional<Limit> limit) {
        Generated statement = new Generated(sql, List.copyOf(values), limit);
        values.clear();
        return statement;
    }

    Generated insert(String table) {
        boolean usesDefault = random.nextBoolean();
        List<String> row = new ArrayList<>();
        for (Family family :
                List.of(Family.MOMENT, Family.MOMENT, Family.TIME, Family.DECIMAL, Family.BOOLEAN, Family.UUID)) {
            row.add(random.nextInt(8) == 0 ? "NULL" : constant(family, true));
        }
        row.add(usesDefault ? "3" : "4, " + constant(Family.MOMENT, true));
        return finish(
                "INSERT INTO " + table + "(id, day, at, clock, price, paid, token, qty" + (usesDefault ? "" : ", made")
                        + ") VALUES (" + ++lastId + ", " + String.join(", ", row) + ")",
                Optional.empty());
    }

    Generated write() {
        Family family = family();
        String column = pick(family.columns);
        String sql = switch (random.nextInt(7)) {
            case 0, 1 -> "UPDATE a SET " + column + " = " + expression(family, "a") + " WHERE " + condition("a", "a");
            case 2 -> "UPDATE a SET " + column + " = " + constant(family, true) + " WHERE " + condition("a", "a");
            case 3 -> "UPDATE a SET price = price * qty / " + parameter(new BigDecimal(pick("3", "8", "1.6")));
            case 4 ->
                "UPDATE a SET day = v, at = v FROM (SELECT " + parameter(moment()) + " AS v) s WHERE id % 3 = "
                        + random.nextInt(3);
            case 5 ->
                "INSERT INTO b(id, day, at, qty) SELECT " + ++lastId + ", "
                        + pick("max(at), min(day)", "min(made), max(at)") + ", 2 FROM a WHERE " + condition("a", "a");
            default ->
                "INSERT INTO a(id, " + column + ") VALUES (1, " + constant(family, true)
                        + ") ON CONFLICT(id) DO UPDATE SET " + column + " = excluded." + column + " WHERE "
                        + condition("a", "a");
        };
        return finish(sql, Optional.empty());
    }

    /** Returns a query whose rows are numbers, in any order. */
    Generated query() {
        Family family = family();
        String column = pick(family.columns);
        return switch (random.nextInt(14)) {
            case 0, 1 -> exact("SELECT a.id * 1000 + b.id FROM a JOIN b ON " + condition("a", "b"));
            case 2 ->
                exact("SELECT id FROM a WHERE " + operand(family, "a") + pick(" IN", " NOT IN") + " (SELECT " + column
                        + " FROM b WHERE " + column + " IS NOT NULL)");
            case 3 ->
                exact("SELECT id FROM (SELECT id, " + pick("lead", "lag", "first_value") + "(" + column
                        + ") OVER (ORDER BY id) v FROM a) s WHERE v " + operator() + " " + constant(family, true));
            case 4 ->
                exact("WITH s AS (SELECT " + parameter(moment()) + " AS v) SELECT id FROM a, s WHERE day " + operator()
                        + " v OR v " + operator() + " made");
            case 5 ->
                exact("SELECT qty FROM a WHERE qty > 0 GROUP BY qty HAVING " + pick("max(", "min(")
                        + pick(Family.MOMENT.columns) + ") " + operator() + " " + constant(Family.MOMENT, true));
            case 6 ->
                exact("SELECT sum(CASE WHEN " + condition("a", "a")
                        + " THEN price * qty ELSE 0 END) / count(*) FROM a");
            case 7 -> exact("SELECT qty FROM latest WHERE at " + operator() + " " + constant(Family.MOMENT, true));
            case 8 ->
                random.nextBoolean()
                        ? finish(
                                "SELECT id FROM a WHERE price - 0.1 " + operator() + " 0.2",
                                Optional.of(Limit.FLOATING_POINT))
                        : finish("SELECT id FROM a WHERE CAST(at AS DATE) = day", Optional.of(Limit.CAST));
            default -> exact("SELECT id FROM a WHERE " + condition("a", "a"));
        };
    }

    private Generated exact(String sql) {
        boolean meetsItself = sql.contains("(SELECT made FROM b AS c")
                && (sql.contains("b.made") || sql.contains("(SELECT made FROM b WHERE"));
        return finish(sql, meetsItself ? Optional.of(Limit.SAME_COLUMN) : Optional.empty());
    }

    private String condition(String left, String right) {
        Family family = family();
        String not = pick("", "", "NOT ");
        // PostgreSQL gives a text in a list the type that all values have in common, so it gets no time there.
        Supplier<String> listed = () -> random.nextBoolean() ? constant(family, false) : operand(family, right);
        Supplier<String> other = () -> random.nextBoolean() ? constant(family, true) : operand(family, right);
        return switch (random.nextInt(13)) {
            case 0 -> "(" + condition(left, right) + pick(" AND ", " OR ", " OR NOT ") + condition(right, left) + ")";
            case 1 -> constant(family, true) + " " + operator() + " " + operand(family, left);
            case 2 -> operand(family, left) + " " + not + "BETWEEN " + other.get() + " AND " + other.get();
            case 3 ->
                usedTwice(family) + " " + not + "BETWEEN " + operand(family, left) + " AND " + operand(family, right);
            case 4 -> operand(family, left) + " " + not + "IN (" + listed.get() + ", " + listed.get() + ")";
            case 5 -> operand(family, left) + " IS " + not + "DISTINCT FROM " + other.get();
            case 6 ->
                "(" + operand(family, left) + ", " + left + ".id) " + operator() + " (" + other.get() + ", "
                        + random.nextInt(8) + ")";
            case 7 -> "CASE " + operand(family, left) + " WHEN " + other.get() + " THEN 1 ELSE 0 END = 1";
            case 8 -> "nullif(" + operand(family, left) + ", " + other.get() + ") IS " + not + "NULL";
            case 9 ->
                "(" + left + ".qty, " + operand(family, left) + ") " + not + "IN ((3, " + listed.get() + "), (4, "
                        + listed.get() + "))";
            case 10 -> left + ".price " + operator() + " " + right + ".price " + pick("* 3", "+ 0.2", "/ 2", "- 0.1");
            default -> operand(family, left) + " " + operator() + " " + other.get();
        };
    }

    private String operand(Family family, String table) {
        return random.nextInt(3) == 0 ? expression(family, table) : table + "." + pick(family.columns);
    }

    private String expression(Family family, String table) {
        String column = table + "." + pick(family.columns);
        return switch (random.nextInt(5)) {
            case 0 -> "coalesce(" + column + ", " + constant(family, !column.endsWith("day")) + ")";
            case 1 -> "CASE WHEN " + table + ".id % 2 = 0 THEN " + constant(family, false) + " ELSE " + column + " END";
            case 2 -> "coalesce(" + column + ", " + table + "." + pick(family.columns) + ")";
            case 3 -> "(SELECT " + pick(family.columns) + " FROM b AS c ORDER BY c.id LIMIT 1)";
            default -> family == Family.MOMENT ? "date(" + column + ")" : column;
        };
    }

    /** Returns a literal, a parameter with the same text, or one with an object. */
    private String constant(Family family, boolean mayHaveTime) {
        Object value = value(family, mayHaveTime);
        return value instanceof BigDecimal || random.nextInt(5) > 0
                ? literalOrObject(value)
                : parameter(spelled(value));
    }

    /** PostgreSQL would give a parameter with a text the type of its first use. */
    private String usedTwice(Family family) {
        return literalOrObject(value(family, true));
    }

    private Object value(Family family, boolean mayHaveTime) {
        return switch (family) {
            case MOMENT -> mayHaveTime && random.nextInt(3) > 0 ? moment() : moment().toLocalDate();
            case TIME -> moment().toLocalTime();
            case DECIMAL -> new BigDecimal(pick("0.1", "0.30", "0.9", "5.00", "2.5", "2.675", "2.68", "15"));
            case BOOLEAN -> random.nextBoolean();
            case UUID -> new UUID(0xa1b2c3d4e5f64a6bL, 0x8c7d9e0f1a2b3c4aL + random.nextInt(3));
        };
    }

    private String literalOrObject(Object value) {
        if (random.nextInt(3) == 0) {
            return parameter(value);
        } else if (value instanceof BigDecimal || (value instanceof Boolean && random.nextBoolean())) {
            return value.toString();
        }
        return "'" + spelled(value) + "'";
    }

    private String spelled(Object value) {
        String text = value.toString();
        if (value instanceof LocalDateTime && !text.contains(".")) {
            return text.replace("T", pick(" ", " ", "T")) + pick("", ":00", ":00", ":00.000", ":00.000000");
        } else if (value instanceof LocalTime && !text.contains(".")) {
            return text + pick("", ":00", ":00.000");
        } else if (value instanceof UUID) {
            return pick(text, text.toUpperCase(Locale.ROOT), text.replace("-", ""));
        }
        return value instanceof Boolean ? pick(text, text.substring(0, 1), text.toUpperCase(Locale.ROOT)) : text;
    }

    private LocalDateTime moment() {
        return LocalDate.of(2026, 3, 1 + random.nextInt(3))
                .atTime(LocalTime.parse(pick("00:00", "00:00", "10:00", "10:00", "10:00:00.000500")));
    }

    private String parameter(Object value) {
        values.add(value);
        return "?";
    }

    private Family family() {
        return random.nextBoolean() ? Family.MOMENT : Family.values()[random.nextInt(Family.values().length)];
    }

    private String operator() {
        return pick("=", "=", "<>", "<", "<=", ">", ">=");
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
