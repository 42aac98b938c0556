package io.lightraft.sql.transaction.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.lightraft.sql.transaction.report.TransactionReport.StatementConflicts;
import org.junit.jupiter.api.Test;

class ConflictCountsTests {

    private final ConflictCounts counts = new ConflictCounts(name -> false);

    @Test
    void listsTheMostFrequentStatementFirstWithoutItsConstants() {
        counts.add("SELECT a FROM rare", "changed", 1);
        counts.add("SELECT a FROM t WHERE name = 'ann'", "changed", 2);
        counts.add("SELECT a FROM t WHERE name = 'bob'", "changed", 3);

        assertThat(counts.report().statements())
                .extracting(StatementConflicts::sql, StatementConflicts::count, StatementConflicts::lastMillis)
                .containsExactly(tuple("SELECT a FROM t WHERE name = ?", 2L, 3L), tuple("SELECT a FROM rare", 1L, 1L));
    }

    @Test
    void conflictsWithoutAStatementAreCountedByCause() {
        counts.add("", "the schema has changed", 1);
        counts.add("", "it has read too much", 2);

        assertThat(counts.report().statements())
                .extracting(StatementConflicts::id)
                .hasSize(2)
                .doesNotHaveDuplicates();
    }

    @Test
    void aFullListKeepsTheStatementsThatStillConflictAndTheTotal() {
        for (int i = 0; i < 500; i++) {
            counts.add("SELECT a FROM hot", "changed", i);
            counts.add("SELECT a FROM t" + i, "changed", i);
        }

        assertThat(counts.report().count()).isEqualTo(1000);
        assertThat(counts.report().statements())
                .hasSize(ConflictCounts.MAX_STATEMENTS)
                .extracting(StatementConflicts::sql, StatementConflicts::count)
                .startsWith(tuple("SELECT a FROM hot", 500L))
                .contains(tuple("SELECT a FROM t499", 1L));
    }
}
