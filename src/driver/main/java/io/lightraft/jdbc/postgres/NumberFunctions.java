package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.postgres.Types.Typed;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.text.DecimalSql;
import io.lightraft.jdbc.text.Term;
import java.sql.SQLException;
import java.util.OptionalInt;

/** Translates the functions that would see the errors of floating point in a decimal. */
final class NumberFunctions {
    /** The 53 bits of a double's fraction. */
    private static final long STEPS = 1L << 53;

    private NumberFunctions() {}

    static void random(Invocation call) throws SQLException {
        call.replace("((random() & " + (STEPS - 1) + ") * 1.0 / " + STEPS + ")");
    }

    /** For a function whose result changes with the smallest error in its argument. */
    static void ofExactValue(Invocation call) throws SQLException {
        call.keep();
        if (call.count() > 0) {
            call.expressions().makeExact(call.argument(0));
            if (call.node().isDistinct()) {
                call.expressions().jsonb.normalize(call.argument(0));
            }
        }
    }

    /** SQLite's gives 0 for fewer than two values. */
    static void variance(Invocation call) throws SQLException {
        call.keep();
        String arguments = call.expressions()
                .out
                .sql(new Span(call.node().nameSpan().end(), call.node().span().end()));
        call.replace("CASE WHEN count" + arguments + " > 1 THEN " + call.sql() + " END");
    }

    static Term mod(Invocation call) throws SQLException {
        return call.type().isNumber() && !call.mayBeIndexed()
                ? call.expressions().remainder(Types.asOperator(call.node()))
                : call.respelled(Invocation::keep);
    }

    /** SQLite takes negative places for 0, and sees 2.675 as 2.67499… */
    static Term round(Invocation call) throws SQLException {
        OptionalInt wanted = Types.placesAskedFor(call.node());
        Typed number = call.expressions().types.typed(call.argument(0));
        int places = wanted.orElse(0);
        if (places < 0) {
            String unit = "1e" + -places;
            return call.computed(
                    Term.DECIMAL,
                    round -> round.replace("(round(" + round.value(0).operand() + " / " + unit + ") * " + unit + ")"));
        } else if (call.count() == 1
                && number.type().is(Kind.FLOAT)
                && !call.expressions().isDefinition
                && !call.mayBeIndexed()) {
            return call.respelled(round -> round.replace(Casts.rounded(round.value(0))));
        }
        boolean dropsPlaces = number.type().is(Kind.DECIMAL)
                && wanted.isPresent()
                && places < number.places().orElse(Integer.MAX_VALUE);
        if (!dropsPlaces || call.mayBeIndexed()) {
            return call.respelled(Invocation::keep);
        } else if (number.places().isEmpty()) {
            return call.computed(
                    Term.DECIMAL,
                    round -> round.replace(Casts.roundedOnce(round.value(0), places, DecimalSql.GUARD_PLACES)));
        }
        // A number that is too large for these places stays as it is.
        return call.passingOn(
                Term.DECIMAL,
                round -> round.replace("("
                        + DecimalSql.stored(round.value(0).fragment(), places).sql() + ")"));
    }
}
