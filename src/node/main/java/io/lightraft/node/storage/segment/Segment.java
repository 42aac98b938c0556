package io.lightraft.node.storage.segment;

import java.util.Locale;
import java.util.regex.Pattern;

/** An open segment file: a {@link SegmentHeader}, then frames, then zeros up to the end of the file. */
public record Segment(SegmentHeader header, String name, LogFiles.OpenFile file) {

    /** The suffix of segment files that are still being created. They hold no data. */
    public static final String UNFINISHED_SUFFIX = ".tmp";

    private static final Pattern NAME = Pattern.compile("\\d{16}\\.log");
    private static final int OFFSET_BITS = 40;

    public static String nameOf(long number) {
        return String.format(Locale.ROOT, "%016d.log", number);
    }

    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    public static long numberIn(String name) {
        return Long.parseLong(name, 0, 16, 10);
    }

    public long number() {
        return header.number();
    }

    /** Packs this segment's number and an offset into one long. */
    public long location(long offset) {
        return number() << OFFSET_BITS | offset;
    }

    public static long numberOf(long location) {
        return location >>> OFFSET_BITS;
    }

    public static long offsetOf(long location) {
        return location & (1L << OFFSET_BITS) - 1;
    }
}
