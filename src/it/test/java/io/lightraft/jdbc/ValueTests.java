package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.JDBCType;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.simple.SimpleJdbcInsert;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Values keep their meaning when they are stored, compared and read. */
class ValueTests extends StatementFixture {

    private static final List<String> COMPARISONS = List.of(
            "X = ?",
            "X == ?",
            "X <> ?",
            "X != ?",
            "X<?",
            "X <= ?",
            "X > ?",
            "X >= ?",
            "? = X",
            "? <> X",
            "? < X",
            "? <= X",
            "? > X",
            "? >= X",
            "X IN (?, ?)",
            "X NOT IN (?)",
            "X BETWEEN ? AND ?",
            "X NOT BETWEEN ? AND ?",
            "? BETWEEN X AND X",
            "? NOT BETWEEN X AND X OR n = 1",
            "X >= (?)",
            "X >= coalesce(?, 0)",
            "X < CASE WHEN n > 0 THEN ? END",
            "n BETWEEN 1 AND 3 AND :a = X AND X <= :a",
            "(? IS NULL OR X >= ?)");

    /** Expects that comparing with the value selects the same rows as comparing their numbers with 2. */
    private void assertComparesLikeTwo(String operand, Object value, List<String> comparisons) throws SQLException {
        String rows = "SELECT n FROM (SELECT *, v + 0 AS computed FROM t) WHERE ";
        for (String comparison : comparisons) {
            assertThat(run(rows + comparison.replace("X", operand), value))
                    .as("%s with X = %s", comparison, operand)
                    .isEqualTo(run(rows + comparison.replace("X", "n"), 2));
        }
    }

    @Test
    void decimalsCompareAsNumbers() throws SQLException {
        statement.execute("CREATE TABLE t(n, v NUMERIC(19, 2), s TEXT);"
                + " INSERT INTO t VALUES(1, 9, '9.00'), (2, 12.5, '12.50'), (3, 100, '100.00')");
        BigDecimal value = new BigDecimal("12.50");
        for (String operand : List.of("v", "s", "computed", "v * 1", "abs(v)", "(SELECT max(v + 0, 0))")) {
            assertComparesLikeTwo(operand, value, COMPARISONS);
        }
        assertComparesLikeTwo(
                "abs(v)",
                value,
                List.of(
                        "X IS ?",
                        "X IS NOT DISTINCT FROM ?",
                        "? IN (X)",
                        "X = max(X, ?)",
                        "nullif(X, ?) IS NULL",
                        "CASE X WHEN ? THEN 1 END",
                        "X > if(1, ?, 0)",
                        "X>=?AND 1",
                        "X = coalesce(?, 0)"));
        assertThat(run("SELECT sum(v) AS total FROM t GROUP BY n HAVING total > ?", BigInteger.TEN))
                .isEqualTo("12.5 100");
    }

