package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.postgres.DataType.Kind;
import io.lightraft.jdbc.postgres.OffsetSql.Reading;
import io.lightraft.jdbc.postgres.Types.Typed;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Fragment;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Translates {@code date_trunc}. It cuts a time's text first, as SQLite would round it. */
record Truncation(Invocation call, Optional<Unit> unit, Zone zone) {

    enum Unit {
        MILLISECONDS("substr($1, 1, 23)", ""),
        SECOND("substr($1, 1, 19)", ""),
        MINUTE("substr($1, 1, 16)", ""),
        HOUR("substr($1 || ' 00', 1, 13) || ':00'", ""),
        DAY("substr($1, 1, 10)", "(substr($1, 1, 10) || ' 00:00:00.000')"),
        WEEK("substr($1, 1, 10), '-6 days', 'weekday 1'", ""),
        MONTH("substr($1, 1, 10), 'start of month'", "(substr($1, 1, 7) || '-01 00:00:00.000')"),
        QUARTER("substr($1, 1, 10), 'start of month', ((1 - substr($1, 6, 2)) % 3) || ' months'", ""),
        YEAR("substr($1, 1, 10), 'start of year'", "(substr($1, 1, 4) || '-01-01 00:00:00.000')");

        /** The form that indexes and views hold. */
        private final String stored;

        /** Takes a third of the time, where there is one. */
        private final String quick;

        Unit(String arguments, String prefix) {
            stored = "strftime(" + Times.FORMAT + ", " + arguments + ")";
            quick = prefix.isEmpty() ? stored : prefix;
        }

        private String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        private boolean isDays() {
            return compareTo(DAY) >= 0;
        }
    }

    private static final Map<Unit, Integer> PREFIX_LENGTHS = Map.of(Unit.DAY, 10, Unit.MONTH, 7, Unit.YEAR, 4);

    private static final String ADVICE = "Give it a date or timestamp, and one of "
            + Arrays.stream(Unit.values()).map(Unit::word).collect(Collectors.joining(", ")) + ".";

    static Typed typeOf(Types types, Call call) throws SQLException {
        return Typed.of(
                call.arguments().size() == 2
                        ? TimeTypes.ofArgument(types.of(call.arguments().get(1)))
                        : DataType.INSTANT);
    }

    static void translate(Invocation call) throws SQLException {
        Optional<String> name = call.value(0).text();
        Optional<Unit> unit = Arrays.stream(Unit.values())
                .filter(known -> name.filter(known.word()::equalsIgnoreCase).isPresent())
                .findFirst();
        if (call.count() > 3 || !call.value(1).isMoment() || (name.isPresent() && unit.isEmpty())) {
            throw call.refusal(ADVICE);
        }
        call.expressions().context.dependsOnType(call.argument(1));
        if (call.count() == 2) {
            Zone session = call.casts().times.zones().session();
            Truncation truncation = new Truncation(call, unit, session);
            truncation.noteGroupKey(call.value(1));
            call.replace(truncation.of(call.value(1)).sql());
        } else {
            Fragment instant = call.casts()
                    .conversion(call.value(1), DataType.INSTANT)
                    .of(call.value(1).fragment());
            Zone named = AtTimeZone.zoneOf(call.expressions(), call.argument(2));
            call.replace(AtTimeZone.keeping(
                    call.value(2),
                    new Truncation(call, unit, named)
                            .of(new Value(instant, DataType.INSTANT))
                            .sql()));
        }
    }

    /** Rows with the same beginning of their local date form a group, so the whole value is needed only once for each. */
    private void noteGroupKey(Value moment) throws SQLException {
        int length = unit.map(PREFIX_LENGTHS::get).orElse(0);
        if (length > 0 && call.argument(1) instanceof Reference && !isStored(moment)) {
            Fragment day = call.casts().times.localDate(moment);
            call.expressions().groupKeys.put(call.node(), "substr(" + day.sql() + ", 1, " + length + ")");
        }
    }

    /** Whether a definition has it, or will. */
    private boolean isStored(Value moment) throws SQLException {
        return zones().place() != Zones.Place.STATEMENT
                || call.expressions()
                        .context
                        .isIndexedAs(
                                local(moment.fragment(), each -> each.stored).sql());
    }

    private Zones zones() {
        return call.casts().times.zones();
    }

    private Fragment of(Value moment) throws SQLException {
        DataType type = moment.type();
        if (type.isUndeclared()
                && unit.filter(small -> small.compareTo(Unit.MINUTE) <= 0).isEmpty()) {
            call.casts().times.requireOneZone();
        }
        boolean isInZone = (type.isInstant() || type.is(Kind.DATE)) && !zones().storesLocalTimesOf(zone);
        if (!isInZone && isStored(moment)) {
            return local(moment.fragment(), each -> each.stored);
        }
        return Zones.let(moment.fragment(), time -> {
            Fragment beginning;
            if (!isInZone) {
                beginning = local(time, each -> each.quick);
            } else if (type.is(Kind.DATE)) {
                beginning = zones().toInstant(local(time, each -> each.quick), zone);
            } else {
                beginning = ofInstant(time);
            }
            return "iif(" + time.in(TimeCasts.IS_FINITE).sql() + ", " + beginning.sql() + ", " + time.sql() + ")";
        });
    }

    /** Returns the beginning of a time that needs no zone. */
    private Fragment local(Fragment time, Function<Unit, String> form) throws SQLException {
        String template = unit.map(form)
                .orElseGet(() -> Arrays.stream(Unit.values())
                        .map(each -> " WHEN '" + each.word() + "' THEN " + form.apply(each))
                        .collect(Collectors.joining(
                                "",
                                "CASE lower($2)",
                                " ELSE " + Failures.raise("22023", "Invalid unit for date_trunc. " + ADVICE)
                                        + " END")));
        return Fragment.fill(template, List.of(time, call.value(0).fragment()));
    }

    /** Below a day, an instant keeps its offset. A day may begin with another one. */
    private Fragment ofInstant(Fragment instant) throws SQLException {
        if (unit.isPresent()) {
            return unit.get().isDays() ? ofDay(instant) : withSameOffset(instant);
        }
        String isDays = Arrays.stream(Unit.values())
                .filter(Unit::isDays)
                .map(each -> "'" + each.word() + "'")
                .collect(Collectors.joining(", ", "lower(" + call.value(0).sql() + ") IN (", ")"));
        return new Fragment(
                "iif(" + isDays + ", " + ofDay(instant).sql() + ", "
                        + withSameOffset(instant).sql() + ")",
                instant.traits());
    }

    private Fragment ofDay(Fragment instant) throws SQLException {
        return zones().toInstant(local(zones().toDate(instant, zone), each -> each.quick), zone);
    }

    private Fragment withSameOffset(Fragment instant) throws SQLException {
        Fragment utc = Zones.let(zones().toUtc(instant), time -> {
            Fragment shown = new Fragment(
                    "strftime(%s, substr(%s, 1, 23), %s)"
                            .formatted(Times.FORMAT, time.sql(), zone.offset(time, Reading.UTC, Zone.Form.TO_LOCAL)),
                    time.traits());
            return "strftime(%s, %s, %s)"
                    .formatted(
                            Times.FORMAT,
                            local(shown, each -> each.quick).sql(),
                            zone.offset(time, Reading.UTC, Zone.Form.TO_UTC));
        });
        return zones().fromUtc(utc);
    }
}
