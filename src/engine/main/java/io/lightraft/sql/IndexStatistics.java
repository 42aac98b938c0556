package io.lightraft.sql;

import io.lightraft.sql.command.Sha256;
import io.lightraft.sql.text.AsciiCase;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;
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

    /** Each text has a number for each prefix of the key: the entries that are equal, those before, and their distinct keys. */
    record Sample(String equal, String before, String distinctBefore, String keyInHex) {}

    /** Identifies the row and its samples. Databases keep it, so it must stay the same in later releases. */
    String fingerprint(String table) {
        StringJoiner text = new StringJoiner("\n");
        text.add(AsciiCase.lower(table))
                .add(index == null ? "" : "index " + index)
                .add(stat);
        samples.forEach(sample -> text.add(sample.equal)
                .add(sample.before)
                .add(sample.distinctBefore)
                .add(sample.keyInHex));
        return Sha256.hex(text.toString());
    }

    /** Returns how many entries it claims. */
    long entries() {
        long[] own = numbers(stat);
        return own.length == 0 ? 0 : own[0];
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
