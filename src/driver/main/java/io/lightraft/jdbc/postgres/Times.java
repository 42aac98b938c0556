package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Fragment;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.Optional;

/** The current time and date arithmetic, in the forms in which the driver writes dates and times. */
final class Times {

    static final String FORMAT = "'%Y-%m-%d %H:%M:%f'";

    private Times() {}

    /** Returns the current date, time or timestamp. SQLite's own is in UTC, and has no milliseconds. */
    static String now(DataType type, ZoneOffset offset) {
        String format = format(type);
        String shift = offset.equals(ZoneOffset.UTC) ? "" : ", '" + offset.getTotalSeconds() + " seconds'";
        return "strftime(" + format + ", 'now'" + shift + ")";
    }

    static String format(DataType type) {
        return switch (type.kind()) {
            case DATE -> "'%Y-%m-%d'";
            case TIME -> "'%H:%M:%f'";
            default -> FORMAT;
        };
    }

    /** SQLite computes with milliseconds, so further digits are appended. */
    static Optional<String> plus(Value moment, Interval interval) throws SQLException {
        String shifts = interval.modifiers().orElse("");
        if (!moment.isMoment() || shifts.isEmpty()) {
            return Optional.empty();
        }
        Fragment time = moment.fragment();
        if (time.needsName()) { // the factor moves into the subquery too
            time = new Fragment(time.sql(), time.traits().and(interval.traits()));
        }
        return Optional.of(time.let(value -> "(strftime(" + FORMAT + ", substr(" + value + ", 1, 23), " + shifts
                        + ") || substr(" + value + ", 24))")
                .sql());
    }

    /** Computes a sum or difference whose operands are not typed as intervals. Returns empty if it has no meaning. */
    static Optional<String> compute(Value left, String operator, Value right) throws SQLException {
        boolean isSum = operator.equals("+");
        if (isSum && left.type().is(Kind.INTEGER)) {
            return right.type().is(Kind.DATE) ? compute(right, operator, left) : Optional.empty();
        } else if (left.type().is(Kind.TIMESTAMP) && right.type().is(Kind.UNKNOWN)) {
            Optional<Interval> interval = right.text().flatMap(Interval::parse);
            return interval.isPresent() ? plus(left, interval.get().signed(operator)) : Optional.empty();
        } else if (!left.type().is(Kind.DATE)) {
            return Optional.empty();
        } else if (isSum && right.type().is(Kind.TIME)) {
            return Optional.of("(" + left.operand() + " || ' ' || " + right.operand() + ")");
        } else if (right.type().is(Kind.INTEGER)
                || (right.isParameter() && (isSum || right.type().is(Kind.UNKNOWN)))) {
            return Optional.of("date(" + left.operand() + ", (0 " + operator + " " + right.operand() + ") || ' days')");
        } else if (!isSum
                && (right.type().is(Kind.DATE)
                        || (right.type().is(Kind.UNKNOWN) && right.text().isPresent()))) {
            return Optional.of(
                    "CAST(julianday(" + left.operand() + ") - julianday(" + right.operand() + ") AS INTEGER)");
        }
        return Optional.empty();
    }
}
