package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Name;
import io.lightraft.jdbc.syntax.Span;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Changes the case of all letters. The node's functions for that call Java, and SQLite's own know only ASCII. */
enum LetterCase {
    LOWER("lower"),
    UPPER("upper");

    private final String forAscii;
    private final String forAny;

    LetterCase(String function) {
        forAscii = function;
        forAny = "unicode_" + function;
    }

    void translate(Invocation call) throws SQLException {
        if (call.count() == 1 && sparesJava(call.expressions(), call.argument(0))) {
            call.replace(of(call.expressions(), call.argument(0)));
        } else {
            call.rename(forAny);
        }
    }

    /** Returns the SQL for a text in this case. */
    String of(Expressions expressions, Expression value) throws SQLException {
        String text = expressions.out.sql(value);
        return sparesJava(expressions, value)
                ? "iif(length(%1$s) = octet_length(%1$s), %2$s(%1$s), %3$s(%1$s))".formatted(text, forAscii, forAny)
                : forAny + "(" + text + ")";
    }

    /** A column is cheap to repeat. An index serves only the SQL that it has. */
    private boolean sparesJava(Expressions expressions, Expression value) throws SQLException {
        Call indexed = new Call(
                Span.NOWHERE,
                Name.key(forAny),
                Span.NOWHERE,
                List.of(value),
                List.of(),
                Optional.empty(),
                false,
                false);
        return expressions.context.knowsIndexesOf(value)
                && expressions.types.of(value).is(Kind.TEXT)
                && !expressions.tree.namesIndex(value)
                && !expressions.context.mayBeIndexed(indexed);
    }
}
