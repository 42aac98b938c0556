package io.lightraft.load.imports;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Explains a row with too few or too many fields, and names the options that get the file in, the likeliest first. */
final class UnevenRow {

    private static final int MAX_FOOTER_LINES = 30;

    private final CsvLayout layout;
    private final CsvRecord row;
    private final int expected;

    UnevenRow(CsvLayout layout, CsvRecord row, int expected) {
        this.layout = layout;
        this.row = row;
        this.expected = expected;
    }

    /** @param rest the parser, positioned after the row */
    ImportException refusal(TextFile file, CsvParser rest, boolean hasHeader) throws IOException {
        String fields = expected + (expected == 1 ? " field" : " fields");
        String header = hasHeader ? " as in the header on line " + layout.first().line : "";
        String advice = String.join(". ", advice(file, rest, hasHeader));
        return new ImportException(
                row.line, "expected " + fields + header + ", but found " + row.size() + ". " + advice);
    }

    private List<String> advice(TextFile file, CsvParser rest, boolean hasHeader) throws IOException {
        List<String> advice = new ArrayList<>();
        CsvRecord start = startOfTable();
        if (start != null) {
            advice.add("If the table begins on line " + start.line + ", use --skip " + (start.line - 1));
        }
        long linesToEnd = file.lastLineWithText() - row.line + 1;
        boolean mayBeFooter = followsData(hasHeader) && endsTable(rest, linesToEnd);
        boolean isLikeData = !row.followsBlankLine && resemblesEarlierRows();
        if (mayBeFooter && !isLikeData && start == null) {
            advice.add(footerAdvice(linesToEnd));
        }
        if (mayHaveOneColumn()) {
            advice.add("If the file has one column, use --delimiter tab");
        }
        advice.add(raggedAdvice());
        if (mayBeFooter && isLikeData) { // then it is less likely a footer than a ragged row
            advice.add(footerAdvice(linesToEnd));
        }
        if (row.size() == 1 && row.line == layout.first().line) {
            advice.add("If the delimiter is not " + layout.dialect().shownDelimiter() + ", use --delimiter");
        }
        return advice;
    }

    private String footerAdvice(long linesToEnd) {
        return "If the table ends before " + row.shown() + ", use --skip-last " + linesToEnd;
    }

    private String raggedAdvice() {
        if (row.size() < expected) {
            return "To fill short rows with NULL, use --ragged";
        }
        return "Put quotes around a value that contains " + layout.dialect().shownDelimiter()
                + ", or use --ragged to keep extra fields in further columns";
    }

    private boolean followsData(boolean hasHeader) {
        return layout.sample().stream().skip(hasHeader ? 1 : 0).anyMatch(earlier -> earlier.line < row.line);
    }

    private boolean mayHaveOneColumn() {
        return layout.first().size() == 1 && expected == 1 && layout.dialect().delimiter() != '\t';
    }

    /** Returns the first record of a table further down, with or without a header; or null. */
    private @Nullable CsvRecord startOfTable() {
        List<CsvRecord> sample = layout.sample();
        CsvRecord header = CsvHeader.furtherDown(sample);
        if (header != null) {
            return header;
        }
        int size = CsvSample.usualSize(sample);
        for (int i = 1; i < sample.size() && size > layout.first().size(); i++) {
            if (sample.get(i).size() == size) {
                return CsvHeader.leadsRows(sample.subList(i, sample.size())) ? sample.get(i) : null;
            }
        }
        return null;
    }

    /** Whether a blank line sets a few last lines apart, or no regular row follows. */
    private boolean endsTable(CsvParser rest, long linesToEnd) throws IOException {
        boolean isNearEnd = linesToEnd <= MAX_FOOTER_LINES;
        if (row.followsBlankLine && isNearEnd) {
            return true;
        } else if (!row.followsBlankLine && !isNearEnd) {
            return false;
        }
        try {
            for (CsvRecord next; (next = rest.next()) != null; ) {
                if (!next.isBlank() && next.fits(layout.first())) {
                    return false;
                }
            }
        } catch (ImportException e) {
            // A footer is free text, whose quotes need not be well formed.
        }
        return true;
    }

    /** A short row is compared with the second record, if that comes before it. Any other row counts as data. */
    private boolean resemblesEarlierRows() {
        List<CsvRecord> sample = layout.sample();
        boolean hasModel = sample.size() > 1 && sample.get(1).line < row.line;
        if (!hasModel || row.size() > expected) {
            return true;
        }
        CsvRecord data = sample.get(1);
        for (int i = 0; i < row.size(); i++) {
            if (data.kind(i).isValue()
                    && row.kind(i) != CellKind.BLANK
                    && row.kind(i).ofColumn() != data.kind(i).ofColumn()) {
                return false;
            }
        }
        return row.filled() > 1 || row.kind(0).isValue();
    }
}
