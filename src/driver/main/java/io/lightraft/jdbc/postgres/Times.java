package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.syntax.Conversion;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Fragment.Traits;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Date arithmetic, in the forms in which the driver writes dates and times. */
final class Times {

    static final String FORMAT = "'%Y-%m-%d %H:%M:%f'";

    static final String OUT_OF_RANGE =
            Failures.raise("22008", "A computed date is outside the years 0 to 9999. Use infinity for no end.");
    private static final String INFINITE_DIFFERENCE =
            Failures.raise("22008", "An infinite time cannot be subtracted. Leave out such rows.");

    private Times() {}

    static String format(DataType type) {
        return switch (type.kind()) {
            case DATE -> "'%Y-%m-%d'";
            case TIME -> "'%H:%M:%f'";
            default -> FORMAT;
        };
    }

    /** Adds an interval. An infinity stays as it is, and a sum outside the years 0 to 9999 fails. */
    static Optional<String> plus(Value moment, Interval interval, TimeCasts casts) throws SQLException {
        Optional<String> plain = add(moment, interval, /* keepsMicros= */ false, casts);
        if (plain.isEmpty() || casts.staysPlain(plain.get())) {
            return plain;
        }
        Fragment time = moment.fragment();
        String amount = interval.length().sql();
        if (!time.needsName() || interval.traits().isPinned()) {
            return Optional.of(checked(next(moment, interval, casts).orElseThrow(), moment.operand(), amount));
        }
        // The factors move into a subquery with the time.
        Value named = new Value(Fragment.plain("moment_"), moment.type());
        String anchor = time.traits().and(interval.traits()).anchor();
        return Optional.of("(SELECT %s FROM (SELECT %s AS moment_%s LIMIT 1))"
                .formatted(
                        checked(next(named, interval, casts).orElseThrow(), named.sql(), amount),
                        time.sql(),
                        anchor.isEmpty() ? "" : ", " + anchor));
    }

    /** Like {@link #plus}, but gives NULL if there is no such time, which ends a series. */
    static Optional<String> next(Value moment, Interval interval, TimeCasts casts) throws SQLException {
        // A random amount can't be repeated, and nobody misses its microseconds.
        return add(
                moment, interval, interval.mayHaveMicros() && !interval.traits().isVolatile(), casts);
    }

    /** SQLite gives NULL for an infinity and beyond 9999, and a minus sign before the year 0. */
    private static String checked(String sum, String moment, String amount) {
        return ("coalesce(nullif(max(%1$s, '0'), '0'), CASE WHEN %3$s IS NULL THEN NULL WHEN %2$s GLOB '*y' THEN %2$s"
                        + " WHEN date(substr(%2$s, 1, 10)) NOT NULL THEN %4$s END)")
                .formatted(sum, moment, amount, OUT_OF_RANGE);
    }

    /** Like {@link #checked}, for a template whose {@code $1} is a date, and whose {@code $2} is added. */
    private static String checkedSum(String plain, String template, Value date, Value amount, TimeCasts casts)
            throws SQLException {
        List<Fragment> operands = List.of(date.fragment(), amount.fragment());
        return casts.staysPlain(plain) || !canRepeat(operands)
                ? plain
                : Fragment.fill(checked(template, "$1", "$2"), operands).sql();
    }

    /** Fills a template that subtracts {@code $2} from {@code $1}. It fails for an infinity, as in PostgreSQL. */
    static Fragment difference(String template, List<Fragment> moments, TimeCasts casts) throws SQLException {
        Fragment plain = Fragment.fill(template, moments);
        return casts.staysPlain(plain.sql()) || !canRepeat(moments)
                ? plain
                : Fragment.fill(
                        "coalesce(" + template + ", iif($1 || $2 GLOB '*y*', " + INFINITE_DIFFERENCE + ", NULL))",
                        moments);
    }

    private static boolean canRepeat(List<Fragment> values) {
        Traits all = values.stream().map(Fragment::traits).reduce(Traits.PLAIN, Traits::and);
        return !all.isVolatile() || !all.isPinned();
    }

