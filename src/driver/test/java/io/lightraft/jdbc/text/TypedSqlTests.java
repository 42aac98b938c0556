package io.lightraft.jdbc.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedSqlTests {

    private static final Map<String, List<String>> TABLES =
            Map.of("t", List.of("a", "generated", "b", "c"), "u", List.of("a", "b"));

    private static List<TableColumn> columns(String table) {
        return TABLES.getOrDefault(table, List.of()).stream()
                .map(name -> new TableColumn(
                        table,
                        name,
                        DeclaredType.of(name.equals("b") ? "TIMESTAMP" : "DECIMAL(9, 2)"),
                        name.equals("generated"),
                        false))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SELECT * FROM t WHERE a = ? AND ? <> b AND c IS NOT ?                       | t.a t.b t.c
            SELECT * FROM t x JOIN main.u AS y ON x.a = ? WHERE ? = y.b AND x.c > ?     | t.a u.b t.c
            SELECT a, b FROM u, t WHERE "c" NOT IN (?, ?) ORDER BY a, b                 | t.c t.c
            DELETE FROM t WHERE a IN (SELECT a FROM u WHERE b = ? OR c = ?) AND b = ?   | u.b t.c t.b
            WITH w AS (SELECT 1) SELECT * FROM w, json_each('[]'), t WHERE a = ?        | t.a
            UPDATE OR IGNORE t SET a = ?, b = :b WHERE c = ?                            | t.a t.b t.c
            UPDATE t SET (c, a) = (?, ?) FROM u WHERE u.b = ?                           | t.c t.a u.b
            INSERT INTO t(c, a) VALUES (?, ?), (f(1, 2), ?)                             | t.c t.a t.a
            INSERT INTO t VALUES (1, ?) ON CONFLICT DO UPDATE SET c = ?                 | t.b t.c
            INSERT INTO t(c, a) SELECT 1, ? FROM u WHERE b = ?                          | t.a u.b
            INSERT INTO u SELECT * FROM (VALUES (?, ?)) UNION SELECT 1, ? AS x          | u.a u.b u.b
            SELECT 1 FROM t WHERE a = coalesce(?, a) AND ifnull(b, ?) > (?)             | t.a t.b t.b
            SELECT 1 FROM t WHERE a = CASE WHEN ? THEN ? ELSE iif(?, ?, NULL) END       | t.a t.a
            SELECT CASE c WHEN ? THEN ? END, nullif(b, ?) FROM t                        | t.c t.b
            SELECT 1 FROM (SELECT b AS a FROM t) x WHERE x.a = ?                        | t.b
            SELECT max(b) newest FROM t HAVING newest > ?                               | t.b
            WITH u(a) AS (SELECT c FROM t UNION SELECT a FROM u) SELECT a = ? FROM u    | t.c
            SELECT 1 FROM t WHERE a = ? UNION SELECT 1 FROM u WHERE a = ?               | t.a u.a
            SELECT 1 FROM t WHERE a NOT BETWEEN ? AND ? OR ? BETWEEN b AND c            | t.a t.a t.b
            SELECT 1 FROM t WHERE (a, b) > (?, ?) OR (b, c) IN (VALUES (?, ?))          | t.a t.b t.b t.c
            SELECT 1 FROM (t JOIN u ON 1) WHERE t.a IS DISTINCT FROM ?                  | t.a
            SELECT ? IN (SELECT b FROM u)                                               | u.b
            SELECT 1 FROM t WHERE a = ? + 1 OR 1 + a = ? OR date(a) = ? OR a LIKE ?     | ''
            SELECT 1 FROM (SELECT date(a) AS a FROM t) WHERE a = ?                      | ''
            INSERT INTO t(a) VALUES (unhex(?, '-'))                                     | ''
            SELECT ?, lower(?) FROM t                                                   | ''
            = ? (                                                                       | ''
            """)
    void findsTheColumnOfEachParameter(String sql, String expected) throws SQLException {
        TypedSql typed = TypedSql.asWritten(ParsedSql.of(sql), TypedSqlTests::columns);

        assertThat(typed.parameters().stream()
                        .map(parameter -> parameter.target().column().toString())
                        .collect(Collectors.joining(" ")))
                .isEqualTo(expected);
    }

    @Test
    void invalidSqlIsLeftForSqliteToReport() {
        long seed = 1;
        Random random = new Random(seed);
        List<String> starts =
                List.of("", "SELECT", "INSERT INTO t", "INSERT INTO t VALUES (", "UPDATE t SET", "WITH w AS (");
        String[] words =
                ("( ( ) ) , , . = = * ; ? ?1 1.555 '2026-03-01' < / a b t w AS SELECT FROM WHERE VALUES SET IN IS NOT BETWEEN AND"
                                + " CASE WHEN THEN END coalesce nullif JOIN UNION INTO RETURNING")
                        .split(" ");
        DateTimes dateTimes = new DateTimes(ZoneOffset.UTC, /* asMillis= */ false);
        for (int i = 0; i < 20_000; i++) {
            String sql = random.ints(random.nextInt(14), 0, words.length)
                    .mapToObj(word -> words[word])
                    .collect(Collectors.joining(" ", starts.get(i % starts.size()) + " ", ""));

            assertThatCode(() -> TypedSql.declared(ParsedSql.of(sql), List.of(), TypedSqlTests::columns, dateTimes))
                    .as("seed %d: %s", seed, sql)
                    .doesNotThrowAnyException();
        }
    }
}
