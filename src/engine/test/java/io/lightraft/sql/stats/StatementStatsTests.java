package io.lightraft.sql.stats;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.TextCache;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StatementStatsTests {

    private static final long MILLI = 1_000_000;

    private final StatementStats stats = new StatementStats(name -> false);

    private void call(String sql, long runningMillis, long waitingMillis, long rows) {
        stats.addCall(SqlText.parse(sql), runningMillis * MILLI, waitingMillis * MILLI, rows);
    }

    @Test
    void statementsThatDifferInTheirValuesAreCountedAsOneWithoutThem() {
        call("SELECT * FROM t WHERE name = 'Ann' AND id IN (1, 2) -- for Bob", 3, 1, 2);
        call("SELECT * FROM t WHERE name = ? AND id IN (?, ?, ?)", 4, 0, 1);
        call("SELECT * FROM t WHERE name = '" + "x".repeat(TextCache.MAX_TEXT_CHARS) + "' AND id IN (1)", 5, 0, 0);

        assertThat(stats.totals())
                .containsExactly(
                        new StatementTotals("SELECT * FROM t WHERE name = ? AND id IN (?)", true, 3, 12, 1, 3));
    }

    @Test
    void aQueryThatLocksIsAnotherShapeThanOneThatDoesNot() {
        call("SELECT * FROM t FOR UPDATE", 1, 0, 0);
        call("SELECT * FROM t", 1, 0, 0);

        assertThat(stats.totals())
                .extracting(StatementTotals::sql)
                .containsExactlyInAnyOrder("SELECT * FROM t FOR UPDATE", "SELECT * FROM t");
    }

    @Test
    void aFloodOfShapesTakesBoundedMemoryAndLeavesTheExpensiveOnes() {
        call("SELECT slow", 1_000, 0, 0);
        call("SELECT blocked", 0, 1_000, 0);
        for (int i = 0; i < 5 * StatementStats.MAX_SHAPES; i++) {
            call("SELECT c" + i, 1, 0, 0);
        }

        assertThat(stats.totals())
                .hasSizeLessThanOrEqualTo(StatementStats.MAX_SHAPES)
                .extracting(StatementTotals::sql)
                .contains("SELECT slow", "SELECT blocked");
    }

    @Test
    void aShapeThatWasDroppedIsCountedAgainWhenItReturns() {
        call("SELECT cheap", 0, 0, 0);
        for (int i = 0; i < StatementStats.MAX_SHAPES; i++) {
            call("SELECT c" + i, 1, 0, 0);
        }
        call("SELECT cheap", 7, 0, 0);

        assertThat(stats.totals()).contains(new StatementTotals("SELECT cheap", true, 1, 7, 0, 0));
    }

    @Test
    void theSumOfSeveralNodesIsSortedByRunningTimeSoThatALocksVictimIsNotOnTop() {
        assertThat(StatementTotals.sum(Stream.of(
                        new StatementTotals("victim", true, 1, 5, 9_000, 1),
                        new StatementTotals("scan", true, 2, 4, 1, 10),
                        new StatementTotals("scan", true, 0, 3, 0, 0))))
                .containsExactly(
                        new StatementTotals("scan", true, 2, 7, 1, 10),
                        new StatementTotals("victim", true, 1, 5, 9_000, 1));
    }
}
