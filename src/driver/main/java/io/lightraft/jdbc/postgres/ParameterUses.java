package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.value.CalendarTime;
import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.TimeKind;
import io.lightraft.jdbc.value.TimeParameters;
import java.sql.SQLException;
import java.time.OffsetTime;
import java.time.temporal.Temporal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the rules of a statement have asked about its parameters, by their numbers. One pass fills it. Afterwards it is
 * only read, by each execution, to find what its values change in the SQL.
 */
final class ParameterUses {

    /**
     * What one execution's values mean.
     *
     * @param castValues what is sent in the place of the program's values
     */
    record Reading(ParameterTypes types, Map<Integer, Object> castValues) {}

    /** A type of which a value must be. Only a comparison takes the beginning of one. */
    record Expected(DataType type, boolean isCast) {}

    /** Those on whose types the SQL depends: in arithmetic, beside dates, and in values that become integers. */
    final Set<Integer> typed = new HashSet<>();

    /** Those in a quotient. Only there do integers get a type, which would add a check to every {@code n + ?}. */
    final Set<Integer> divided = new HashSet<>();

    /** Those that are computed with a decimal, so that the places of their values count. */
    final Set<Integer> exact = new HashSet<>();

    /** Those that become JSON, or are compared with what {@code ->>} gives. */
    final Set<Integer> json = new HashSet<>();

    /** Those that become part of a text. */
    final Set<Integer> text = new HashSet<>();

    /** Those whose values are written into the SQL. */
    final Set<Integer> written = new HashSet<>();

    /** Those that are compared with wall times. Where the clocks change, an instant must stay one. */
    final Set<Integer> besideWallTimes = new HashSet<>();

    /** Those that a subquery selects, for a cast to a date or wall time outside it. The subquery holds an instant. */
    final Set<Integer> castOutside = new HashSet<>();

    /** Those that meet wall times or times of day, and give them their own type if they have an offset. */
    final Set<Integer> withOffset = new HashSet<>();

    /** The numbers and booleans that they meet. There SQLite would read a word as 0, or sort digits after any number. */
    final Map<Types.Passed, DataType> readAs = new HashMap<>();

    /** The types to which they are cast, also implicitly. */
    final Map<Integer, DataType> cast = new HashMap<>();

    final Map<Integer, Expected> expected = new HashMap<>();

    /** Whether the SQL, or what is sent, may depend on the values. In most statements nothing does. */
    private boolean dependsOnValues = true;

    /** Call it when the pass has ended. */
    void complete() {
        dependsOnValues = !cast.isEmpty()
                || !Stream.of(typed, divided, exact, json, text, written, besideWallTimes, castOutside, withOffset)
                        .allMatch(Set::isEmpty);
    }

    void check(IntFunction<@Nullable Object> values, DateTimes dateTimes) throws SQLException {
        for (Map.Entry<Integer, Expected> use : expected.entrySet()) {
            Object value = values.apply(use.getKey());
            Literals.requireOfParameter(value, use.getValue().type, dateTimes);
            if (use.getValue().isCast && value instanceof String text) {
                ParameterCasts.requireWholeValue(text, use.getValue().type, dateTimes);
            }
        }
    }

    /** @param known the types without which the statement was refused */
    Reading read(IntFunction<@Nullable Object> values, ParameterTypes known, DateTimes dateTimes) throws SQLException {
        Map<Integer, Object> spelled = readStrings(values);
        if (!dependsOnValues && known.types().isEmpty()) {
            return new Reading(known, spelled);
        }
        return read(number -> spelled.getOrDefault(number, values.apply(number)), spelled, known, dateTimes);
    }

    private Map<Integer, Object> readStrings(IntFunction<@Nullable Object> values) throws SQLException {
        Map<Integer, Object> spelled = new HashMap<>();
        for (Map.Entry<Types.Passed, DataType> use : readAs.entrySet()) {
            int number = use.getKey().number();
            if (!(values.apply(number) instanceof String string)) {
                continue;
            } else if (use.getKey().isColumn()) {
                throw Invalid.statement(
                        Invalid.TYPE_MISMATCH,
                        "Parameter " + number + " is a String, but its column is used as "
                                + use.getValue().name() + ". Cast it in the subquery.");
            }
            spelled.put(number, ParameterCasts.spelledBy(string, use.getValue()));
        }
        return spelled;
    }

