package io.lightraft.server.parameter;

import io.lightraft.common.DurationText;
import io.lightraft.sql.api.ReadLevel;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A parameter of a URL, with the values that it may have. */
public final class Parameter<T> {

    /** A parameter's type, as {@code openapi.yaml} names it. */
    public enum Type {
        BOOLEAN,
        INTEGER,
        STRING,
        /** Texts, given by repeating the name. */
        ARRAY,
        /** Texts, given as {@code name[key]=value}. */
        OBJECT
    }

    /** The read level, on all routes for statements. */
    public static final Parameter<ReadLevel> LEVEL = choice(
                    "level",
                    Stream.of(ReadLevel.values())
                            .map(level -> level.name().toLowerCase(Locale.ROOT))
                            .toArray(String[]::new))
            .map(name -> ReadLevel.valueOf(name.toUpperCase(Locale.ROOT)));

    private final String name;
    private final Type type;
    private final List<String> choices;
    private final String expected;
    private final Function<String, @Nullable T> reader;

    /**
     * @param expected completes "NAME must be …"
     * @param reader returns null for a wrong value
     */
    private Parameter(
            String name, Type type, List<String> choices, String expected, Function<String, @Nullable T> reader) {
        this.name = name;
        this.type = type;
        this.choices = choices;
        this.expected = expected;
        this.reader = reader;
    }

    /** Returns a boolean parameter. Its name alone means true, also as {@code name=}, which clients in Go send. */
    public static Parameter<Boolean> flag(String name) {
        return new Parameter<>(name, Type.BOOLEAN, List.of(), "true or false", Parameter::readFlag);
    }

    /** Returns a flag that allows something destructive. Unlike others it can't be empty, as an unset variable is. */
    public static Parameter<Boolean> consent(String name) {
        return new Parameter<>(
                name, Type.BOOLEAN, List.of(), "true or false", text -> text.isEmpty() ? null : readFlag(text));
    }

    private static @Nullable Boolean readFlag(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "", "true", "1" -> Boolean.TRUE;
            case "false", "0" -> Boolean.FALSE;
            default -> null;
        };
    }

    public static Parameter<Long> count(String name) {
        return new Parameter<>(name, Type.INTEGER, List.of(), "a whole number, 0 or more", Parameter::readCount);
    }

    private static @Nullable Long readCount(String text) {
        return text.matches("[0-9]{1,18}") ? Long.valueOf(text) : null;
    }

    /** Returns a parameter that takes any text, also an empty one. */
    public static Parameter<String> text(String name) {
        return texts(name, Type.STRING);
    }

    /** Returns a parameter that takes any text, or several if its type says so. */
    public static Parameter<String> texts(String name, Type type) {
        return new Parameter<>(name, type, List.of(), "a text", text -> text);
    }

    /** Returns a parameter that takes one of some lower-case words, in any case. */
    public static Parameter<String> choice(String name, String... words) {
        List<String> choices = List.of(words);
        String expected = "one of "
                + String.join(
                        ", ", choices.stream().map(word -> '"' + word + '"').toList());
        return new Parameter<>(name, Type.STRING, choices, expected, text -> readChoice(text, choices));
    }

    private static @Nullable String readChoice(String text, List<String> choices) {
        String word = text.toLowerCase(Locale.ROOT);
        return choices.contains(word) ? word : null;
    }

    /** Returns a duration that is not negative. A number without a unit means seconds. */
    public static Parameter<Duration> duration(String name) {
        return new Parameter<>(
                name,
                Type.STRING,
                List.of(),
                "a duration that is not negative, such as 500ms, 10s or 1m",
                Parameter::readDuration);
    }

    private static @Nullable Duration readDuration(String text) {
        Duration duration = DurationText.parseOrSeconds(text);
        return duration == null || duration.isNegative() ? null : duration;
    }

    /** Returns a duration as rqlite's clients write it: with a unit, and zero or negative for "none". */
    public static Parameter<Duration> rqliteDuration(String name) {
        return new Parameter<>(
                name, Type.STRING, List.of(), "a duration with a unit, such as 500ms, 10s or 1m", DurationText::parse);
    }

    private <R> Parameter<R> map(Function<T, R> convert) {
        return new Parameter<>(name, type, choices, expected, text -> convert.apply(read(text)));
    }

    public String name() {
        return name;
    }

    public Type type() {
        return type;
    }

    /** Returns all valid values; empty if they can't be listed. */
    public List<String> choices() {
        return choices;
    }

    /** @throws InvalidParameterException if the value is wrong */
    T read(String text) {
        T value = reader.apply(text);
        if (value == null) {
            throw new InvalidParameterException(name + " must be " + expected + ", but is \"" + text + "\".");
        }
        return value;
    }
}