    @Test
    void decimalsStayExactInTextColumnsAndUseTheirIndex() throws SQLException {
        statement.execute("CREATE TABLE t(s TEXT UNIQUE, a TEXT, b TEXT, c TEXT)");
        BigDecimal value = new BigDecimal("1234567890123456789012345.10");
        run("INSERT INTO t(s) VALUES(?)", value);
        run("INSERT INTO t(s) VALUES(?)", value.add(BigDecimal.ONE));
        run("UPDATE t SET a = ?, (b) = (?), c = coalesce(?, c) WHERE s = ?", value);

        assertThat(run("SELECT a = s AND b = s AND c = s FROM t WHERE s = ?", value))
                .isEqualTo("1");
        PreparedStatement plan = connection.prepareStatement("EXPLAIN QUERY PLAN SELECT a FROM t WHERE s = ?");
        plan.setBigDecimal(1, value);
        ResultSet step = plan.executeQuery();
        assertThat(step.next()).isTrue();
        assertThat(step.getString("detail")).startsWith("SEARCH");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NUMERIC(19, 2) | 12.50           | 12.50
            DECIMAL(19, 2) | 12              | 12.00
            DECIMAL(19, 2) | 0.1 + 0.2       | 0.30
            DECIMAL(19, 2) | 100.1 - 100     | 0.10
            DECIMAL(19, 2) | 0.0375          | 0.0375
            DECIMAL(19, 2) | 0.0000015       | 0.0000015
            DECIMAL(30)    | 1e20            | 100000000000000000000
            NUMERIC        | 1.5             | 1.5
            VARCHAR(19, 2) | 1.5             | 1.5
            """)
    void decimalsHaveTheDeclaredScaleUnlessThatLosesDigits(String type, String stored, BigDecimal read)
            throws SQLException {
        try (Connection asGiven = node.connect("?types=sqlite")) {
            asGiven.createStatement().execute("CREATE TABLE t(v " + type + "); INSERT INTO t VALUES(" + stored + ")");
        }
        ResultSet row = firstRow("SELECT v FROM t");

        assertThat(row.getBigDecimal(1)).isEqualTo(read);
        assertThat(row.getObject(1, BigDecimal.class)).isEqualTo(read);
        assertThat(row.getObject(1)).hasToString(read.toString());
    }

    @Test
    void wholeSecondsMatchWithAndWithoutAFraction() throws SQLException {
        statement.execute("""
                CREATE TABLE t(n, v TIMESTAMP);
                INSERT INTO t VALUES(1, '2026-12-22 10:11:11.999'), (2, '2026-12-22 10:11:12'),
                  (2, '2026-12-22 10:11:12.000'), (3, '2026-12-22 10:11:12.001')""");

        assertComparesLikeTwo("v", LocalDateTime.parse("2026-12-22T10:11:12"), COMPARISONS);
        assertComparesLikeTwo("substr(v, 12)", LocalTime.parse("10:11:12"), COMPARISONS);
        assertComparesLikeTwo("v", firstRow("SELECT v FROM t WHERE n = 2").getTimestamp(1), COMPARISONS);
    }

    @Test
    void readsEveryTypeThatItWrites() throws SQLException {
        statement.execute("CREATE TABLE t(v)");
        for (Object value : List.of(
                OffsetTime.parse("00:30:00.123456789+02:00"),
                OffsetTime.parse("23:00Z"),
                Duration.ofMinutes(90),
                Period.ofDays(3),
                Year.of(987),
                YearMonth.of(2026, 12),
                Thread.State.NEW,
                'x')) {
            run("REPLACE INTO t(rowid, v) VALUES(1, ?)", value);

            assertThat(firstRow("SELECT v FROM t").getObject(1, value.getClass()))
                    .isEqualTo(value);
        }
        assertThatThrownBy(() -> firstRow("SELECT 'soon'").getObject(1, Duration.class))
                .isInstanceOf(SQLDataException.class);
    }

    @Test
    void aFrameworksGuessOfTheTypeChangesNoValue() throws SQLException {
        statement.execute("CREATE TABLE t(b BOOLEAN, i INTERVAL, n INTEGER, p POINT, f INT)");
        new SimpleJdbcInsert(new SingleConnectionDataSource(connection, true))
                .withTableName("t")
                .execute(Map.of("b", "1", "i", "P1D", "n", "abc", "p", "1.5 2.5", "f", 2.75));

        assertThat(query("SELECT concat_ws(';', b, i, n, p, f) FROM t")).isEqualTo("1;P1D;abc;1.5 2.5;2.75");
    }

    private String sent(Object value, JDBCType type) throws SQLException {
        PreparedStatement select = connection.prepareStatement("SELECT quote(?)");
        select.setObject(1, value, type);
        return text(select.executeQuery());
    }

    @Test
    void convertsToTheNamedTypeOnlyWithoutLoss() throws SQLException {
        assertThat(sent("42", JDBCType.INTEGER)).isEqualTo("42");
        assertThat(sent("\u0663", JDBCType.INTEGER)).isEqualTo("'\u0663'"); // a digit for Java, but not for SQLite
        assertThat(sent("No", JDBCType.BOOLEAN)).isEqualTo("0");
        assertThat(sent("0.1", JDBCType.DOUBLE)).isEqualTo("0.1");
        assertThat(sent(Double.NaN, JDBCType.DOUBLE)).isEqualTo("NULL");
        assertThat(sent(Float.NEGATIVE_INFINITY, JDBCType.REAL)).startsWith("-9");
        assertThat(sent(Long.MAX_VALUE, JDBCType.DOUBLE)).isEqualTo("9223372036854775807");
        assertThat(sent(7, JDBCType.VARCHAR)).isEqualTo("'7'");
        assertThatThrownBy(() -> sent("maybe", JDBCType.BOOLEAN)).isInstanceOf(SQLDataException.class);
        assertThatThrownBy(() -> sent("abc", JDBCType.DOUBLE)).isInstanceOf(SQLDataException.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            VALUES(5), (7.95)                       | DOUBLE
            VALUES(NULL), (5)                       | INTEGER
            VALUES(5), (-5000000000)                | BIGINT
            VALUES(5), ('x')                        | VARCHAR
            VALUES(0.5), (9007199254740993)         | NUMERIC
            SELECT n FROM t UNION ALL SELECT 0.5    | DOUBLE
            """)
    void aColumnsTypeHoldsAllItsValues(String query, JDBCType type) throws SQLException {
        statement.execute("CREATE TABLE t(n INTEGER); INSERT INTO t VALUES(1)");

        assertThat(firstRow(query).getMetaData().getColumnType(1)).isEqualTo(type.getVendorTypeNumber());
    }

    @Test
    void looksBeyondTheFetchSizeForAComputedColumnsType() throws SQLException {
        statement.setFetchSize(1);
        ResultSet rows = statement.executeQuery("VALUES(1, 1), (2, 2), (3.5, 3)");

        assertThat(rows.getMetaData().getColumnType(1)).isEqualTo(Types.DOUBLE);
        assertThat(rows.getMetaData().getColumnType(2)).isEqualTo(Types.INTEGER);
        assertThat(text(rows)).isEqualTo("1 2 3.5");
    }
}
