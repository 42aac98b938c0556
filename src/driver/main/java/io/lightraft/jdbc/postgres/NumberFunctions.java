package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.postgres.Types.Typed;
import io.lightraft.jdbc.text.DecimalSql;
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
        }
    }

    static void mod(Invocation call) throws SQLException {
        call.keep();
        if (call.type().isNumber() && !call.mayBeIndexed()) {
            call.expressions().remainder(Types.asOperator(call.node()));
        }
    }

    /** SQLite takes negative places for 0, and sees 2.675 as 2.67499… */
    static void round(Invocation call) throws SQLException {
        call.keep();
        OptionalInt wanted = Types.placesAskedFor(call.node());
        if (wanted.orElse(0) < 0) {
            String unit = "1e" + -wanted.getAsInt();
            call.replace("(round(" + call.value(0).operand() + " / " + unit + ") * " + unit + ")");
            return;
        }
        Typed typed = call.expressions().types.typed(call.argument(0));
        if (!typed.type().is(Kind.DECIMAL) || wanted.isEmpty() || call.mayBeIndexed()) {
            return;
        }
        if (typed.places().isEmpty()) {
            call.replace(Casts.roundedOnce(call.value(0), wanted.getAsInt(), DecimalSql.GUARD_PLACES));
        } else if (wanted.getAsInt() < typed.places().getAsInt()) {
            call.replace("("
                    + DecimalSql.stored(call.value(0).fragment(), wanted.getAsInt())
                            .sql() + ")");
        }
    }
}
