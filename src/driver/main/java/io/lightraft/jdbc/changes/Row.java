package io.lightraft.jdbc.changes;

import io.lightraft.jdbc.value.Conversions;
import io.lightraft.jdbc.value.DateTimes;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A row before or after a {@link Change}. Column names are matched without regard to case. */
public final class Row {

    /**
     * Stands for a value that the feed left out because its row is too long. Read the value from the table.
     *
     * @param length in bytes
     * @param sha256 in hexadecimal
     */
    public record Omitted(long length, String sha256) {}

    private final Map<String, @Nullable Object> values;
    private final DateTimes moments;

    Row(Map<String, @Nullable Object> values, DateTimes moments) {
        this.values = Collections.unmodifiableMap(values);
        this.moments = moments;
    }

    /**
     * Creates a row, for example to test a listener. Times are read in UTC.
     *
     * @param values a Long, Double, String, byte[] or null for each column
     */
    public static Row of(Map<String, ? extends @Nullable Object> values) {
        return new Row(new LinkedHashMap<>(values), new DateTimes(ZoneOffset.UTC, false));
    }

    /** Returns the values as {@link #get(String)} does, in the order of the table's columns. */
    public Map<String, @Nullable Object> asMap() {
        return values;
    }

    /**
     * Returns a value as SQLite stores it: a Long, Double, String, byte[] or null. It may also be {@link Omitted}.
     *
     * @throws IllegalArgumentException if the row has no such column
     */
    public @Nullable Object get(String column) {
        if (values.containsKey(column)) {
            return values.get(column);
        }
        for (Map.Entry<String, @Nullable Object> value : values.entrySet()) {
            if (value.getKey().equalsIgnoreCase(column)) {
                return value.getValue();
            }
        }
        throw new IllegalArgumentException("No such column: " + column + ". The row has " + values.keySet() + ".");
    }

    /**
     * Converts a value as {@link java.sql.ResultSet#getObject(String, Class)} does. NULL is null.
     *
     * @throws IllegalArgumentException if the row has no such column, or its value can't be converted or was omitted
     */
    public <T> @Nullable T get(String column, Class<T> type) {
        Object value = get(column);
        if (type.isInstance(value)) {
            return type.cast(value);
        } else if (value instanceof Omitted omitted) {
            throw new IllegalArgumentException("The value of " + column + " is too long for the change feed ("
                    + omitted.length() + " bytes). Read it from the table.");
        } else if (!Conversions.isKnown(type)) {
            throw new IllegalArgumentException("Cannot convert " + column + " to " + type.getName()
                    + (type.isPrimitive()
                            ? ". Use its wrapper class."
                            : ". Read it as a String and convert it yourself."));
        }
        try {
            return type.cast(Conversions.to(type, value, moments));
        } catch (SQLException e) {
            throw new IllegalArgumentException("Cannot convert " + column + ": " + e.getMessage(), e);
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Row row
                && values.keySet().equals(row.values.keySet())
                && values.keySet().stream().allMatch(column -> Objects.deepEquals(get(column), row.get(column)));
    }

    @Override
    public int hashCode() {
        return values.values().stream()
                .mapToInt(value -> value instanceof byte[] bytes ? Arrays.hashCode(bytes) : Objects.hashCode(value))
                .sum();
    }

    @Override
    public String toString() {
        return values.toString();
    }
}
