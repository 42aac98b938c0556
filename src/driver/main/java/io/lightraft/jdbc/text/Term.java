package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.util.List;

/**
 * What a rule has made of an expression. Later rules go by the term, and its SQL is printed from it, so the two can't
 * disagree. Its operands are expressions of the program, which have their own {@link Terms}.
 */
public sealed interface Term {

    DeclaredType UNTYPED = DeclaredType.of("");
    DeclaredType DECIMAL = DeclaredType.of("DECIMAL");
    DeclaredType DATE = DeclaredType.of("DATE");

    /** Puts its SQL in the place of an expression, whose operands have been printed. */
    void print(Expression place, Rewriter out) throws SQLException;

    /**
     * The program's expression, which keeps its meaning for SQLite.
     *
     * @param respelling changes only how it is written, as by giving a function another name
     */
    record Written(Expression value, Edit respelling) implements Term {
        public Written(Expression value) {
            this(value, () -> {});
        }

        @Override
        public void print(Expression place, Rewriter out) throws SQLException {
            respelling.apply();
        }
    }

    /** A literal that a rule has worked out. Its span is that of the expression which it replaces. */
    record Constant(Literal value, String sql) implements Term {
        @Override
        public void print(Expression place, Rewriter out) throws SQLException {
            out.replace(place, Fragment.constant(sql, value));
        }
    }

    /** One of its operands, as for a cast that changes nothing. */
    record Operand(Expression value) implements Term {
        @Override
        public void print(Expression place, Rewriter out) throws SQLException {
            out.replace(place, out.fragment(value));
        }
    }

    /** Another term in parentheses. */
    record Grouped(Term inner) implements Term {
        @Override
        public void print(Expression place, Rewriter out) throws SQLException {
            inner.print(place, out);
            out.wrap(place, "(", ")");
        }
    }

    /**
     * A value that other SQL computes. That SQL stays one operand beside any operator.
     *
     * @param type {@link #UNTYPED} unless the forms of columns have a rule for it
     * @param passedOn the operands that it may also give as they are
     */
    record Computed(DeclaredType type, List<Expression> passedOn, Edit replacement) implements Term {
        public Computed(DeclaredType type, Edit replacement) {
            this(type, List.of(), replacement);
        }

        @Override
        public void print(Expression place, Rewriter out) throws SQLException {
            replacement.apply();
        }
    }
}
