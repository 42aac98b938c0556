package io.lightraft.server.format;

import java.io.Writer;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An output mode with its options, as {@code .mode}, {@code .headers} and the like set them. Not thread-safe. */
public final class OutputFormat {

    /** Tells Excel that a file is UTF-8. */
    public static final char BYTE_ORDER_MARK = '\uFEFF';

    private OutputMode mode = OutputMode.TABLE;
    private @Nullable Boolean headers;
    private String separator = mode.separator;
    private String lineEnd = "\n";
    private @Nullable String nullValue;
    private String table = "table";
    private boolean exact;

    public OutputMode mode() {
        return mode;
    }

    /**
     * Changes the mode, and resets the separators to its own.
     *
     * @param newExact whether CSV and TSV get text unchanged, even if a spreadsheet would take it for something else
     */
    public void mode(OutputMode newMode, boolean newExact) {
        mode = newMode;
        exact = newExact;
        separator = newMode.separator;
        lineEnd = newMode == OutputMode.EXCEL ? "\r\n" : "\n";
    }

    /** Whether results begin with the column names. Until it is set, that depends on the mode, as in sqlite3. */
    public boolean headers() {
        return headers == null ? mode == OutputMode.TABLE || mode == OutputMode.EXCEL : headers;
    }

    public void headers(boolean on) {
        headers = on;
    }

    public boolean hasOwnSeparator() {
        return !separator.equals(mode.separator);
    }

    public String separator() {
        return separator;
    }

    public void separator(String betweenColumns) {
        separator = betweenColumns;
    }

    public void lineEnd(String afterRow) {
        lineEnd = afterRow;
    }

    public void nullValue(String text) {
        nullValue = text;
    }

    /** Sets the table that {@link OutputMode#INSERT} inserts into. */
    public void table(String name) {
        table = name;
    }

    /** Whether a file in this format begins with {@link #BYTE_ORDER_MARK}. */
    public boolean needsByteOrderMark() {
        return mode == OutputMode.EXCEL;
    }

    /** Returns the writer for a result with these columns. */
    public RowWriter open(Writer out, List<String> names) {
        String shownNull = Objects.requireNonNullElse(nullValue, "NULL");
        String plainNull = Objects.requireNonNullElse(nullValue, "");
        List<String> header = headers() ? names : List.of();
        return switch (mode) {
            case TABLE -> new TableWriter(out, names, headers(), shownNull);
            case JSON, NDJSON -> new JsonRows(out, names, mode == OutputMode.JSON);
            case CSV, TSV, EXCEL -> {
                CsvCells cells = new CsvCells(separator, plainNull, mode, exact);
                yield new TextRows(out, header, new TextRows.Layout("", separator, lineEnd, cells::of));
            }
            case LIST -> TextRows.list(out, header, separator, lineEnd, plainNull);
            case QUOTE -> new TextRows(out, header, new TextRows.Layout("", separator, lineEnd, TextRows::literal));
            case INSERT -> TextRows.insert(out, header, table);
            case MARKDOWN -> TextRows.markdown(out, names, shownNull);
            case HTML -> TextRows.html(out, header, plainNull);
            case LINE -> new LineRows(out, names, plainNull);
        };
    }
}
