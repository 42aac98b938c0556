package io.lightraft.load.imports;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;

/** The fields of one line, or of several if quotes contain line breaks. */
final class CsvRecord {

    final long line;
    final boolean followsBlankLine;
    final List<String> values = new ArrayList<>();
    final BitSet quoted = new BitSet();

    CsvRecord(long line, boolean followsBlankLine) {
        this.line = line;
        this.followsBlankLine = followsBlankLine;
    }

    int size() {
        return values.size();
    }

    /** Returns the number of fields up to the last one that is not blank. */
    int width() {
        int width = size();
        while (width > 0 && values.get(width - 1).isBlank()) {
            width--;
        }
        return width;
    }

    boolean isBlank() {
        return width() == 0;
    }

    long filled() {
        return values.stream().filter(value -> !value.isBlank()).count();
    }

    boolean isAllQuoted() {
        return quoted.cardinality() == size();
    }

    /** Whether it has the same fields as a header, apart from blank ones at the end of either. */
    boolean fits(CsvRecord header) {
        return size() >= header.width() && width() <= header.size();
    }

    CellKind kind(int index) {
        return index < size() ? CellKind.of(values.get(index)) : CellKind.BLANK;
    }

    /** Quotes its beginning for a message. */
    String shown() {
        return ImportException.shown(
                values.stream().filter(value -> !value.isBlank()).limit(10).collect(Collectors.joining(", ")));
    }
}
