package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Expression.Row;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Upsert;
import io.lightraft.jdbc.text.LockingClause;
import io.lightraft.jdbc.text.TableColumn;
import io.lightraft.jdbc.text.TypedSql;
import io.lightraft.jdbc.text.Writes;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The keys that the rows of an upsert's VALUES have, as far as they are constants. PostgreSQL refuses to change a row
 * twice, where SQLite lets the last value win. The rows of a query are known only on the node; see {@link #guardQuery}.
 *
 * @param rows a parameter or literal for each column of the key
 */
public record RepeatedKeys(List<List<Expression>> rows) {

    static final RepeatedKeys NONE = new RepeatedKeys(List.of());

    private static final String STATE = "21000";
    private static final String MESSAGE =
            "ON CONFLICT DO UPDATE cannot affect a row a second time. Insert each key only once.";

    /** Returns the clause that changes a row for each repeated key. */
    private static Optional<Upsert> upsertOf(Syntax.Insert insert) {
        return insert.upserts().stream()
                .findFirst()
                .filter(upsert -> insert.upserts().size() == 1
                        && !upsert.assignments().isEmpty()
                        && upsert.where().isEmpty()
                        && !upsert.target().isEmpty());
    }

    /** Makes an upsert fail if its query gives a key twice. Call it when that query has been printed. */
    static void guardQuery(Syntax.Insert insert, Writes writes, Binding binding, Rewriter out) throws SQLException {
        Upsert upsert = upsertOf(insert).orElse(null);
        Writes.StoredQuery stored = writes.queries.stream()
                .filter(query -> insert.rows()
                        .map(Syntax::span)
                        .equals(Optional.of(query.query().span())))
                .findFirst()
                .orElse(null);
        if (upsert == null || stored == null) {
            return;
        }
        List<String> columns = new ArrayList<>();
        List<String> key = new ArrayList<>();
        for (TableColumn column : stored.columns()) {
            columns.add("c" + (columns.size() + 1));
            if (isInTarget(upsert, column.name())) {
                key.add(columns.getLast());
            }
        }
        String written = binding.tree().source(stored.query());
        // A query that locks its rows must keep its form, by which the node knows them.
        if (key.size() == upsert.target().size()
                && binding.names().columns(stored.query()).size() == columns.size()
                && LockingClause.removeFrom(written).equals(written)) {
            out.wrap(
                    stored.query(),
                    "WITH upserted_(" + String.join(", ", columns) + ") AS MATERIALIZED (",
                    (") SELECT * FROM upserted_ WHERE iif(EXISTS (SELECT 1 FROM upserted_ WHERE %s NOT NULL"
                                    + " GROUP BY %s HAVING count(*) > 1), %s, 1)")
                            .formatted(
                                    String.join(" NOT NULL AND ", key),
                                    String.join(", ", key),
                                    Failures.raise(STATE, MESSAGE)));
        }
    }

    private static boolean isInTarget(Upsert upsert, String column) {
        return upsert.target().stream()
                .anyMatch(term -> term instanceof Reference name && name.name().is(column));
    }

    static RepeatedKeys of(Syntax statement, Writes writes) {
        if (!(statement instanceof Syntax.Insert insert)
                || upsertOf(insert).isEmpty()
                || !(insert.rows().map(query -> query.arms().get(0)).orElse(insert) instanceof Syntax.Values values)
                || values.rows().size() < 2) {
            return NONE;
        }
        Upsert upsert = insert.upserts().get(0);
        IdentityHashMap<Expression, String> columns = new IdentityHashMap<>();
        writes.values.forEach(
                stored -> columns.put(stored.value(), stored.column().name()));
        List<List<Expression>> rows = new ArrayList<>();
        for (Row row : values.rows()) {
            List<Expression> key = row.items().stream()
                    .filter(value -> isInTarget(upsert, columns.getOrDefault(value, "")))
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

    /** Fails if two rows have one key. It takes the values as they are sent, in the forms of their columns. */
    public void refuse(List<TypedSql.Parameter> parameters, List<@Nullable Object> sent) throws SQLException {
        if (rows.isEmpty()) {
            return;
        }
        Map<Integer, @Nullable Object> values = new HashMap<>();
        parameters.stream()
                .filter(use -> use.sent() < sent.size())
                .forEach(use -> values.putIfAbsent(use.given() + 1, sent.get(use.sent())));
        Set<List<Object>> seen = new HashSet<>();
        for (List<Expression> row : rows) {
            List<Object> key = new ArrayList<>();
            for (Expression part : row) {
                Object value =
                        part instanceof Parameter parameter ? values.get(parameter.number()) : ((Literal) part).value();
                if (value != null) {
                    key.add(comparable(value));
                }
            }
            if (key.size() == row.size() && !seen.add(key)) {
                throw new SQLException(MESSAGE, STATE);
            }
        }
    }

    /** A number becomes a text, as a literal's value is one. */
    private static Object comparable(Object value) {
        return switch (value) {
            case byte[] bytes -> ByteBuffer.wrap(bytes);
            case Double real
            when Double.isFinite(real) ->
                BigDecimal.valueOf(real).stripTrailingZeros().toPlainString();
            default -> value.toString();
        };
    }
}
