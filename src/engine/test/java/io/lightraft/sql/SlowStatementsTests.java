package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.SlowStatements.SlowStatement;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SlowStatementsTests {

    private final SlowStatements statements = new SlowStatements(name -> false);
    private long now;

    private void slow(String sql, int together, long millis) {
        statements.add(
                sql,
                together,
                TimeUnit.MILLISECONDS.toNanos(millis),
                TimeUnit.MILLISECONDS.toNanos(100),
                "done",
                ++now);
    }

    @Test
    void countsWhatDiffersInConstantsAloneAsOne() {
        slow("SELECT * FROM t WHERE a = 1", 1, 1_500);
        slow("SELECT * FROM u", 1, 1_000);
        slow("SELECT * FROM t WHERE a = 2", 1, 2_500);
        assertThat(statements.newest())
                .containsExactly(
                        new SlowStatement(
                                "SELECT * FROM t WHERE a = ?", true, 1, 2, 4_000, 200L, 2_500, 3, "done", null),
                        new SlowStatement("SELECT * FROM u", true, 1, 1, 1_000, 100L, 1_000, 2, "done", null));
    }

    @Test
    void aStatementWithOthersBehindItIsAnotherOneThanThatAlone() {
        slow("DELETE FROM t", 1, 1_000);
        slow("DELETE FROM t", 7, 5_000);
        slow("DELETE FROM t", 8, 5_000);
        assertThat(statements.newest()).extracting(SlowStatement::together).containsExactly(8, 1);
    }

    @Test
    void keepsTheNewestByTheirTime() {
        slow("SELECT first", 1, 1_000);
        slow("SELECT second", 1, 1_000);
        for (int i = 0; i < SlowStatements.MAX_STATEMENTS - 1; i++) {
            slow("SELECT c" + i, 1, 1_000);
            slow("SELECT first", 1, 1_000);
        }
        List<SlowStatement> newest = statements.newest();
        assertThat(newest).hasSize(SlowStatements.MAX_STATEMENTS);
        assertThat(newest.get(0).sql()).isEqualTo("SELECT first");
        assertThat(newest).extracting(SlowStatement::sql).doesNotContain("SELECT second");
    }
}
