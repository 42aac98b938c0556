package io.lightraft.sql;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code sqlite_stat1}, with its rows of {@code sqlite_stat4}.
 *
 * @param index null for the size of the table itself
 * @param stat the number of entries, and how many of them share the first term on average, the first two, and so on
 */
record IndexStatistics(@Nullable String index, String stat, List<Sample> samples) {

    private static final Pattern NUMBERS = Pattern.compile("\\d{1,18}(?: \\d{1,18})*+");

    /** SQLite samples a key in each ninth of an index, so less than this share of the entries follows the last sample. */
    private static final int UNSAMPLED_SHARE = 8;

    /** Each text has a number for each prefix of the key: the entries that are equal, those before, and their distinct keys. */
    record Sample(String equal, String before, String distinctBefore, String keyInHex) {

        /** Reads the columns neq, nlt, ndlt and hex(sample). */
        static Sample of(List<@Nullable Object> row) {
            return new Sample(
                    String.valueOf(row.get(0)),
                    String.valueOf(row.get(1)),
                    String.valueOf(row.get(2)),
                    String.valueOf(row.get(3)));
        }

        private long position() {
            return Arrays.stream(numbers(before)).max().orElse(0);
        }
    }

    /** Whether ANALYZE would have sampled nothing for this row. */
    boolean needsNoSamples() {
        long[] numbers = numbers(stat);
        return index == null || (numbers.length > 0 && numbers[0] == 0);
    }

    /** Whether the ANALYZE that took the samples can have written this row. Otherwise somebody has edited it. */
    boolean followsFromSamples() {
        long[] numbers = numbers(stat);
        Sample last =
                samples.stream().max(Comparator.comparingLong(Sample::position)).orElse(null);
        if (last == null || numbers.length < 2) {
            return false;
        }
        long[] equal = numbers(last.equal);
        long[] before = numbers(last.before);
        long[] distinctBefore = numbers(last.distinctBefore);
        int terms = numbers.length - 1;
        if (equal.length < terms || before.length < terms || distinctBefore.length < terms) {
            return false;
        }
        long entries = numbers[0];
        return IntStream.range(0, terms).allMatch(term -> {
            long after = entries - before[term] - equal[term];
            long fewestKeys = distinctBefore[term] + 1;
            return after >= 0
                    && after <= entries / UNSAMPLED_SHARE + 1
                    && numbers[term + 1] >= entries / (fewestKeys + after)
                    && numbers[term + 1] <= (entries + fewestKeys - 1) / fewestKeys;
        });
    }

    /** Whether each of its numbers is within a factor of another row's. */
    boolean resembles(IndexStatistics other, int factor) {
        long[] own = numbers(stat);
        long[] others = numbers(other.stat);
        return own.length == others.length
                && IntStream.range(0, own.length)
                        .allMatch(i -> own[i] / factor <= others[i] && others[i] / factor <= own[i]);
    }

    boolean isOfSameIndexAs(IndexStatistics other) {
        return index == null ? other.index == null : index.equalsIgnoreCase(other.index);
    }

    /** Empty if the text has anything else, such as an option for the planner. */
    private static long[] numbers(String text) {
        return NUMBERS.matcher(text).matches()
                ? Arrays.stream(text.split(" ", -1)).mapToLong(Long::parseLong).toArray()
                : new long[0];
    }
}
