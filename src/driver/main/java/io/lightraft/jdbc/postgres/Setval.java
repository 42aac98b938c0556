package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.syntax.Syntax.Query;
import io.lightraft.jdbc.syntax.Syntax.Select;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.ParsedSql;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The driver runs {@code setval} before its statement, so its arguments must not depend on that statement's rows. */
final class Setval {

    private static final Pattern MENTION = Pattern.compile("(?i)setval");

    private Setval() {}

    /** Moves the WITH and FROM of {@code SELECT setval('s', max(id)) FROM t} into the arguments. Refuses other calls for rows. */
    static String selfContained(String sql) throws SQLException {
        Optional<SyntaxTree> parsed =
                MENTION.matcher(sql).find() ? ParsedSql.of(sql).tree(Dialect.POSTGRESQL) : Optional.empty();
        if (parsed.isEmpty()) {
            return sql;
        }
        SyntaxTree tree = parsed.get();
        for (Select select : tree.root().all(Select.class)) {
            List<Call> calls = select.all(Call.class).stream()
                    .filter(call -> call.function().equals("SETVAL"))
                    .toList();
            boolean hasRows = select.from().isPresent() || select.where().isPresent();
            if (tree.root() instanceof Query query
                    && (hasRows || !query.with().isEmpty())
                    && query.arms().equals(List.of(select))
                    && select.items().size() == 1
                    && calls.equals(List.of(select.items().get(0).value()))
                    && calls.get(0).arguments().size() > 1) {
                return withSubqueries(tree, select, calls.get(0));
            } else if (hasRows && !calls.isEmpty()) {
                throw new Refusal(
                        tree.source(calls.get(0)), "Write SELECT setval(…) FROM …, with nothing else to select.");
            }
        }
        return sql;
    }

    /** The last row decides. Without a row the value is NULL, which changes nothing. */
    private static String withSubqueries(SyntaxTree tree, Select select, Call call) {
        Span item = select.items().get(0).span();
        List<Expression> arguments = call.arguments();
        String rows = "%sSELECT %s AS value_, %s AS is_called_ %s"
                .formatted(
                        tree.source(new Span(
                                tree.root().span().start(), select.span().start())),
                        tree.source(arguments.get(1)),
                        arguments.size() > 2 ? tree.source(arguments.get(2)) : "TRUE",
                        tree.source(new Span(item.end(), tree.root().span().end())));
        String last = " FROM (SELECT *, row_number() OVER () AS row_ FROM (" + rows + ") AS found_) AS numbered_"
                + " ORDER BY row_ DESC LIMIT 1)";
        return "SELECT setval(" + tree.source(arguments.get(0)) + ", (SELECT value_" + last + ", (SELECT is_called_"
                + last + ")" + tree.source(new Span(call.span().end(), item.end()));
    }
}
