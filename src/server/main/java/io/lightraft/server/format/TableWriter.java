package io.lightraft.server.format;

import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Draws a result as a bordered table as it arrives. The first rows decide the column widths, and are held back until
 * there are enough of them, by count or size. A later, wider cell runs over its border rather than being cut. A cell
 * with several lines continues below, in the same column.
 */
final class TableWriter implements RowWriter {

    private static final int HEAD_ROWS = 200;
    private static final int HEAD_CHARS = 64 * 1024;
    // A single huge value must not make every other row as wide.
    private static final int MAX_COLUMN_WIDTH = 1000;
    private static final String SPACES = " ".repeat(MAX_COLUMN_WIDTH);

    private final Writer out;
    private final String[] names;
    private final boolean headers;
    private final String nullValue;
    private final int[] widths;
    private final List<String[]> head = new ArrayList<>();
    private int headChars;
    private boolean holdsHead = true;

    TableWriter(Writer out, List<String> names, boolean headers, String nullValue) {
        this.out = out;
        this.names = names.toArray(String[]::new);
        this.headers = headers;
        this.nullValue = nullValue;
        widths = new int[names.size()];
        if (headers) {
            widen(this.names);
        }
    }

    @Override
    public void row(@Nullable Object[] values) throws IOException {
        String[] cells = Arrays.stream(values)
                .map(value -> CellText.of(value, nullValue))
                .toArray(String[]::new);
        if (!holdsHead) {
            writeRow(cells);
            return;
        }
        head.add(cells);
        widen(cells);
        for (String cell : cells) {
            headChars += Math.min(cell.length(), HEAD_CHARS);
        }
        if (head.size() >= HEAD_ROWS || headChars >= HEAD_CHARS) {
            writeHead();
        }
    }

    @Override
    public void end() throws IOException {
        if (headers || hasRows()) {
            writeHead();
            writeBorder();
        }
    }

    @Override
    public void abort() throws IOException {
        if (hasRows()) {
            end();
        }
    }

    private boolean hasRows() {
        return !holdsHead || !head.isEmpty();
    }

    private void widen(String[] cells) {
        for (int i = 0; i < cells.length; i++) {
            widths[i] = Math.min(MAX_COLUMN_WIDTH, Math.max(widths[i], CellText.width(cells[i])));
        }
    }

    private void writeHead() throws IOException {
        if (!holdsHead) {
            return;
        }
        holdsHead = false;
        writeBorder();
        if (headers) {
            writeRow(names);
            writeBorder();
        }
        for (String[] cells : head) {
            writeRow(cells);
        }
        head.clear();
    }

    private void writeBorder() throws IOException {
        for (int width : widths) {
            out.write("+-");
            out.write("-".repeat(width));
            out.write('-');
        }
        out.write("+\n");
    }

    private void writeRow(String[] texts) throws IOException {
        CellText[] cells = Arrays.stream(texts).map(CellText::new).toArray(CellText[]::new);
        do {
            for (int i = 0; i < cells.length; i++) {
                out.write("| ");
                int width = cells[i].writeLine(out);
                out.write(SPACES, 0, Math.max(0, widths[i] - width));
                out.write(' ');
            }
            out.write("|\n");
        } while (Arrays.stream(cells).anyMatch(CellText::hasMore));
    }
}
