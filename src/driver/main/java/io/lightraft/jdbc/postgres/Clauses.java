package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Expression.Unary;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Delete;
import io.lightraft.jdbc.syntax.Syntax.Derived;
import io.lightraft.jdbc.syntax.Syntax.From;
import io.lightraft.jdbc.syntax.Syntax.Item;
import io.lightraft.jdbc.syntax.Syntax.Join;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.syntax.Syntax.Select;
import io.lightraft.jdbc.syntax.Syntax.Table;
import io.lightraft.jdbc.syntax.Syntax.Update;
import io.lightraft.jdbc.text.QueryColumns;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Respells the clauses that SQLite has in another form. */
final class Clauses {

    private final Rewriter out;

    Clauses(Rewriter out) {
        this.out = out;
    }

    /** Respells a node. Call it for each, from the inside out. */
    void respell(Syntax node) throws SQLException {
        QueryColumns.fixRandomValues(node, out);
        if (node instanceof Select select && select.items().isEmpty()) { // as in EXISTS (SELECT FROM t)
            Span rest = select.from().orElseThrow().span().through(select.span());
            out.replace(select, "SELECT NULL FROM " + out.sql(rest));
        } else if (node instanceof Select select) {
            labelColumns(select);
        } else if (node instanceof Query query) {
            groupArms(query);
        } else if (node instanceof From from) {
            groupOuterJoins(from.joins());
        } else if (node instanceof Derived derived
                && !derived.columns().isEmpty()
                && derived.rows() instanceof Subquery) {
            nameColumns(derived);
        } else if (node instanceof Syntax.Insert insert) {
            respellInsert(insert);
        } else if (node instanceof Update update) {
            respellTarget(update.table());
        } else if (node instanceof Delete delete) {
            respellTarget(delete.table());
            respellUsing(delete);
        }
    }

    /** PostgreSQL names a column after its function, and SQLite after its text. A map of a row would lose one of two alike. */
    private void labelColumns(Select select) throws SQLException {
        List<String> labels = select.items().stream().map(Clauses::label).toList();
        Map<String, Integer> counts = new HashMap<>();
        labels.forEach(label -> counts.merge(label, 1, Integer::sum));
        for (int i = 0; i < labels.size(); i++) {
            if (!labels.get(i).isEmpty() && counts.getOrDefault(labels.get(i), 0) == 1) {
                out.wrap(select.items().get(i), "", " AS " + SqlNames.quote(labels.get(i)));
            }
        }
    }

    /** Returns "" unless the item has no alias, and is a call, EXISTS, a cast, or a subquery of one. */
    static String label(Item item) {
        Expression value = item.value();
        if (item.alias().isPresent()) {
            return "";
        } else if (value instanceof Unary unary && unary.operator().equals("EXISTS")) {
            return "exists";
        } else if (value instanceof Subquery rows && rows.query().arms().get(0) instanceof Select select) {
            return select.items().stream().findFirst().map(Clauses::label).orElse("");
        }
        boolean isNamed = value instanceof Call || value instanceof Cast;
        return isNamed ? Names.label(value).toLowerCase(Locale.ROOT) : "";
    }

    /** SQLite has no parentheses around an arm, and computes INTERSECT in its turn, where PostgreSQL does it first. */
    private void groupArms(Query query) throws SQLException {
        List<Syntax> arms = query.arms();
        for (Syntax arm : arms) {
            if (arm instanceof Subquery) {
                out.wrap(arm, "SELECT * FROM ", "");
            }
        }
        int first = 0;
        for (int last = 0; last < arms.size(); last++) {
            if (last == arms.size() - 1 || !query.operators().get(last).equals("INTERSECT")) {
                if (first > 0 && first < last) {
                    Span run = arms.get(first).span().through(arms.get(last).span());
                    out.replace(run, "SELECT * FROM (" + out.sql(run) + ") WHERE TRUE");
                }
                first = last + 1;
            }
        }
    }

    /** SQLite joins at a comma in its turn, and PostgreSQL last. That matters to a join that keeps its right side. */
    private void groupOuterJoins(List<Join> joins) throws SQLException {
        int last = joins.size() - 1;
        for (int first = last; first > 0; first--) {
            if (joins.get(first).words().contains(",")) {
                if (joins.subList(first, last + 1).stream()
                        .anyMatch(join ->
                                join.words().contains("RIGHT") || join.words().contains("FULL"))) {
                    Span run = joins.get(first).span().through(joins.get(last).span());
                    out.replace(run, "(" + out.sql(run) + ")");
                }
                last = first - 1;
            }
        }
    }

    /** In {@code (VALUES …) AS v(a, b)} the alias names the columns. SQLite has that only in WITH. */
    private void nameColumns(Derived derived) throws SQLException {
        Span names = derived.columns()
                .get(0)
                .span()
                .through(derived.columns().get(derived.columns().size() - 1).span());
        out.replace(
                derived,
                "(WITH named_columns(%s) AS %s SELECT * FROM named_columns) AS %s"
                        .formatted(
                                out.sql(names),
                                out.sql(derived.rows()),
                                out.sql(derived.alias().orElseThrow().span())));
    }

    private void respellInsert(Syntax.Insert insert) throws SQLException {
        if (insert.overriding().isPresent()) {
            out.replace(insert.overriding().get(), "");
        }
        if (insert.rows().isPresent() && !insert.upserts().isEmpty()) {
            Query rows = insert.rows().get();
            Syntax last = rows.arms().get(rows.arms().size() - 1);
            Optional<? extends Syntax> source = last instanceof Select select
                    ? select.from()
                    : Optional.of(last).filter(Subquery.class::isInstance);
            boolean endsWithSource = source.filter(
                            from -> from.span().end() == rows.span().end())
                    .isPresent();
            if (endsWithSource && !out.sql(rows).matches("(?s).*\\) WHERE (1|TRUE)")) { // unless it has been wrapped
                out.wrap(rows, "", " WHERE TRUE"); // SQLite would take the upsert's ON for a join's
            }
        }
    }

    /** SQLite has no ONLY, and needs AS before the alias of the table that is changed. */
    private void respellTarget(Table table) throws SQLException {
        String name = out.sql(table.name().whole());
        out.replace(
                table,
                table.alias().isPresent()
                        ? name + " AS " + out.sql(table.alias().get().span())
                        : name);
    }

    private void respellUsing(Delete delete) throws SQLException {
        if (delete.using().isPresent()) {
            Span sources = delete.using().get().span();
            Span rows = sources.through(delete.where().map(Syntax::span).orElse(sources));
            out.replace(
                    new Span(delete.table().span().end(), rows.end()),
                    " WHERE EXISTS (SELECT 1 FROM " + out.sql(rows) + ")");
        }
    }
}
