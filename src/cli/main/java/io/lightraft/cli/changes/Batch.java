package io.lightraft.cli.changes;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lines of the feed that have been read, but not delivered. */
final class Batch {

    /** @param position where to resume once it is delivered; null within a snapshot */
    record Line(String json, @Nullable String position) {}

    private static final int MAX_CHARS = 1 << 20;

    /** See {@link Sink#offer}. */
    final String series;

    private final int maxLines;
    private final List<Line> lines = new ArrayList<>();
    private long chars;

    Batch(String series, int maxLines) {
        this.series = series;
        this.maxLines = maxLines;
    }

    void add(String json, @Nullable String position) {
        lines.add(new Line(json, position));
        chars += json.length();
    }

    boolean isEmpty() {
        return lines.isEmpty();
    }

    boolean isFull() {
        return lines.size() >= maxLines || chars >= MAX_CHARS;
    }

    /** Returns as many of the first lines as fit, and at least one. */
    List<Line> first(long maxChars) {
        int count = 1;
        long size = lines.get(0).json().length();
        while (count < lines.size() && size + lines.get(count).json().length() <= maxChars) {
            size += lines.get(count++).json().length();
        }
        return List.copyOf(lines.subList(0, count));
    }

    void removeFirst(int count) {
        List<Line> removed = lines.subList(0, count);
        chars -= chars(removed);
        removed.clear();
    }

    static long chars(List<Line> lines) {
        return lines.stream().mapToLong(line -> line.json().length()).sum();
    }
}
