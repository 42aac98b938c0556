package io.lightraft;

import java.util.stream.LongStream;

/** How much a generated test tries: 4 % of its seeds in {@code ./mvnw verify}, all of them with {@code -Pthorough}. */
public final class Seeds {

    private Seeds() {}

    /** 1 to {@code all} or 4 % of it, or whatever {@code -Dseeds=FROM-TO} or {@code -Dseeds=ONE} names. */
    public static long[] upTo(int all) {
        int last = Boolean.getBoolean("thorough") ? all : (all + 24) / 25;
        String[] range = System.getProperty("seeds", "1-" + last).split("-");
        return LongStream.rangeClosed(Long.parseLong(range[0]), Long.parseLong(range[range.length - 1]))
                .toArray();
    }
}
