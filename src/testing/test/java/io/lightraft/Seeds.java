package io.lightraft;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * The seeds that a randomized test runs. {@code .ci/run} sets {@code SEEDS_PERCENT} and {@code SEEDS_COMMIT} for all
 * tests, so that each commit tries other seeds, and a run can be repeated.
 */
public final class Seeds {

    private static final int DEFAULT_PERCENT = 2;

    /** Few enough that a test can cast a seed to an int. */
    private static final int HASH_DIGITS = 7;

    private static volatile OptionalInt fixedPercent = OptionalInt.empty();

    private static volatile Consumer<long[]> observer = seeds -> {};

    private Seeds() {}

    /** Tells a {@link Hunt} of all seeds that tests get. */
    static void observe(Consumer<long[]> hunt) {
        observer = hunt;
    }

    private static long[] observed(long... seeds) {
        observer.accept(seeds);
        return seeds;
    }

    /** For a class loader that has its own copy of the project: makes its tests run the same seeds everywhere. */
    public static void fixAt(int percent) {
        fixedPercent = OptionalInt.of(percent);
    }

    /** Returns the seed in {@code -Dseed}, the commit's, or else a new one. The test must print it if it fails. */
    public static long fresh() {
        return observed(Long.getLong("seed", commit().map(Seeds::firstOf).orElseGet(new Random()::nextLong)))[0];
    }

    /**
     * Returns a share of {@code all} consecutive seeds: 2 % by default, and all with {@code -Pthorough}. They begin at
     * 1, or where the commit says. {@code -Dseeds=FROM-TO} or {@code -Dseeds=ONE} names others.
     */
    public static long[] upTo(int all) {
        int percent = variable("SEEDS_PERCENT")
                .map(Integer::valueOf)
                .orElse(Boolean.getBoolean("thorough") ? 100 : DEFAULT_PERCENT);
        return namedOr(all, fixedPercent.orElse(Integer.getInteger("seeds.percent", percent)));
    }

    /** Like {@link #upTo}, but never fewer: for a test whose cases are cheap, or few. */
    public static long[] exactly(int count) {
        return namedOr(count, 100);
    }

    private static long[] namedOr(int all, int percent) {
        String named = System.getProperty("seeds");
        if (named != null) {
            String[] range = named.split("-");
            return LongStream.rangeClosed(Long.parseLong(range[0]), Long.parseLong(range[range.length - 1]))
                    .toArray();
        }
        return observed(share(all, percent, commit()));
    }

    static long[] share(int all, int percent, Optional<String> commit) {
        long first = commit.map(Seeds::firstOf).orElse(1L);
        return LongStream.range(first, first + ((long) all * percent + 99) / 100)
                .toArray();
    }

    private static Optional<String> commit() {
        return Optional.ofNullable(System.getProperty("seeds.commit"))
                .or(() -> variable("SEEDS_COMMIT"))
                .filter(hash -> fixedPercent.isEmpty());
    }

    private static long firstOf(String commit) {
        return 1 + Long.parseLong(commit.substring(0, HASH_DIGITS), 16);
    }

    private static Optional<String> variable(String name) {
        return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isEmpty());
    }
}
