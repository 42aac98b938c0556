package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Row;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Upsert;
import io.lightraft.jdbc.text.Writes;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The keys that the rows of an upsert's VALUES have, as far as they are constants. PostgreSQL refuses to change a row
 * twice, where SQLite lets the last value win.
 *
 * @param rows a parameter or literal for each column of the key
 */
record RepeatedKeys(List<List<Expression>> rows) {

    static final RepeatedKeys NONE = new RepeatedKeys(List.of());

    static RepeatedKeys of(Syntax statement, Writes writes) {
        if (!(statement instanceof Syntax.Insert insert)
                || insert.upserts().size() != 1
                || !(insert.rows().map(query -> query.arms().get(0)).orElse(insert) instanceof Syntax.Values values)
                || values.rows().size() < 2) {
            return NONE;
        }
        Upsert upsert = insert.upserts().get(0);
        if (upsert.assignments().isEmpty()
                || upsert.where().isPresent()
                || upsert.target().isEmpty()) {
            return NONE;
        }
        IdentityHashMap<Expression, String> columns = new IdentityHashMap<>();
        writes.values.forEach(
                stored -> columns.put(stored.value(), stored.column().name()));
        List<List<Expression>> rows = new ArrayList<>();
        for (Row row : values.rows()) {
            List<Expression> key = row.items().stream()
                    .filter(value -> upsert.target().stream()
                            .anyMatch(term -> term instanceof Reference name
                                    && name.name().is(columns.getOrDefault(value, ""))))
                    .map(value -> value instanceof Cast cast ? cast.value() : value)
                    .filter(value -> value instanceof Parameter
                            || (value instanceof Literal
                                    && !value.isLiteral(Literal.Kind.NULL)
                                    && !value.isLiteral(Literal.Kind.DEFAULT)))
                    .toList();
            if (key.size() == upsert.target().size()) {
                rows.add(key);
            }
        }
        return new RepeatedKeys(rows);
    }

    /** @param values gives the program's value for the number of a parameter */
    void refuse(IntFunction<@Nullable Object> values) throws SQLException {
        if (rows.isEmpty()) {
            return;
        }
        Set<List<Object>> seen = new HashSet<>();
        for (List<Expression> row : rows) {
            List<Object> key = new ArrayList<>();
            for (Expression part : row) {
                Object value = part instanceof Parameter parameter
                        ? values.apply(parameter.number())
                        : ((Literal) part).value();
                if (value != null) {
                    key.add(value instanceof Number ? value.toString() : value);
                }
            }
            if (key.size() == row.size() && !seen.add(key)) {
                throw new SQLException(
                        "ON CONFLICT DO UPDATE cannot affect a row a second time. Give each key only once in VALUES.",
                        "21000");
            }
        }
    }
}
