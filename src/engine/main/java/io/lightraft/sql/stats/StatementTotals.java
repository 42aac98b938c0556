package io.lightraft.sql.stats;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the statements of one shape have cost.
 *
 * @param sql the text without its constants
 * @param whole false if the text was cut short
 * @param runningMillis the time that they ran, with their replays
 * @param waitingMillis the rest of their clients' time: waiting for locks, for the shared writer, and for other nodes
 * @param rows how many rows they returned or changed
 * @param translated the shape that SQLite runs, for its plan; null if the driver has not changed the statement
 */
public record StatementTotals(
        String sql,
        boolean whole,
        long calls,
        double runningMillis,
        double waitingMillis,
        long rows,
        @Nullable String translated) {

    public StatementTotals(
            String sql, boolean whole, long calls, double runningMillis, double waitingMillis, long rows) {
        this(sql, whole, calls, runningMillis, waitingMillis, rows, null);
    }

    /** Adds up those of the same shape. The one that ran longest comes first. */
    public static List<StatementTotals> sum(Stream<StatementTotals> parts) {
        return parts
                .collect(Collectors.toMap(StatementTotals::sql, Function.identity(), StatementTotals::plus))
                .values()
                .stream()
                .sorted(Comparator.comparingDouble(StatementTotals::runningMillis)
                        .reversed()
                        .thenComparing(StatementTotals::sql))
                .toList();
    }

    private StatementTotals plus(StatementTotals other) {
        return new StatementTotals(
                sql,
                whole && other.whole,
                calls + other.calls,
                runningMillis + other.runningMillis,
                waitingMillis + other.waitingMillis,
                rows + other.rows,
                translated != null ? translated : other.translated);
    }
}
