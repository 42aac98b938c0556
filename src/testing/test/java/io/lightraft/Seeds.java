package io.lightraft;

import java.util.Random;
import java.util.stream.LongStream;

/** The seeds that a randomized test runs: 4 % of them in {@code ./mvnw verify}, all of them with {@code -Pthorough}. */
public final class Seeds {

    private Seeds() {}

    /** Returns a new seed on each run, or the one in {@code -Dseed}. The test must print it if it fails. */
    public static long fresh() {
        return Long.getLong("seed", new Random().nextLong());
    }

    /**
     * Returns the seeds from 1 to {@code all}, or the first 4 % of them. {@code -Dseeds.percent} chooses another share,
     * and {@code -Dseeds=FROM-TO} or {@code -Dseeds=ONE} other seeds.
     */
    public static long[] upTo(int all) {
        int percent = Integer.getInteger("seeds.percent", Boolean.getBoolean("thorough") ? 100 : 4);
        int last = (all * percent + 99) / 100;
        String[] range = System.getProperty("seeds", "1-" + last).split("-");
        return LongStream.rangeClosed(Long.parseLong(range[0]), Long.parseLong(range[range.length - 1]))
                .toArray();
    }
}
