package io.lightraft.sql.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatementShapeTests {

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            quoteCharacter = '§',
            value = {
                "SELECT * FROM t WHERE a = 'O''Hara' AND b > 4.5 ~ SELECT * FROM t WHERE a = ? AND b > ?",
                "SELECT 0x1F, 1e-5, 1E+5, .5, x'c0ffee', 12 ~ SELECT ?, ?, ?, ?, ?, ?",
                "SELECT a FROM t WHERE a IS NOT DISTINCT FROM 'x' ~ SELECT a FROM t WHERE a IS NOT DISTINCT FROM ?",
                "SELECT a1, t.b2 FROM t2 ~ SELECT a1, t.b2 FROM t2",
                "SELECT a /* of	Bob */ , b FROM t -- 7 ~ SELECT a , b FROM t",
                "SELECT \"a\" FROM \"t\" WHERE \"a\" = 1 AND \"b\" = 2 ~ SELECT \"a\" FROM \"t\" WHERE \"a\" = ? AND \"b\" = ?",
                "SELECT a FROM t WHERE a = \"Bob\" OR a LIKE \"B%\" ~ SELECT a FROM t WHERE a = ? OR a LIKE ?",
                "SELECT a FROM t, u WHERE t.a = \"u\".\"a\" ~ SELECT a FROM t, u WHERE t.a = \"u\".\"a\"",
                "SELECT count(*) AS 'all' FROM 't' ~ SELECT count(*) AS 'all' FROM 't'",
                "SELECT a, b FROM t GROUP BY 1, 2 ORDER BY 2 DESC, b + 1 LIMIT 5 "
                        + "~ SELECT a, b FROM t GROUP BY 1, 2 ORDER BY 2 DESC, b + ? LIMIT ?",
                "SELECT a, b FROM t GROUP BY 1 UNION SELECT 7, 8 ~ SELECT a, b FROM t GROUP BY 1 UNION SELECT ?, ?",
                "INSERT INTO t SELECT a FROM u ORDER BY 1 RETURNING a, 7 "
                        + "~ INSERT INTO t SELECT a FROM u ORDER BY 1 RETURNING a, ?",
                "SELECT a FROM t WHERE a IN (1, 2, 3) AND (\"b\" = 1) ~ SELECT a FROM t WHERE a IN (?) AND (\"b\" = ?)",
                "SELECT a FROM t WHERE a IN (SELECT b FROM u) ~ SELECT a FROM t WHERE a IN (SELECT b FROM u)",
                "INSERT INTO t(a, b) VALUES (1, 'x'), (2, \"y\") ~ INSERT INTO t(a, b) VALUES (?, ?)",
                "INSERT INTO t VALUES(1,'x'),(2,'y'),(3,NULL) ~ INSERT INTO t VALUES(?,?),(?,NULL)",
                "UPDATE t SET a = ?1, b = :b WHERE c = 9 ~ UPDATE t SET a = ?1, b = :b WHERE c = ?",
                "SELECT 'left open ~ SELECT ?",
                "SELECT [1], `2`, true, NULL ~ SELECT [1], `2`, true, NULL"
            })
    void hasAQuestionMarkForEachConstantAndNoComment(String sql, String shape) {
        assertThat(StatementShape.of(sql)).isEqualTo(new StatementShape(shape, true));
    }

    @Test
    void isShortHoweverManyRowsCome() {
        String rows =
                IntStream.range(0, 50_000).mapToObj(i -> "(" + i + ",'secret')").collect(Collectors.joining(","));
        StatementShape shape = StatementShape.of("INSERT INTO t VALUES" + rows);
        assertThat(shape.sql())
                .startsWith("INSERT INTO t VALUES(?,?)")
                .doesNotContain("secret")
                .hasSizeLessThan(100);
        assertThat(shape.whole()).isFalse();
    }

    @Test
    void hidesAConstantThatWasCutShort() {
        assertThat(StatementShape.of("UPDATE t SET a = 'secr").sql()).isEqualTo("UPDATE t SET a = ?");
        assertThat(StatementShape.of("UPDATE t SET a = x'00ff").sql()).isEqualTo("UPDATE t SET a = ?");
        assertThat(StatementShape.of("UPDATE t SET a = \"secr").sql()).isEqualTo("UPDATE t SET a = ?");
    }

    @Test
    void isCutWhereItIsTooLong() {
        String names = IntStream.range(0, 5_000).mapToObj(i -> "c" + i).collect(Collectors.joining(", "));
        StatementShape shape = StatementShape.of("SELECT " + names + " FROM t");
        assertThat(shape.sql()).hasSize(StatementShape.MAX_CHARACTERS);
        assertThat(shape.whole()).isFalse();
    }

    @Test
    void isEmptyIfAllThatIsReadIsAComment() {
        String sql = "/*" + " ".repeat(300_000) + "*/ SELECT 1";
        assertThat(StatementShape.of(sql)).isEqualTo(new StatementShape("", false));
    }

    /** The shape is computed after the write, so a stack overflow would make a successful write look failed. */
    @Test
    void aLongListIsOne() {
        String many = "SELECT * FROM t WHERE id IN (1" + ", 1".repeat(2_500) + ")";
        assertThat(StatementShape.of(many)).isEqualTo(StatementShape.of("SELECT * FROM t WHERE id IN (1, 2)"));
    }
}
