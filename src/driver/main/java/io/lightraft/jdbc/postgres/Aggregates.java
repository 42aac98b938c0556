package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Delete;
import io.lightraft.jdbc.syntax.Syntax.From;
import io.lightraft.jdbc.syntax.Syntax.Insert;
import io.lightraft.jdbc.syntax.Syntax.Join;
import io.lightraft.jdbc.syntax.Syntax.Select;
import io.lightraft.jdbc.syntax.Syntax.Update;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the aggregates over the rows of one query or write. An aggregate belongs to the innermost query whose columns it
 * names, even if it stands in a subquery.
 *
 * @param tables those of that query or write
 */
record Aggregates(Names names, Set<Span> tables) {

    static Aggregates of(Names names, Select select) {
        Set<Span> tables = new HashSet<>();
        select.from().ifPresent(from -> sort(from, tables, new ArrayList<>()));
        return new Aggregates(names, tables);
    }

    /** Refuses one outside a query's results, HAVING and ORDER BY, where SQLite may take it for a subquery's. */
    static void checkPlaces(Binding binding, Syntax node) throws SQLException {
        List<? extends Syntax> parts = switch (node) {
            case Select select -> {
                List<Syntax> ungrouped = new ArrayList<>(select.groupBy());
                select.from().ifPresent(ungrouped::add);
                select.where().ifPresent(ungrouped::add);
                yield ungrouped;
            }
            case Insert _ ->
                node.children().stream()
                        .filter(part -> !(part instanceof Syntax.Query))
                        .toList();
            case Update _, Delete _ -> node.children();
            default -> List.of();
        };
        if (parts.isEmpty()) {
            return;
        }
        Set<Span> tables = new HashSet<>();
        List<Syntax> clauses = new ArrayList<>();
        parts.forEach(part -> sort(part, tables, clauses));
        Aggregates own = new Aggregates(binding.names(), tables);
        for (Syntax clause : clauses) {
            for (Call call : clause.all(Call.class)) {
                if (own.includes(call, clause)) {
                    throw Invalid.statement(
                            Invalid.GROUPING,
                            binding.tree().source(call) + " is not allowed here, where its table's rows aren't grouped."
                                    + " Use HAVING, or a subquery that names a column of its own table.");
                }
            }
        }
    }

    private static void sort(Syntax part, Set<Span> tables, List<Syntax> clauses) {
        switch (part) {
            case From _, Join _ -> part.children().forEach(child -> sort(child, tables, clauses));
            case Syntax.Table _, Syntax.Derived _ -> tables.add(part.span());
            default -> clauses.add(part);
        }
    }

    static boolean isAggregate(Syntax node) {
        return node instanceof Call call
                && !call.isWindow()
                && Rewriter.isAggregate(call)
                && !call.function().matches("BM25|HIGHLIGHT|SNIPPET");
    }

    /** Whether a query's results have one. The columns of a subquery within an aggregate don't say whose it is. */
    boolean occurIn(List<? extends Syntax> results) throws SQLException {
        for (Syntax result : results) {
            for (Call call : result.all(Call.class)) {
                boolean namesNoColumn = isAggregate(call)
                        && !namesColumnOf(call, table -> !call.span().contains(table));
                if (namesNoColumn ? !isInSubquery(call, result) : includes(call, result)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean includes(Call call, Syntax clause) throws SQLException {
        return isAggregate(call) && namesColumnOf(call, tables::contains) && !isOfSubquery(call, clause);
    }

    /** Whether an aggregate combines the rows of a subquery, for which this query's columns are constants. */
    boolean isOfSubquery(Syntax aggregate, Syntax clause) throws SQLException {
        return namesColumnOf(
                aggregate,
                table -> clause.span().contains(table) && !aggregate.span().contains(table));
    }

    private static boolean isInSubquery(Syntax aggregate, Syntax clause) {
        return clause.all(Subquery.class).stream().anyMatch(rows -> rows.span().contains(aggregate.span()));
    }

    private boolean namesColumnOf(Syntax aggregate, Predicate<Span> table) throws SQLException {
        for (Reference name : aggregate.all(Reference.class)) {
            if (names.sourceOf(name).map(Syntax::span).filter(table).isPresent()) {
                return true;
            }
        }
        return false;
    }
}
