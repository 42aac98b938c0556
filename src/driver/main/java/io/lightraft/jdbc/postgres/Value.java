package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Fragment.Traits;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** An expression in SQLite's SQL, with the type that it has in PostgreSQL. */
record Value(Fragment fragment, DataType type) implements Operand {

    /** For a computed part of a definition, which can't have a subquery. */
    Value(String sql, DataType type) {
        this(new Fragment(sql, Traits.PINNED), type);
    }

    String sql() {
        return fragment.sql();
    }

    static Value ofText(String text) {
        Literal literal = new Literal(Span.NOWHERE, Literal.Kind.TEXT, text);
        return new Value(Fragment.constant(SqlNames.literal(text), literal), DataType.UNKNOWN);
    }

    @Override
    public Optional<Expression> constant() {
        return fragment.constant();
    }

    /** See {@link Fragment#let}. */
    String let(UnaryOperator<String> expression) throws SQLException {
        return fragment.let(expression).sql();
    }

    /** Adds the spaces of a {@code char(n)}, which aren't stored. Patterns and a type's output see them, but no cast does. */
    Value padded() throws SQLException {
        int length = type.isPadded() && !isParameter() ? type.size().precision() : 0;
        return length == 0
                ? this
                : new Value(fragment.in("iif($1 NOT NULL, format('%!-" + length + "s', $1), NULL)"), DataType.TEXT);
    }

    /** Returns the SQL in parentheses. */
    String operand() {
        return "(" + sql() + ")";
    }
}
