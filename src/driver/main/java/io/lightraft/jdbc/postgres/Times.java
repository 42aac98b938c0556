package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Fragment;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Date arithmetic, in the forms in which the driver writes dates and times. */
final class Times {

    static final String FORMAT = "'%Y-%m-%d %H:%M:%f'";

    private Times() {}

    static String format(DataType type) {
        return switch (type.kind()) {
            case DATE -> "'%Y-%m-%d'";
            case TIME -> "'%H:%M:%f'";
            default -> FORMAT;
        };
    }

    static Optional<String> plus(Value moment, Interval interval, TimeCasts casts) throws SQLException {
        String shifts = interval.modifiers().orElse("");
        if (!moment.isMoment() || shifts.isEmpty()) {
            return Optional.empty();
        }
        Zones zones = casts.zones();
        Zone session = zones.session();
        boolean goesByCalendar = !zones.storesLocalTimesOf(session)
                && (interval.hasMonths() || (!interval.days().isEmpty() && !session.isFixed()));
        Fragment time = moment.fragment();
        Fragment withFactors = new Fragment(time.sql(), time.traits().and(interval.traits()));
        if (moment.type().isUndeclared() && goesByCalendar) {
            casts.requireOneZone();
        } else if (moment.type().isInstant()
                && goesByCalendar
                && !interval.traits().isVolatile()) {
            return Optional.of(byCalendar(withFactors, interval, zones).sql());
        } else if (moment.type().isInstant() && !zones.storage().isFixed()) {
            return Optional.of(
                    zones.fromUtc(shifted(zones.toUtc(withFactors), shifts)).sql());
        }
        // The factors move into a subquery with the time.
        return Optional.of(
                shifted(time.needsName() ? withFactors : time, shifts).sql());
    }

    /** Months and then days are added to the local time, and the rest to the instant. */
    private static Fragment byCalendar(Fragment instant, Interval interval, Zones zones) throws SQLException {
        Fragment time = instant;
        if (interval.hasMonths()) {
            time = locally(time, interval.months(), "' months', 'floor'", zones);
        }
        if (!interval.days().isEmpty()) {
            time = locally(time, interval.wholeDays(), "' days'", zones);
        }
        String rest = interval.otherSeconds() + " || ' seconds'";
        return zones.storage().isFixed() ? shifted(time, rest) : zones.fromUtc(shifted(zones.toUtc(time), rest));
    }

    /** Adding nothing must not move an instant whose local time occurs twice. */
    private static Fragment locally(Fragment instant, String amount, String unit, Zones zones) throws SQLException {
        return Zones.let(instant, time -> {
            Fragment local = shifted(zones.toLocal(time, zones.session()), amount + " || " + unit);
            return "iif(" + amount + " = 0, " + time.sql() + ", "
                    + zones.toInstant(local, zones.session()).sql() + ")";
        });
    }

    /** SQLite computes with milliseconds, so further digits are appended. */
    private static Fragment shifted(Fragment time, String modifiers) throws SQLException {
        return time.let(value -> "(strftime(" + FORMAT + ", substr(" + value + ", 1, 23), " + modifiers + ") || substr("
                + value + ", 24))");
    }

    /** Computes a sum or difference whose operands are not typed as intervals. Returns empty if it has no meaning. */
    static Optional<String> compute(Value left, String operator, Value right, TimeCasts casts) throws SQLException {
        boolean isSum = operator.equals("+");
        if (isSum && left.type().is(Kind.INTEGER)) {
            return right.type().is(Kind.DATE) ? compute(right, operator, left, casts) : Optional.empty();
        } else if (left.type().is(Kind.TIMESTAMP) && right.type().is(Kind.UNKNOWN)) {
            Optional<Interval> interval = right.text().flatMap(Interval::parse);
            return interval.isPresent() ? plus(left, interval.get().signed(operator), casts) : Optional.empty();
        } else if (!left.type().is(Kind.DATE)) {
            return Optional.empty();
        } else if (isSum && TimeTypes.hasOffset(right.type())) {
            Fragment utc = Fragment.fill(
                    "strftime(" + FORMAT + ", $1 || ' ' || $2)", List.of(left.fragment(), right.fragment()));
            return Optional.of(casts.zones().fromUtc(utc).sql());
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
