package io.lightraft.sql.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.text.LockingClause.Lock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** FOR UPDATE is taken out of a statement, and nothing that SQLite understands is mistaken for it. */
class LockingClauseTests {

    private static LockingClause of(String sql) {
        return LockingClause.of(sql, SqlHead.of(sql));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    FOR UPDATE                              | WAIT
                    for no key update                       | WAIT
                    FOR SHARE                               | WAIT
                    FOR KEY SHARE                           | WAIT
                    FOR /* all */ UPDATE                    | WAIT
                    FOR UPDATE SKIP LOCKED                  | WAIT
                    FOR UPDATE OF t                         | WAIT
                    FOR UPDATE OF main.t, "u v" SKIP LOCKED | WAIT
                    FOR UPDATE OF t FOR SHARE OF u          | WAIT
                    FOR UPDATE NOWAIT                       | NOWAIT
                    FOR SHARE OF t.a, u NOWAIT              | NOWAIT
                    """)
    void removesEveryFormOfTheClause(String clause, Lock lock) {
        assertThat(of("SELECT a FROM t " + clause)).isEqualTo(new LockingClause("SELECT a FROM t", lock));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    SELECT a FROM t FOR UPDATE LIMIT 1                        | SELECT a FROM t LIMIT 1
                    SELECT a FROM t LIMIT ? FOR UPDATE                        | SELECT a FROM t LIMIT ?
                    SELECT a FROM t FOR UPDATE -- why                         | SELECT a FROM t -- why
                    SELECT * FROM (SELECT a FROM t FOR UPDATE) x              | SELECT * FROM (SELECT a FROM t) x
                    WITH x AS (SELECT a FROM t FOR SHARE) SELECT * FROM x     | WITH x AS (SELECT a FROM t) SELECT * FROM x
                    DELETE FROM t WHERE a IN (SELECT 1 FOR UPDATE SKIP LOCKED) | DELETE FROM t WHERE a IN (SELECT 1)
                    INSERT INTO u SELECT a FROM t FOR SHARE                   | INSERT INTO u SELECT a FROM t
                    """)
    void keepsTheRestOfTheStatement(String sql, String rest) {
        assertThat(of(sql)).isEqualTo(new LockingClause(rest, Lock.WAIT));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT 'FOR UPDATE'",
                "SELECT 1 -- FOR UPDATE",
                "SELECT 1 AS \"for update\"",
                "SELECT for share",
                "SELECT a, for share FROM t",
                "SELECT * FROM for share",
                "SELECT * FROM t JOIN for share",
                "SELECT * FROM main.for share LIMIT 1",
                "CREATE TRIGGER x AFTER INSERT ON t FOR EACH ROW BEGIN SELECT 1; END"
            })
    void leavesNamesAndTextsAlone(String sql) {
        assertThat(of(sql)).isEqualTo(new LockingClause(sql, Lock.NONE));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "FOR",
                "FOR DELETE",
                "FOR KEY UPDATE",
                "FOR UPDATE OF",
                "FOR UPDATE OF t,",
                "FOR UPDATE OF 1",
                "FOR UPDATE SKIP",
                "FOR UPDATE WAIT 5",
                "FOR UPDATE ORDER BY a"
            })
    void leavesAMalformedClauseForSqliteToReject(String clause) {
        String sql = "SELECT a FROM t " + clause;

        assertThat(of(sql)).isEqualTo(new LockingClause(sql, Lock.NONE));
    }
}
