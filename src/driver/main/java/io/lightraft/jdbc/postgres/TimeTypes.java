package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Cast;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.value.TimeKind;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Infers whether a computed timestamp is an instant or a wall time. */
final class TimeTypes {
    private TimeTypes() {}

    /** Returns the type of a choice between a timestamp and a value of another type. */
    static DataType common(DataType timestamp, DataType other) {
        if (!other.is(Kind.TIMESTAMP) || other.equals(timestamp)) {
            return other.is(Kind.DATE) ? timestamp.unrounded() : timestamp;
        } else if (timestamp.isUndeclared() || other.isUndeclared()) {
            return DataType.TIMESTAMP;
        }
        return (other.isInstant() && !timestamp.isInstant() ? other : timestamp).unrounded();
    }

    /** Returns the type of a sum in which a time or an interval is added. */
    static DataType ofSum(DataType left, DataType right) {
        if (left.is(Kind.DATE) && hasOffset(right)) {
            return DataType.INSTANT;
        }
        DataType moment = right.is(Kind.TIMESTAMP) ? right : left;
        return moment.is(Kind.TIMESTAMP) ? moment.unrounded() : DataType.WALL_TIME;
    }

    /** Whether it is a {@code timetz}. */
    static boolean hasOffset(DataType type) {
        return type.is(Kind.TIME) && type.time().holds() == TimeKind.Holds.INSTANT;
    }

    /** PostgreSQL's functions for timestamps take a date as an instant. */
    static DataType ofArgument(DataType moment) {
        if (moment.is(Kind.TIMESTAMP)) {
            return moment.unrounded();
        }
        return moment.is(Kind.DATE) ? DataType.INSTANT : DataType.WALL_TIME;
    }

    /** Writes the type of a computed date or timestamp into a view, whose SQL would not show it. It changes no value. */
    static void markInView(Expression value, DataType type, boolean isConverted, Rewriter out) throws SQLException {
        boolean showsType = value.bare() instanceof Reference
                || (value.bare() instanceof Call call && call.function().matches("MIN|MAX"));
        if ((isConverted || !showsType) && type.is(Kind.DATE, Kind.TIMESTAMP) && !type.isUndeclared()) {
            // The forms of columns must not take the result of a conversion for the column that it came from.
            boolean onlyChooses = !isConverted
                    && value.all(Expression.class).stream()
                            .allMatch(part -> part instanceof Reference
                                    || part instanceof Literal
                                    || (part instanceof Call call
                                            && !call.choices().isEmpty()));
            String mark = ", CAST(NULL AS " + type.declared() + (type.isInstant() ? "TZ" : "") + "))";
            out.wrap(value, "coalesce((", (onlyChooses ? ")" : ") || ''") + mark);
        }
    }

    /** Returns the type that {@link #markInView} has written. */
    static Optional<DataType> markOf(Call call) {
        List<Expression> arguments = call.arguments();
        return call.function().equals("COALESCE")
                        && arguments.size() == 2
                        && arguments.get(1) instanceof Cast mark
                        && mark.value().isLiteral(Literal.Kind.NULL)
                ? Optional.of(DataType.of(mark.type())).filter(DataType::isTemporal)
                : Optional.empty();
    }
}