    private Reading read(
            IntFunction<@Nullable Object> values,
            Map<Integer, Object> spelled,
            ParameterTypes known,
            DateTimes dateTimes)
            throws SQLException {
        Map<Integer, Object> castValues = new HashMap<>(spelled);
        for (Map.Entry<Integer, DataType> use : cast.entrySet()) {
            ParameterCasts.sentValue(values.apply(use.getKey()), use.getValue(), dateTimes)
                    .ifPresent(value -> castValues.put(use.getKey(), value));
        }
        Map<Integer, DataType> types = new HashMap<>(known.types());
        typed.forEach(number -> DataType.ofValue(values.apply(number)).ifPresent(type -> types.put(number, type)));
        for (int number : divided) {
            if (values.apply(number) instanceof Integer || values.apply(number) instanceof Long) {
                types.put(number, DataType.WIDE_INTEGER);
            }
        }
        for (int number : castOutside) {
            if (!castValues.containsKey(number)
                    && values.apply(number) instanceof CalendarTime time
                    && !time.showsTimeOf(dateTimes.session())) {
                throw new Refusal(
                        "Passing parameter " + number + " through a subquery with a Calendar of another zone",
                        "Cast the parameter itself, as in ?::timestamp.");
            }
        }
        for (int number : besideWallTimes) {
            new TimeParameters(dateTimes).atChangeOfClocks(values.apply(number)).ifPresent(instant -> {
                castValues.put(number, instant);
                types.put(number, DataType.INSTANT);
            });
        }
        for (Map.Entry<Integer, DataType> given : types.entrySet()) {
            int number = given.getKey();
            if (given.getValue().isInstant()
                    && !castValues.containsKey(number)
                    && values.apply(number) instanceof CalendarTime time) {
                ParameterCasts.sentValue(time, given.getValue(), dateTimes)
                        .ifPresent(instant -> castValues.put(number, instant));
            }
        }
        castValues.forEach((number, value) -> {
            if (value instanceof Temporal && (types.containsKey(number) || typed.contains(number))) {
                DataType.ofValue(value).ifPresent(type -> types.put(number, type));
            }
        });
        text.forEach(number -> typeInText(values.apply(number)).ifPresent(type -> types.put(number, type)));
        for (int number : withOffset) {
            new TimeParameters(dateTimes).withOffset(values.apply(number)).ifPresent(value -> {
                castValues.put(number, value);
                types.put(
                        number,
                        value instanceof OffsetTime ? DataType.TIME.holding(TimeKind.INSTANT) : DataType.INSTANT);
            });
        }
        json.forEach(number -> typeInJson(values.apply(number)).ifPresent(type -> types.put(number, type)));
        Map<Integer, Integer> places = new HashMap<>();
        Stream.of(exact, text, json)
                .flatMap(Set::stream)
                .forEach(number ->
                        ParameterTypes.placesOf(values.apply(number)).ifPresent(count -> places.put(number, count)));
        Map<Integer, String> texts = new HashMap<>();
        written.forEach(number ->
                Optional.ofNullable(values.apply(number)).ifPresent(value -> texts.put(number, value.toString())));
        return new Reading(new ParameterTypes(types, places, texts), castValues);
    }

    private static Optional<DataType> typeInText(@Nullable Object value) {
        return switch (value) {
            case Boolean _ -> Optional.of(DataType.BOOLEAN);
            case Float _ -> Optional.of(DataType.REAL);
            case byte[] _ -> Optional.of(DataType.of("bytea"));
            case null, default -> Optional.empty();
        };
    }

    private static Optional<DataType> typeInJson(@Nullable Object value) {
        if (value instanceof String text && JsonTexts.spellsNoString(text)) {
            return Optional.of(DataType.TEXT);
        } else if (value instanceof Boolean) {
            return Optional.of(DataType.BOOLEAN);
        }
        return value instanceof Long || value instanceof Integer ? Optional.of(DataType.BIGINT) : Optional.empty();
    }
}
