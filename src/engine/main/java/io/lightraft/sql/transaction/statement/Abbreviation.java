package io.lightraft.sql.transaction.statement;

import io.lightraft.sql.command.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Shortens a statement that the log keeps only so that operators can find it. Its values are in its rows too. */
final class Abbreviation {

    private static final int MAX_TEXT_CHARS = 16_000;
    private static final int MAX_VALUES = 1_000;
    private static final int MAX_VALUE_LENGTH = 1_000;

    private Abbreviation() {}

    static Statement of(Statement statement) {
        if (isShort(statement)) {
            return statement;
        }
        Map<String, @Nullable Object> named = new LinkedHashMap<>();
        statement.named().entrySet().stream()
                .limit(MAX_VALUES)
                .forEach(value -> named.put(value.getKey(), shortened(value.getValue())));
        List<@Nullable Object> positional = new ArrayList<>();
        statement.positional().stream().limit(MAX_VALUES).forEach(value -> positional.add(shortened(value)));
        return new Statement(start(statement.sql(), MAX_TEXT_CHARS), positional, named);
    }

    private static boolean isShort(Statement statement) {
        return statement.sql().length() <= MAX_TEXT_CHARS
                && areShort(statement.positional())
                && areShort(statement.named().values());
    }

    private static boolean areShort(Collection<@Nullable Object> values) {
        for (Object value : values) {
            if (shortened(value) != value) {
                return false;
            }
        }
        return values.size() <= MAX_VALUES;
    }

    private static @Nullable Object shortened(@Nullable Object value) {
        if (value instanceof byte[] blob && blob.length > MAX_VALUE_LENGTH) {
            return Arrays.copyOf(blob, MAX_VALUE_LENGTH);
        }
        return value instanceof String text ? start(text, MAX_VALUE_LENGTH) : value;
    }

    private static String start(String text, int length) {
        return text.length() <= length ? text : text.substring(0, text.offsetByCodePoints(length + 1, -1)) + "…";
    }
}
