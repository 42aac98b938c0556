package io.lightraft.jdbc.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Reference;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SyntaxTreeTests {

    private static final Map<String, List<String>> TABLES =
            Map.of("t", List.of("a", "b", "id"), "u", List.of("a", "c"));

    private static SyntaxTree parse(String sql) throws SQLException {
        return SyntaxTree.parse(sql, Dialect.POSTGRESQL).orElseThrow();
    }

    private static Names names(SyntaxTree tree) {
        return new Names(tree, table -> TABLES.getOrDefault(table, List.of()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT ALL -1.5e-3, .5, 0x1F, x'00', :a, @b, $c, ?7, [a b], `c`, t.*, a 'label', end FROM main.t;",
                "SELECT a NOT NULL, a ISNULL, a IS NOT DISTINCT FROM b, a NOT IN u, a IN (), ~a COLLATE nocase FROM t",
                "SELECT count(DISTINCT a) FILTER (WHERE b) OVER w, group_concat(a ORDER BY b DESC NULLS LAST) FROM t"
                        + " WINDOW w AS (PARTITION BY a ROWS BETWEEN ? PRECEDING AND CURRENT ROW EXCLUDE TIES)",
                "SELECT 1 FROM (t NATURAL LEFT OUTER JOIN u), json_each(a) j, t x INDEXED BY i LIMIT 1, 2",
                "SELECT 1 FROM t x FOR NO KEY UPDATE OF x SKIP LOCKED",
                "EXPLAIN QUERY PLAN WITH RECURSIVE w(n) AS NOT MATERIALIZED (VALUES (1)) SELECT * FROM w",
                "(SELECT 1) UNION ALL (SELECT 2 FROM ((SELECT 3) EXCEPT (SELECT 4)) s) ORDER BY 1",
                "SELECT a::numeric(5, 2)::text, ARRAY[1]::int[], timestamp with time zone '2026-03-01' AT TIME ZONE 'UTC'",
                "SELECT extract(year FROM t.a), INTERVAL '1' DAY, a = ANY (SELECT 1), s.NEXTVAL /* a */",
                "INSERT OR IGNORE INTO t AS x (a) SELECT a FROM u ON CONFLICT (a DESC) WHERE b DO UPDATE SET (a, b) = (1, 2)"
                        + " ON CONFLICT DO NOTHING RETURNING *",
                "UPDATE ONLY t x SET a = DEFAULT FROM (VALUES (1)) v(n) WHERE a NOT LIKE 'a' ESCAPE '!'",
                "DELETE FROM t USING u WHERE t.a = u.a RETURNING a AS gone",
                "CREATE UNIQUE INDEX IF NOT EXISTS i ON t(lower(a), b DESC) WHERE a > 0",
                "CREATE TRIGGER g AFTER UPDATE OF a ON t WHEN new.a BEGIN SELECT RAISE(ABORT, 'no'); DELETE FROM u; END",
                "CREATE TEMP VIEW v(n) AS SELECT CASE a WHEN 1 THEN end END FROM t"
            })
    void childrenLieWithinTheirParentInTheOrderOfTheText(String sql) throws SQLException {
        for (Syntax node : parse(sql).root().all(Syntax.class)) {
            int position = node.span().start();
            for (Syntax child : node.children()) {
                assertThat(child.span().start()).isGreaterThanOrEqualTo(position);
                position = child.span().end();
            }
            assertThat(position).isLessThanOrEqualTo(node.span().end());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT", "SELECT 'a", "SELECT (1", "SELECT a[1]", "SELECT 1; SELECT 2", "SELECT $$a$$"})
    void aTextIsParsedAsAWholeOrNotAtAll(String sql) throws SQLException {
        assertThat(SyntaxTree.parse(sql, Dialect.POSTGRESQL)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"SQLITE, +", "POSTGRESQL, ||"})
    void eachDialectHasItsPrecedence(Dialect dialect, String outermost) throws SQLException {
        List<Binary> operations = SyntaxTree.parse("SELECT a || b + 1", dialect)
                .orElseThrow()
                .root()
                .all(Binary.class);

        assertThat(operations.get(1).operator()).isEqualTo(outermost);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SELECT a, c FROM t, u                                                 | t.a u.c
            SELECT (SELECT a + b + x.a FROM u) FROM t x                           | u.a t.b t.a
            SELECT n FROM (SELECT 1 n UNION SELECT 2) x, (SELECT 3 AS m) y        | 1 2
            SELECT 1 AS a FROM t WHERE a ORDER BY a                               | t.a 1
            WITH t(a) AS (SELECT * FROM u) SELECT a, c FROM t                     | u.a u.c
            SELECT (SELECT 1 FROM u, (SELECT a) s) FROM t                         | t.a
            SELECT (SELECT id FROM json_each(b)) FROM t                           | t.b
            INSERT INTO t SELECT a FROM u ON CONFLICT DO UPDATE SET a = excluded.b | u.a t.b
            """)
    void aNameMeansTheInnermostColumnThatHasIt(String sql, String expected) throws SQLException {
        SyntaxTree tree = parse(sql);
        Names names = names(tree);
        List<String> found = new ArrayList<>();

        for (Reference reference : tree.root().all(Reference.class)) {
            for (Names.Origin origin :
                    names.resolve(reference).map(Names.Column::origins).orElse(List.of())) {
                found.add(
                        origin instanceof Names.Stored stored
                                ? stored.table().name().text() + "." + stored.column()
                                : tree.source(((Names.Selected) origin).value()));
            }
        }

        assertThat(String.join(" ", found)).isEqualTo(expected);
    }

    @Test
    void aJoinReadsTheColumnsThatItMatches() throws SQLException {
        assertThat(names(parse("SELECT count(*), b FROM t NATURAL JOIN u")).readColumns())
                .map(read -> read.table().name().text() + "." + read.column())
                .containsExactlyInAnyOrder("t.a", "u.a", "t.b");
    }

    @Test
    @Tag("thorough")
    void nestingHasALimitAndChainsHaveNone() throws SQLException {
        int allowed = SyntaxTree.MAX_DEPTH - 1;

        assertThat(names(parse("SELECT a" + " OR a".repeat(50_000) + " FROM t")).readColumns())
                .hasSize(1);
        assertThat(names(parse("SELECT " + "(".repeat(allowed) + "a" + " OR b)".repeat(allowed) + " FROM t"))
                        .readColumns())
                .hasSize(2);
        for (String opening : List.of("(", "abs(", "(SELECT ", "NOT ", "CASE WHEN ", "a IN (")) {
            assertThatThrownBy(() -> parse("SELECT " + opening.repeat(100_000)))
                    .hasMessageContaining("nested too deeply");
        }
    }
}
