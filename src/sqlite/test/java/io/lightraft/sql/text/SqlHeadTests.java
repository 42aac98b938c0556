package io.lightraft.sql.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlHeadTests {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            WITH replace AS (SELECT * FROM x) DELETE FROM t                     | DELETE  | t  | x
            WITH RECURSIVE replace(a) AS (SELECT a FROM x) UPDATE t SET a = 1   | UPDATE  | t  | x
            WITH a AS (SELECT 1), replace AS (SELECT * FROM x) SELECT * FROM a  | SELECT  |    | x
            WITH a AS MATERIALIZED (SELECT replace(1, 2, 3)) REPLACE INTO t(a)  | REPLACE | t  | t
            WITH a(b) AS (VALUES(1)) INSERT OR REPLACE INTO main.t SELECT b     | INSERT  | t  | t
            UPDATE if SET a = 1                                                 | UPDATE  | if | a
            DELETE FROM if WHERE a                                              | DELETE  | if | a
            INSERT INTO if AS i VALUES(1)                                       | INSERT  | if | i
            CREATE TABLE IF NOT EXISTS t(a)                                     | CREATE  | t  | t
            DROP TABLE IF EXISTS t                                              | DROP    | t  | t
            """)
    void tellsNamesFromKeywordsExceptUnderOlderRules(String sql, String verb, String table, String olderTable) {
        assertThat(SqlHead.of(sql).verb()).isEqualTo(verb);
        assertThat(SqlHead.of(sql).table()).isEqualTo(table);
        assertThat(SqlHead.ofOlderRules(sql).table()).isEqualTo(olderTable);
    }
}