    private static Optional<String> add(Value moment, Interval interval, boolean keepsMicros, TimeCasts casts)
            throws SQLException {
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
        String months = interval.hasMonths() ? interval.months() + " || ' months', 'floor', " : "";
        Conversion shift = keepsMicros
                ? value -> shiftedFinely(value, months, interval.seconds())
                : value -> shifted(value, shifts);
        if (moment.type().isUndeclared() && goesByCalendar) {
            casts.requireOneZone();
        } else if (moment.type().isInstant()
                && goesByCalendar
                && !interval.traits().isVolatile()) {
            return Optional.of(
                    byCalendar(withFactors, interval, keepsMicros, zones).sql());
        } else if (moment.type().isInstant() && !zones.storage().isFixed()) {
            return Optional.of(zones.fromUtc(shift.of(zones.toUtc(withFactors))).sql());
        }
        // The factors move into a subquery with the time.
        return Optional.of(shift.of(time.needsName() ? withFactors : time).sql());
    }

    /** Months and then days are added to the local time, and the rest to the instant. */
    private static Fragment byCalendar(Fragment instant, Interval interval, boolean keepsMicros, Zones zones)
            throws SQLException {
        Fragment time = instant;
        if (interval.hasMonths()) {
            time = locally(time, interval.months(), "' months', 'floor'", zones);
        }
        if (!interval.days().isEmpty()) {
            time = locally(time, interval.wholeDays(), "' days'", zones);
        }
        Conversion rest = keepsMicros
                ? value -> shiftedFinely(value, "", interval.otherSeconds())
                : value -> shifted(value, interval.otherSeconds() + " || ' seconds'");
        return zones.storage().isFixed() ? rest.of(time) : zones.fromUtc(rest.of(zones.toUtc(time)));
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

    /** Like {@link #shifted}, for seconds whose microseconds may carry over into the milliseconds. */
    private static Fragment shiftedFinely(Fragment time, String firstModifiers, String seconds) throws SQLException {
        return time.let(value -> {
            String micros = "(round(%s * 1e6) + substr(substr(%s, 24) || '000', 1, 3))".formatted(seconds, value);
            return "(strftime(" + FORMAT + ", substr(" + value + ", 1, 23), " + firstModifiers + "(floor(" + micros
                    + " / 1e3) / 1e3) || ' seconds') || rtrim(format('%03d', (" + micros
                    + " % 1000 + 1000) % 1000), '0'))";
        });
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
            String plain = Fragment.fill(
                            "strftime(" + FORMAT + ", $1 || ' ' || $2)", List.of(left.fragment(), right.fragment()))
                    .sql();
            String exact =
                    "iif($2 GLOB '*.999999999*', strftime(" + FORMAT + ", $1 || ' 24:00' || substr($2, 19)), strftime("
                            + FORMAT + ", $1 || ' ' || substr($2, 1, 12) || ltrim($2, '0123456789:.'))"
                            + " || substr(regexp_replace($2, '[Z+-].*', ''), 13))";
            Traits traits = left.fragment().traits().and(right.fragment().traits());
            Fragment utc = new Fragment(checkedSum(plain, exact, left, right, casts), traits);
            return Optional.of(casts.zones().fromUtc(utc).sql());
        } else if (isSum && right.type().is(Kind.TIME)) {
            String plain = "(" + left.operand() + " || ' ' || " + right.operand() + ")";
            String exact = "iif($2 = " + TimeCasts.END_OF_DAY + ", date($1, '+1 day') || '" + Casts.MIDNIGHT
                    + "', date($1) || ' ' || $2)";
            return Optional.of(checkedSum(plain, exact, left, right, casts));
        } else if (right.type().is(Kind.INTEGER)
                || (right.isParameter() && (isSum || right.type().is(Kind.UNKNOWN)))) {
            String plain = "date(" + left.operand() + ", (0 " + operator + " " + right.operand() + ") || ' days')";
            return Optional.of(checkedSum(plain, "date($1, (0 " + operator + " $2) || ' days')", left, right, casts));
        } else if (!isSum
                && (right.type().is(Kind.DATE)
                        || (right.type().is(Kind.UNKNOWN) && right.text().isPresent()))) {
            Fragment days =
                    difference("julianday($1) - julianday($2)", List.of(left.fragment(), right.fragment()), casts);
            return Optional.of("CAST(" + days.sql() + " AS INTEGER)");
        }
        return Optional.empty();
    }
}
