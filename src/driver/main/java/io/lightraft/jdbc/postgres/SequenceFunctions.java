package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Reference;
import java.sql.SQLException;

/** Finds the sequence that {@code nextval}, {@code currval} or {@code setval} means. */
final class SequenceFunctions {
    private SequenceFunctions() {}

    static void translate(Invocation call) throws SQLException {
        call.replace(call.expressions().context.sequenceCall(call.node(), sequence(call)));
    }

    private static String sequence(Invocation call) throws SQLException {
        Expressions expressions = call.expressions();
        Expression name = call.argument(0).bare();
        while (name instanceof Cast cast) {
            name = cast.value().bare();
        }
        if (name instanceof Call inner && inner.function().equals("PG_GET_SERIAL_SEQUENCE")) {
            Invocation serial = new Invocation(inner, expressions);
            String table = new Cursor(text(serial.argument(0), expressions)).name();
            String column = text(serial.argument(1), expressions);
            // An imported key has no default.
            return expressions.context.sequenceOf(table, column).orElse(ObjectNames.of(table, column, "seq"));
        }
        return new Cursor(text(name, expressions)).name();
    }

    private static String text(Expression name, Expressions expressions) throws SQLException {
        Expression inner = name.bare() instanceof Cast cast ? cast.value().bare() : name.bare();
        if (inner instanceof Literal text && text.kind() == Literal.Kind.TEXT) {
            return text.value();
        } else if (inner instanceof Reference quoted) { // H2 has it too
            return quoted.name().text();
        }
        throw expressions.refusal(name, "Write the sequence's name into the SQL, as in nextval('name').");
    }
}
