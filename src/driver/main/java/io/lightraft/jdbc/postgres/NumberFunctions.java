package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.postgres.Types.Typed;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Case;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Span;
import io.lightraft.jdbc.text.DecimalSql;
import io.lightraft.jdbc.text.Sent;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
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

    static void mod(Invocation call) throws SQLException {
        call.keep();
        if (call.type().isNumber() && !call.mayBeIndexed()) {
            call.expressions().remainder(Types.asOperator(call.node()));
        }
    }

    static Sent sentMod(Invocation call) throws SQLException {
        return call.type().isNumber() && !call.mayBeIndexed()
                ? call.expressions().sentRemainder(Types.asOperator(call.node()))
                : Sent.UNTYPED;
    }

    static Sent sentRound(Invocation call) throws SQLException {
        if (Types.placesAskedFor(call.node()).orElse(0) < 0) {
            return Sent.DECIMAL;
        } else if (!roundsDecimal(call)) {
            return new Sent.As(call.node());
        }
        Expression number = call.argument(0);
        if (call.expressions().types.typed(number).places().isEmpty()) {
            return Sent.DECIMAL;
        }
        // DecimalSql.stored gives a decimal, or a large number as it is. So it keeps the scale of the number's column.
        Span place = call.node().span();
        return new Sent.As(new Case(
                place, Optional.empty(), List.of(), List.of(new Cast(place, number, "NUMERIC", true), number)));
    }

    /** Whether it takes places away from a decimal. */
    private static boolean roundsDecimal(Invocation call) throws SQLException {
        OptionalInt wanted = Types.placesAskedFor(call.node());
        Typed typed = call.expressions().types.typed(call.argument(0));
        return typed.type().is(Kind.DECIMAL)
                && wanted.isPresent()
                && wanted.getAsInt() < typed.places().orElse(Integer.MAX_VALUE)
                && !call.mayBeIndexed();
    }

    /** SQLite takes negative places for 0, and sees 2.675 as 2.67499… */
    static void round(Invocation call) throws SQLException {
        call.keep();
        OptionalInt wanted = Types.placesAskedFor(call.node());
        if (wanted.orElse(0) < 0) {
            String unit = "1e" + -wanted.getAsInt();
            call.replace("(round(" + call.value(0).operand() + " / " + unit + ") * " + unit + ")");
        } else if (call.count() == 1
                && call.type().is(Kind.FLOAT)
                && !call.expressions().isDefinition
                && !call.mayBeIndexed()) {
            call.replace(Casts.rounded(call.value(0)));
        } else if (!roundsDecimal(call)) {
            return;
        } else if (call.expressions().types.typed(call.argument(0)).places().isEmpty()) {
            call.replace(Casts.roundedOnce(call.value(0), wanted.getAsInt(), DecimalSql.GUARD_PLACES));
        } else {
            call.replace("("
                    + DecimalSql.stored(call.value(0).fragment(), wanted.getAsInt())
                            .sql() + ")");
        }
    }
}
