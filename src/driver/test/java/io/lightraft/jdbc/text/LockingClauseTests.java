package io.lightraft.jdbc.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.LockingExamples.Example;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** FOR UPDATE is taken out of a statement, and nothing that SQLite understands is mistaken for it. */
class LockingClauseTests {

    @ParameterizedTest
    @MethodSource("io.lightraft.LockingExamples#all")
    void readsTheClauseAsTheServerDoes(Example example) {
        assertThat(LockingClause.removeFrom(example.sql())).isEqualTo(example.rest());
        assertThat(LockingClause.isIn(example.sql())).isEqualTo(!example.lock().equals("NONE"));
        assertThat(LockingClause.isNoWait(example.sql()))
                .isEqualTo(example.lock().equals("NOWAIT"));
    }

    @Test
    void aQueryWithTheClauseIsALockingRead() {
        assertThat(SqlKind.of("SELECT * FROM t FOR UPDATE LIMIT 1")).isEqualTo(SqlKind.LOCKING_READ);
        assertThat(SqlKind.of("SELECT * FROM t FOR SHARE;")).isEqualTo(SqlKind.LOCKING_READ);
        assertThat(SqlKind.of("SELECT * FROM t FOR SHARE OF t WAIT 0.25")).isEqualTo(SqlKind.LOCKING_READ);
        assertThat(SqlKind.of("SELECT * FROM t AS for")).isEqualTo(SqlKind.READ);
        assertThat(SqlKind.of("INSERT INTO u SELECT * FROM t FOR SHARE")).isEqualTo(SqlKind.WRITE);
    }
}
