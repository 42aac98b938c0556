package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Parameter;
import io.lightraft.jdbc.syntax.Expression.Row;
import io.lightraft.jdbc.text.Comparison;
import io.lightraft.jdbc.value.TimeKind;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Orders {@code timetz} values by their time in UTC, and then from east to west. Each is stored with its own offset. */
record OffsetTimeOrder(Expressions expressions) {

    /** The microseconds in UTC leave room for the local time's seconds, which break a tie. */
    private static final String KEY =
            "(CAST(round((unixepoch('1970-01-02 ' || substr($1, 1, 8) || ltrim($1, '0123456789:.'))"
                    + " + ('0' || substr($1, 9))) * 1e6) AS INTEGER) * 100000 - unixepoch('1970-01-01 ' || substr($1, 1, 8)))";

    static String sortKey(String time) {
        return KEY.replace("$1", "(" + time + ")");
    }

    /** Converts the sides of a comparison, and returns true, unless their texts will do. */
    boolean compare(Expression whole, List<Expression> sides) throws SQLException {
        boolean isEquality = Comparison.of(whole).map(Comparison::isEquality).orElse(true);
        boolean hasPlainTime = false;
        boolean hasDeclaredTime = false;
        for (Expression side : sides) {
            DataType type = expressions.types.of(side);
            hasPlainTime |= type.is(Kind.TIME) && !TimeTypes.hasOffset(type) && !(side.bare() instanceof Parameter);
            hasDeclaredTime |= type.is(Kind.TIME) && type.time().holds() == TimeKind.Holds.WALL_TIME;
            if (!isEquality && side.bare() instanceof Row row) {
                refuse(whole, row.items());
            }
        }
        for (Expression side : hasDeclaredTime ? sides : List.<Expression>of()) {
            if (side.bare() instanceof Parameter parameter) {
                expressions.context.keepsOffset(parameter);
            }
        }
        Optional<DataType> type = withOffset(sides);
        if (type.isEmpty() || expressions.isDefinition || (isEquality && !hasPlainTime)) {
            return false;
        }
        for (Expression side : sides) {
            Coercion coercion = Coercion.UNCHANGED;
            if (side.bare() instanceof Parameter parameter) {
                expressions.context.takesType(parameter, type.get());
                if (hasPlainTime) { // then it may have been sent as one
                    coercion = expressions.casts.times.conversion(Operand.of(DataType.TIME), type.get());
                }
            } else {
                coercion = expressions.casts.conversion(expressions.operand(side), type.get());
            }
            expressions.implicit.cast(side, type.get(), isEquality ? coercion : coercion.then(time -> time.in(KEY)));
        }
        return true;
    }

    /** Refuses a function that would choose by the texts. */
    void check(Call call) throws SQLException {
        if (call.function().matches("MIN|MAX|GREATEST|LEAST")) {
            refuse(call, call.arguments());
        }
    }

    private void refuse(Expression whole, List<Expression> ordered) throws SQLException {
        if (withOffset(ordered).isPresent()) {
            throw expressions.refusal(whole, "A timetz has no order here. Use ORDER BY, or cast it to time.");
        }
    }

    private Optional<DataType> withOffset(List<Expression> values) throws SQLException {
        for (Expression value : values) {
            DataType type = expressions.types.of(value);
            if (TimeTypes.hasOffset(type)) {
                return Optional.of(type.unrounded());
            }
        }
        return Optional.empty();
    }
}
