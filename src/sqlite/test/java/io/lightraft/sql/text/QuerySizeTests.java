package io.lightraft.sql.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the estimated size of each query with the length of SQLite's own program for it. */
class QuerySizeTests {

    private static final int VIEWS = 12;

    private static final Map<String, String> DEFINITIONS = new HashMap<>();
    private static Connection sqlite;

    @BeforeAll
    static void makeViews() throws SQLException {
        sqlite = DriverManager.getConnection("jdbc:sqlite::memory:");
        make("t", "CREATE TABLE t(x)");
        make("d", "CREATE TABLE d(x)");
        make("v0", "CREATE VIEW v0 AS SELECT x FROM t");
        make("n0", "CREATE VIEW n0(a, b) AS SELECT x, 1 FROM t");
        StringBuilder columns = new StringBuilder("CREATE TABLE g(x0");
        for (int i = 1; i <= VIEWS; i++) {
            make("v" + i, "CREATE VIEW v" + i + " AS SELECT x + x AS x FROM v" + (i - 1));
            make("n" + i, "CREATE VIEW n" + i + "(\"a\", b) AS SELECT a*a, b FROM main.n" + (i - 1));
            columns.append(", x")
                    .append(i)
                    .append(" AS (x")
                    .append(i - 1)
                    .append("+x")
                    .append(i - 1)
                    .append(")");
        }
        make("g", columns + ")");
    }

    private static void make(String name, String sql) throws SQLException {
        try (Statement statement = sqlite.createStatement()) {
            statement.execute(sql);
        }
        DEFINITIONS.put(name, sql);
    }

    @AfterAll
    static void close() throws SQLException {
        sqlite.close();
    }

    private static int instructions(String sql) throws SQLException {
        int count = 0;
        try (Statement statement = sqlite.createStatement();
                ResultSet rows = statement.executeQuery("EXPLAIN " + sql)) {
            while (rows.next()) {
                count++;
            }
        }
        return count;
    }

    private static double size(String sql) {
        return QuerySize.of(sql, new RelationSizes(null, DEFINITIONS));
    }

    private static IntFunction<String> nested(String before, String behind) {
        return levels -> before.repeat(levels) + "SELECT x FROM t" + behind.repeat(levels);
    }

    private static IntFunction<String> chain(String query, String last) {
        return levels -> {
            StringBuilder sql = new StringBuilder("WITH c0 AS (SELECT x FROM t)");
            for (int i = 1; i <= levels; i++) {
                sql.append(", c").append(i).append(query.replace("$", "c" + (i - 1)));
            }
            return sql + last + levels;
        };
    }

    private static final Map<String, IntFunction<String>> KINDS = Map.ofEntries(
            Map.entry("nested", nested("SELECT x+x AS x FROM (", ")")),
            Map.entry("no AS", nested("SELECT x||x x FROM (", ")")),
            Map.entry("functions", nested("SELECT coalesce(x, max(x, 1)) AS x FROM (", ")")),
            Map.entry("sorted", nested("SELECT x+x AS x FROM (", " ORDER BY 1)")),
            Map.entry("scalar", nested("SELECT (SELECT x+x) AS x FROM (", ")")),
            Map.entry("WITH", chain(" AS (SELECT x AND x AS x FROM $)", " SELECT * FROM c")),
            Map.entry("WITH names", chain("(x) AS (SELECT x AND x FROM $)", " SELECT * FROM c")),
            Map.entry("all", chain(" AS (SELECT x FROM $ UNION ALL SELECT x FROM $)", " SELECT * FROM c")),
            Map.entry("views", levels -> "SELECT * FROM v" + levels),
            Map.entry("named views", levels -> "SELECT a FROM n" + levels),
            Map.entry("insert", levels -> "INSERT INTO d SELECT x FROM v" + levels),
            Map.entry("update", levels -> "UPDATE d SET x = v.x FROM v" + levels + " AS v WHERE v.x > 0"),
            Map.entry("delete", levels -> "DELETE FROM d WHERE x IN (SELECT x FROM v" + levels + ")"),
            Map.entry("index", levels -> "CREATE INDEX i ON g(x" + levels + ")"),
            Map.entry("columns", levels -> "SELECT x" + levels + " FROM g"),
            Map.entry("grouped", nested("SELECT x+x AS x FROM (", " GROUP BY x)")),
            Map.entry("sums", nested("SELECT sum(x)+sum(x) AS x FROM (", ")")),
            Map.entry("distinct", nested("SELECT DISTINCT x+x AS x FROM (", ")")),
            Map.entry("limited", nested("SELECT x+x AS x FROM (", " LIMIT 9)")),
            Map.entry("kept", chain(" AS MATERIALIZED (SELECT x+x AS x FROM $)", " SELECT * FROM c")));

    @ParameterizedTest
    @CsvSource({
        "nested",
        "no AS",
        "functions",
        "sorted",
        "scalar",
        "WITH",
        "WITH names",
        "all",
        "views",
        "named views",
        "insert",
        "index",
        "update",
        "delete",
        "columns"
    })
    void growsAsSqlitesProgramDoes(String kind) throws SQLException {
        Function<Integer, String> sql = KINDS.get(kind)::apply;
        double growth = (double) instructions(sql.apply(10)) / instructions(sql.apply(7));
        assertThat(growth).as("of SQLite's program").isGreaterThan(3);
        assertThat(size(sql.apply(10))).isGreaterThan(instructions(sql.apply(10)) / 6.0);
        assertThat(size(sql.apply(10)) / size(sql.apply(7))).isGreaterThan(growth * 0.8);
    }

    @ParameterizedTest
    @CsvSource({"grouped", "sums", "distinct", "limited", "kept"})
    void staysSmallWhereSqliteComputesASubqueryByItself(String kind) {
        assertThat(size(KINDS.get(kind).apply(30))).isLessThan(2_000);
    }

    @Test
    void isAboutTheLengthOfOrdinaryStatements() {
        String report = """
                WITH sales AS (SELECT c.id, c.name, sum(i.total) AS total FROM customer c JOIN invoice i ON i.customer = c.id
                        WHERE i.day BETWEEN ? AND ? GROUP BY c.id),
                    ranked AS (SELECT *, rank() OVER (ORDER BY total DESC) AS place FROM sales)
                SELECT place, name, total, CASE WHEN total > 100 THEN total * 0.9 ELSE total END AS reduced
                FROM ranked WHERE place <= (SELECT max(place) FROM ranked) / 2 ORDER BY place""";
        assertThat(size(report)).isBetween(50.0, 500.0);
        assertThat(size("INSERT INTO t VALUES(1, 'SELECT x+x FROM (SELECT x+x FROM t)')"))
                .isLessThan(30);
        assertThat(QuerySize.atMost("INSERT INTO t SELECT * FROM d")).isZero();
    }

    /** The estimate must accept any text, and leave it to SQLite to report what is wrong. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    SELECT
                    SELECT (
                    SELECT x FROM
                    WITH
                    WITH c
                    WITH c(
                    WITH c AS (
                    WITH c AS (SELECT 1
                    WITH c AS (SELECT 1),
                    SELECT 1 UNION
                    SELECT ) FROM ( ON
                    UPDATE FROM
                    SELECT x FROM t JOIN
                    CREATE VIEW
                    CREATE TABLE x(
                    """)
    void neverFails(String sql) {
        assertThat(size(sql)).isLessThan(100);
        QuerySize.ofCreated(sql, name -> null);
    }
}
