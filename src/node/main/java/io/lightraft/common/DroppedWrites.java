package io.lightraft.common;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A summary of the writes that had no effect on a node, because they failed there or found no row. Equal nodes drop the
 * same writes. When nodes differ, it shows whether replacing one by the other could lose a write.
 *
 * @param sum of the marks of all dropped writes. A mark is a hash that identifies one
 * @param furtherRows how many rows the other writes have changed beyond the first of each. A node with fewer has dropped a
 *     part of one. Leaving out the first keeps the summary unchanged by most writes
 * @param latest the last marks, oldest first
 */
public record DroppedWrites(long sum, long furtherRows, List<Long> latest) {

    public static final DroppedWrites NONE = new DroppedWrites(0, 0, List.of());

    /** A node that has dropped more than this since it began to differ can't show that it has applied nothing extra. */
    private static final int MAX_LATEST = 64;

    private static final int HEX = 16;

    public DroppedWrites {
        latest = List.copyOf(latest);
    }

    /** Stands in where drops were not recorded. A hash of all results differs at least when the drops do. */
    public static DroppedWrites unrecorded(long runningHash) {
        return new DroppedWrites(runningHash, 0, List.of());
    }

    public DroppedWrites plus(long mark) {
        List<Long> marks = new ArrayList<>(latest.subList(latest.size() == MAX_LATEST ? 1 : 0, latest.size()));
        marks.add(mark);
        return new DroppedWrites(sum + mark, furtherRows, marks);
    }

    public DroppedWrites plusFurtherRows(long rows) {
        return new DroppedWrites(sum, furtherRows + rows, latest);
    }

    /** Whether this node is known to have dropped every write that the other has dropped. False if that can't be told. */
    public boolean includes(DroppedWrites other) {
        long withoutOwn = sum;
        for (long mark : latest) {
            withoutOwn -= other.latest.contains(mark) ? 0 : mark;
        }
        return withoutOwn == other.sum && furtherRows <= other.furtherRows;
    }

    /** Returns the form in which it is stored and sent. */
    public String text() {
        return Stream.concat(Stream.of(sum, furtherRows), latest.stream())
                .map(Long::toHexString)
                .collect(Collectors.joining(" "));
    }

    /** Reads a {@link #text}. Throws an IllegalArgumentException for anything else. */
    public static DroppedWrites parse(String text) {
        List<Long> numbers = Arrays.stream(text.split(" ", -1))
                .map(number -> Long.parseUnsignedLong(number, HEX))
                .toList();
        return new DroppedWrites(numbers.get(0), numbers.get(1), numbers.subList(2, numbers.size()));
    }
}
