package io.lightraft.jdbc.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which queries the driver takes for locking reads. */
class LockingClauseTests {

    private static final String QUERY = "SELECT * FROM t ";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "FOR UPDATE",
                "for\nshare;",
                "FOR NO KEY UPDATE NOWAIT",
                "FOR KEY SHARE -- why",
                "FOR UPDATE OF t, main.\"other table\" SKIP LOCKED"
            })
    void findsTheClauseAtTheEndOfAQuery(String clause) {
        assertThat(SqlKind.of(QUERY + clause)).isEqualTo(SqlKind.LOCKING_READ);
        assertThat(LockingClause.removeFrom(QUERY + clause)).isEqualTo(QUERY);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"WHERE v = 'for update'", "-- FOR UPDATE", "AS for", "ORDER BY format", "FOR UPDATE LIMIT 1"})
    void leavesOtherQueriesAlone(String end) {
        assertThat(SqlKind.of(QUERY + end)).isEqualTo(SqlKind.READ);
        assertThat(LockingClause.removeFrom(QUERY + end)).isEqualTo(QUERY + end);
    }
}
