package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Star;
import io.lightraft.jdbc.syntax.Names;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Syntax.Select;
import java.sql.SQLException;
import java.util.IdentityHashMap;
import java.util.List;

/** Lets GROUP BY use cheaper SQL that makes the same groups as a value does. */
final class GroupKeys {

    private final IdentityHashMap<Expression, String> keys = new IdentityHashMap<>();

    void put(Expression value, String key) {
        keys.put(value, key);
    }

    /** Call it once the query's expressions have been printed. */
    void use(Select select, Names names, Rewriter out) throws SQLException {
        for (Expression term : keys.isEmpty() ? List.<Expression>of() : select.grouping()) {
            String key = keys.get(meaning(term, select, names));
            if (key != null) {
                out.replace(term, key);
            }
        }
    }

    /** Returns the selected value for which a position or an alias stands. */
    private static Expression meaning(Expression term, Select select, Names names) throws SQLException {
        if (select.items().stream().anyMatch(item -> item.value() instanceof Star)) {
            return term;
        }
        List<Names.Origin> origins = term instanceof Reference alias
                ? names.resolve(alias).map(Names.Column::origins).orElse(List.of())
                : List.of();
        for (int i = 0; i < select.items().size(); i++) {
            Expression value = select.items().get(i).value();
            boolean isPosition = term instanceof Literal number
                    && number.kind() == Literal.Kind.INTEGER
                    && number.value().equals(String.valueOf(i + 1));
            boolean isAlias = origins.size() == 1
                    && origins.get(0) instanceof Names.Selected selected
                    && selected.value().span().equals(value.span());
            if (isPosition || isAlias) {
                return value;
            }
        }
        return term;
    }
}
