package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.value.Decimals;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What is known about the values of a statement's parameters, by their numbers.
 *
 * @param types see {@link DataType#ofValue}
 * @param places how many an exact number has behind its point
 * @param texts the values that are written into the SQL, such as the name of a time zone
 */
record ParameterTypes(Map<Integer, DataType> types, Map<Integer, Integer> places, Map<Integer, String> texts) {

    static final ParameterTypes NONE = new ParameterTypes(Map.of(), Map.of());

    ParameterTypes {
        types = Map.copyOf(types);
        places = Map.copyOf(places);
        texts = Map.copyOf(texts);
    }

    ParameterTypes(Map<Integer, DataType> types, Map<Integer, Integer> places) {
        this(types, places, Map.of());
    }

    /** Returns the types of all values, of a statement with so many parameters. */
    static ParameterTypes ofAll(IntFunction<@Nullable Object> values, int count) {
        Map<Integer, DataType> types = new HashMap<>();
        IntStream.rangeClosed(1, count)
                .forEach(number -> DataType.ofValue(values.apply(number)).ifPresent(type -> types.put(number, type)));
        return new ParameterTypes(types, Map.of());
    }

    DataType of(int number) {
        return types.getOrDefault(number, DataType.UNKNOWN);
    }

    /** Like {@link #of}, with the places of a decimal if they are known. */
    DataType withPlaces(int number) {
        Integer count = places.get(number);
        return count != null && of(number).equals(DataType.NUMERIC) ? DataType.ofScale(count) : of(number);
    }

    /** Returns empty for a float, and for more digits than floating point holds. */
    static Optional<Integer> placesOf(@Nullable Object value) {
        if (value instanceof BigDecimal number) {
            return Optional.of(Math.max(0, number.scale()))
                    .filter(places -> places <= Decimals.DIGITS
                            && Decimals.exactValue(number).isPresent());
        }
        return value instanceof Integer || value instanceof Long || value instanceof Short
                ? Optional.of(0)
                : Optional.empty();
    }
}
