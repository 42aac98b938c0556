package io.lightraft.bench;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the benchmark measures, and for how long.
 *
 * @param time the length of one measurement
 * @param warmUp the length of one round of {@link Settling}, shared among the rows
 * @param rows the constants of {@link EtcdComparison.Row}, {@link AppWorkload} and {@link WebRequest} to measure
 * @param script the start script of the build to measure
 */
record Options(int rounds, Duration time, Duration warmUp, List<Enum<?>> rows, Path script) {

    static final Options DEFAULT = new Options(
            3,
            Duration.ofSeconds(2),
            Duration.ofSeconds(20),
            Stream.<Enum<?>[]>of(EtcdComparison.Row.values(), AppWorkload.values(), WebRequest.values())
                    .<Enum<?>>flatMap(Stream::of)
                    .toList(),
            Path.of("target/lightraft/bin/lightraft"));

    Options {
        if (rounds < 1 || time.toMillis() < 1 || warmUp.toMillis() < 1) {
            throw new IllegalArgumentException("rounds, seconds and warmUpSeconds must be positive");
        }
    }

    static Options fromSystemProperties() {
        return new Options(
                property("rounds").map(Integer::parseInt).orElse(DEFAULT.rounds),
                property("seconds").map(Options::seconds).orElse(DEFAULT.time),
                property("warmUpSeconds").map(Options::seconds).orElse(DEFAULT.warmUp),
                property("rows")
                        .map(names -> named(List.of(names.split(",")), DEFAULT.rows))
                        .orElse(DEFAULT.rows),
                property("script").map(Path::of).orElse(DEFAULT.script));
    }

    static Path baselineScript() {
        return Path.of(property("baseline")
                .orElseThrow(() ->
                        new IllegalArgumentException("name the start script of the other build with -Dbaseline")));
    }

    static List<String> jvmOptions() {
        return List.of(property("jvm")
                .orElseThrow(() -> new IllegalArgumentException("name the JVM's options to measure with -Djvm"))
                .split(","));
    }

    <E extends Enum<E>> List<E> rowsOf(Class<E> type) {
        return Stream.of(type.getEnumConstants()).filter(rows::contains).toList();
    }

    /** The ramp-up lets the clients connect, and get out of step. */
    Load.Timing round() {
        return new Load.Timing(time.dividedBy(4), time);
    }

    Load.Timing shareOfWarmUp(int shares) {
        return new Load.Timing(Duration.ZERO, warmUp.dividedBy(shares));
    }

    static String nameOf(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static <E extends Enum<?>> List<E> named(List<String> names, List<E> choices) {
        List<String> known = choices.stream().map(Options::nameOf).distinct().toList();
        for (String name : names) {
            if (!known.contains(name)) {
                throw new IllegalArgumentException("unknown name '" + name + "'; choose from " + known);
            }
        }
        return choices.stream().filter(choice -> names.contains(nameOf(choice))).toList();
    }

    private static Optional<String> property(String name) {
        return Optional.ofNullable(System.getProperty(name));
    }

    private static Duration seconds(String number) {
        return Duration.ofMillis(Math.round(1_000 * Double.parseDouble(number)));
    }
}
