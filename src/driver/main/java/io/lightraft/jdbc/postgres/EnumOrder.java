package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Conversion;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Between;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Row;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.Declaration;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Compares the labels of an enum by their declared order. They are stored as texts. */
final class EnumOrder {
    private final Binding binding;
    private final Rewriter out;

    EnumOrder(Binding binding, Rewriter out) {
        this.binding = binding;
        this.out = out;
    }

    /** Returns the SQL of the labels of a column's enum, or none for another type. */
    static List<String> labelsOf(Optional<CreateTable.Column> column) throws SQLException {
        for (CreateTable.Constraint limit : column.filter(
                        base -> Declaration.limitOf(base).startsWith("ENUM"))
                .map(CreateTable.Column::constraints)
                .orElse(List.of())) {
            if (limit.isTypeLimit()) {
                return textsIn(Dependents.expressionOf(limit));
            }
        }
        return List.of();
    }

    private static List<String> textsIn(Optional<SyntaxTree> tree) {
        return tree.stream()
                .flatMap(known -> known.all(Literal.class).stream())
                .filter(label -> label.kind() == Literal.Kind.TEXT)
                .map(label -> SqlNames.literal(label.value()))
                .toList();
    }

    /** Returns the labels of the first enum among some values. */
    List<String> labelsOf(List<Expression> values) throws SQLException {
        for (Expression value : values) {
            List<String> labels = List.of();
            if (value.bare() instanceof Cast cast
                    && DataType.of(cast.type()).is(Kind.UNKNOWN)
                    && binding.types().of(cast).is(Kind.TEXT)
                    && !cast.type().equalsIgnoreCase("regclass")) {
                labels = textsIn(binding.catalog().view(new Cursor(cast.type()).name()));
            } else if (binding.types().of(value).is(Kind.TEXT)) {
                labels = labelsOf(binding.bases().of(value));
            }
            if (!labels.isEmpty()) {
                return labels;
            }
        }
        return List.of();
    }

    /** Returns SQL for the position of a label, from 0. */
    static String position(String sql, List<String> labels) {
        return IntStream.range(0, labels.size())
                .mapToObj(i -> " WHEN " + labels.get(i) + " THEN " + i)
                .collect(Collectors.joining("", "CASE " + sql, " END"));
    }

    /**
     * Puts positions in the place of the labels that a node compares. Call it before that is rewritten.
     *
     * @return what makes a label of the node's value again
     */
    Conversion compare(Syntax node) throws SQLException {
        List<Expression> values = List.of();
        if (node instanceof Binary comparison && comparison.operator().matches("[<>]=?")) {
            if (comparison.left().bare() instanceof Row left
                    && comparison.right().bare() instanceof Row right) {
                for (int i = 0; i < Math.min(left.items().size(), right.items().size()); i++) {
                    usePositions(List.of(left.items().get(i), right.items().get(i)));
                }
                return Conversion.NONE;
            }
            values = List.of(comparison.left(), comparison.right());
        } else if (node instanceof Between range) {
            values = List.of(range.value(), range.low(), range.high());
        } else if (node instanceof Call call && call.function().matches("MIN|MAX|GREATEST|LEAST")) {
            values = call.arguments();
        }
        List<String> labels = usePositions(values);
        return node instanceof Call && !labels.isEmpty()
                ? position -> position.map(sql -> "(json_array(" + String.join(", ", labels) + ") ->> " + sql + ")")
                : Conversion.NONE;
    }

    /** Replaces some values by their positions if one is an enum, and returns its labels. */
    private List<String> usePositions(List<Expression> values) throws SQLException {
        List<String> labels = labelsOf(values);
        for (Expression value : labels.isEmpty() ? List.<Expression>of() : values) {
            out.replace(value, position(out.sql(value), labels));
        }
        return labels;
    }
}
