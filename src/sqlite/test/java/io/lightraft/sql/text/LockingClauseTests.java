package io.lightraft.sql.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.LockingExamples.Example;
import io.lightraft.sql.text.LockingClause.Lock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** FOR UPDATE is taken out of a statement, and nothing that SQLite understands is mistaken for it. */
class LockingClauseTests {

    @ParameterizedTest
    @MethodSource("io.lightraft.LockingExamples#all")
    void readsTheClauseAsTheDriverDoes(Example example) {
        assertThat(LockingClause.of(example.sql(), SqlHead.of(example.sql())))
                .isEqualTo(new LockingClause(example.rest(), Lock.valueOf(example.lock())));
    }
}
