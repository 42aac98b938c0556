package io.lightraft.sql.stats;

import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A row of {@code EXPLAIN QUERY PLAN}.
 *
 * @param parent the id of the line above it in the tree; 0 at the top
 */
public record PlanLine(long id, long parent, String detail) {

    private static final Pattern SUBQUERY = Pattern.compile("^(CO-ROUTINE|MATERIALIZE) ");

    private static final Pattern AROUND_TABLE = Pattern.compile("^(SCAN|SEARCH) (main\\.)?| (USING|LEFT-JOIN).*");

    /** Constants, subqueries and virtual tables are "scanned" too, but no index would help. */
    private static final Pattern NO_TABLE =
            Pattern.compile("SCAN (\\(.*|(\\d+ )?CONSTANT ROWS?|\\d+-ROW VALUES CLAUSE|.* VIRTUAL TABLE .*)");

    /** Whether a plan goes through a whole table or index, also if only to build a temporary index. */
    public static boolean scansTable(List<PlanLine> plan) {
        Set<String> scansOfSubqueries = plan.stream()
                .map(line -> SUBQUERY.matcher(line.detail))
                .filter(Matcher::find)
                .map(matcher -> matcher.replaceFirst("SCAN "))
                .collect(Collectors.toSet());
        return plan.stream().anyMatch(line -> line.readsAllRows() && !scansOfSubqueries.contains(line.detail));
    }

    /** Returns the table or alias that the line reads, if it reads one. */
    public String table() {
        return AROUND_TABLE.matcher(detail).replaceAll("");
    }

    private boolean readsAllRows() {
        return detail.startsWith("SCAN ") ? !NO_TABLE.matcher(detail).matches() : detail.contains(" USING AUTOMATIC ");
    }
}
