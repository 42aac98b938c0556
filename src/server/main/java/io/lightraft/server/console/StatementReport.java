package io.lightraft.server.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.Deadline;
import io.lightraft.sql.QueryPlans;
import io.lightraft.sql.stats.PlanLine;
import io.lightraft.sql.stats.StatementStats;
import io.lightraft.sql.stats.StatementTotals;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The statements of all nodes by their shape.
 *
 * @param unanswered the members that gave no answer, and whose counts are missing
 * @param statements the one that ran longest first
 */
public record StatementReport(List<NodeId> unanswered, List<Statement> statements) {

    /** For all plans together. The statements that ran longest get theirs first. */
    private static final Duration PLANNING_TIME = Duration.ofSeconds(3);

    /**
     * A {@link StatementTotals} with its plan in the current schema.
     *
     * @param scans whether the plan goes through a whole table of the application; null without a plan
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Statement(
            String sql,
            boolean whole,
            long calls,
            double runningMillis,
            double waitingMillis,
            long rows,
            @Nullable Boolean scans,
            @Nullable List<PlanLine> plan,
            @Nullable String translated) {}

    /** Adds up the counts of the nodes. */
    static StatementReport of(List<NodeId> unanswered, Stream<StatementTotals> counts, QueryPlans plans) {
        Deadline deadline = Deadline.in(PLANNING_TIME);
        return new StatementReport(
                unanswered,
                StatementTotals.sum(counts).stream()
                        .limit(StatementStats.MAX_SHAPES)
                        .map(totals -> withPlan(totals, plans, deadline))
                        .toList());
    }

    private static Statement withPlan(StatementTotals totals, QueryPlans plans, Deadline deadline) {
        String sql = Objects.requireNonNullElse(totals.translated(), totals.sql());
        Optional<List<PlanLine>> plan =
                totals.whole() && !deadline.hasPassed() ? plans.of(sql, deadline.remaining()) : Optional.empty();
        return new Statement(
                totals.sql(),
                totals.whole(),
                totals.calls(),
                rounded(totals.runningMillis()),
                rounded(totals.waitingMillis()),
                totals.rows(),
                plan.map(lines -> plans.scansApplicationTable(sql, lines)).orElse(null),
                plan.orElse(null),
                totals.translated());
    }

    private static double rounded(double millis) {
        return Math.rint(millis * 1_000) / 1_000;
    }
}
