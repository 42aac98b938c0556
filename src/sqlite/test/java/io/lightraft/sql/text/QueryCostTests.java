package io.lightraft.sql.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueryCostTests {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO t SELECT Snippet(f) FROM f",
                "INSERT INTO t SELECT \"snippet\"(f) FROM f",
                "INSERT INTO t SELECT [SNIPPET](f) FROM f",
                "INSERT INTO t SELECT a FROM f JOIN u ON snippet(f) = a"
            })
    void findsACallOfSnippet(String sql) {
        assertThat(callsSnippet(sql)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO snippet(a) VALUES('snippet(f)')",
                "INSERT INTO main.\"snippet\"(a) VALUES(1)",
                "CREATE TABLE IF NOT EXISTS snippet(a)",
                "CREATE UNIQUE INDEX i ON snippet(a)"
            })
    void doesNotTakeATableForACall(String sql) {
        assertThat(callsSnippet(sql)).isFalse();
    }

    private static boolean callsSnippet(String sql) {
        return QueryCost.of(sql, name -> QueryCost.NONE).callsSnippet();
    }
}
