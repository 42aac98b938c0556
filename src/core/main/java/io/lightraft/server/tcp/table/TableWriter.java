package io.lightraft.server.tcp.table;

import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Column;
import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Draws results as bordered tables as they arrive. The first rows decide the column widths, and are held back until
 * there are enough of them, by count or size. A later, wider cell runs over its border rather than being cut. A cell
 * with several lines continues below, in the same column.
 */
public final class TableWriter implements ResultSink {

    private static final int HEAD_ROWS = 200;
    private static final int HEAD_CHARS = 64 * 1024;
    // A single huge value must not make every other row as wide.
    private static final int MAX_COLUMN_WIDTH = 1000;
    private static final String SPACES = " ".repeat(MAX_COLUMN_WIDTH);

    private final Writer out;
    private final int line;
    private final List<String[]> head = new ArrayList<>();
    private int headChars;
    private String[] names = {};
    private int[] widths = {};
    private boolean holdsHead;
    private boolean tableOpen;
    private boolean failed;
    private int code;

    /**
     * Creates a writer for one statement or command.
     *
     * @param line the line where it begins in the session's input; error messages name it
     */
    public TableWriter(Writer out, int line) {
        this.out = out;
        this.line = line;
    }

    @Override
    public void columns(List<Column> columns) {
        names = columns.stream().map(Column::name).toArray(String[]::new);
        widths = new int[names.length];
        widen(names);
        head.clear();
        headChars = 0;
        holdsHead = true;
        tableOpen = true;
    }

    @Override
    public void row(@Nullable Object[] values) throws IOException {
        String[] cells = Arrays.stream(values).map(CellText::of).toArray(String[]::new);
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
    public void endOfRows() throws IOException {
        if (names.length == 0) {
            tableOpen = false;
            out.write("OK\n");
        }
        closeTable();
    }

    @Override
    public void changed(long rowsAffected, long lastInsertRowid) throws IOException {
        closeTable();
        out.write(rowsAffected + (rowsAffected == 1 ? " row affected\n" : " rows affected\n"));
    }

    @Override
    public void failed(int newCode, String message) throws IOException {
        code = newCode;
        error(message);
    }

    /** The error code of the last statement that failed, 0 if none did. */
    public int code() {
        return code;
    }

    /** Whether there was an error. */
    public boolean hasFailed() {
        return failed;
    }

    /** Writes an error line, below the table that the error cut short. A table without any rows is not drawn. */
    public void error(String message) throws IOException {
        failed = true;
        if (holdsHead && head.isEmpty()) {
            tableOpen = false;
        }
        closeTable();
        out.write(Ansi.error(message + " (line " + line + ")"));
    }

    private void closeTable() throws IOException {
        if (!tableOpen) {
            return;
        }
        tableOpen = false;
        if (names.length > 0) {
            writeHead();
            writeBorder();
        }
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
        writeRow(names);
        writeBorder();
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
