package io.lightraft.jdbc.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParameterTargetsTests {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SELECT * FROM t WHERE a = ? AND ? <> b AND c IS NOT ?                       | [t].a [t].b [t].c
            SELECT * FROM t x JOIN main.u AS y ON x.a = ? WHERE ? = y.b AND t.c > ?     | [t].a [u].b [t].c
            SELECT a, b FROM t, u WHERE "a" NOT IN (?, ?) ORDER BY a, b                 | [t, u].a [t, u].a
            DELETE FROM t WHERE a IN (SELECT a FROM u WHERE b = ?) AND c = ?            | [u, t].b [t].c
            WITH w AS (SELECT 1) SELECT * FROM w, json_each('[]'), t WHERE a = ?        | [t].a
            UPDATE OR IGNORE t SET a = ?, b = :b WHERE c = ?                            | [t].a [t].b [t].c
            INSERT INTO t(c, a) VALUES (?, ?), (f(1, 2), ?)                             | [t].c [t].a [t].a
            INSERT INTO t VALUES (1, ?) ON CONFLICT DO UPDATE SET c = ?                 | [t].b [t].c
            INSERT INTO t(c, a) SELECT 1, ? FROM u WHERE b = ?                          | [t].a [u, t].b
            INSERT INTO t(a) VALUES (unhex(?, '-'))                                     | ''
            SELECT ?, lower(?) FROM t                                                   | ''
            = ? (                                                                       | ''
            """)
    void findsTheColumnOfEachParameter(String sql, String expected) {
        Map<Integer, ParameterTarget> targets = new TreeMap<>(ParameterTargets.of(sql));

        assertThat(targets.values().stream()
                        .map(target -> target.tables() + "."
                                + target.among(List.of("a", "b", "c"), Set.of()).orElseThrow())
                        .collect(Collectors.joining(" ")))
                .isEqualTo(expected);
    }

    @Test
    void anInsertWithoutColumnsHasNoValueForAGeneratedOne() {
        ParameterTarget second =
                ParameterTargets.of("INSERT INTO t VALUES (?, ?)").get(2);

        assertThat(second.among(List.of("a", "b", "c"), Set.of("b"))).contains("c");
    }
}
