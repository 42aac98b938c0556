package io.lightraft.server.format;

import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes the formats in which a row is its cells with fixed text before, between and after them. */
final class TextRows implements RowWriter {

    private static final int USUAL_CHARS = 128;

    record Layout(String before, String between, String after, Function<@Nullable Object, String> cell) {

        void write(Writer out, @Nullable Object[] values) throws IOException {
            // Each call of a Writer takes a lock, so short cells are joined first.
            StringBuilder line = new StringBuilder(USUAL_CHARS).append(before);
            for (int i = 0; i < values.length; i++) {
                if (i > 0) {
                    line.append(between);
                }
                String text = cell.apply(values[i]);
                if (text.length() <= USUAL_CHARS) {
                    line.append(text);
                } else {
                    out.append(line).write(text);
                    line.setLength(0);
                }
            }
            out.write(line.append(after).toString());
        }
    }

    private final Writer out;
    private final Layout headerLayout;
    private final Layout layout;
    /** The column names; empty if they are not wanted, or already written. */
    private List<String> header;

    TextRows(Writer out, List<String> header, Layout layout) {
        this(out, header, layout, layout);
    }

    private TextRows(Writer out, List<String> header, Layout headerLayout, Layout layout) {
        this.out = out;
        this.header = header;
        this.headerLayout = headerLayout;
        this.layout = layout;
    }

    static TextRows list(Writer out, List<String> header, String separator, String lineEnd, String nullValue) {
        return new TextRows(out, header, new Layout("", separator, lineEnd, value -> CellText.of(value, nullValue)));
    }

    static TextRows markdown(Writer out, List<String> names, String nullValue) {
        Function<@Nullable Object, String> cell = value ->
                CellText.of(value, nullValue).replaceAll("[\\\\|<]", "\\\\$0").replaceAll("\\R", "<br>");
        String rule = "|" + " --- |".repeat(names.size()) + "\n";
        return new TextRows(
                out, names, new Layout("| ", " | ", " |\n" + rule, cell), new Layout("| ", " | ", " |\n", cell));
    }

    static TextRows html(Writer out, List<String> header, String nullValue) {
        Function<@Nullable Object, String> cell = value -> CellText.of(value, nullValue)
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;");
        return new TextRows(
                out,
                header,
                new Layout("<TR><TH>", "</TH>\n<TH>", "</TH>\n</TR>\n", cell),
                new Layout("<TR><TD>", "</TD>\n<TD>", "</TD>\n</TR>\n", cell));
    }

    static TextRows insert(Writer out, List<String> header, String table) {
        String columns = header.isEmpty()
                ? ""
                : header.stream().map(TextRows::identifier).collect(Collectors.joining(",", "(", ")"));
        String before = "INSERT INTO " + identifier(table) + columns + " VALUES(";
        return new TextRows(out, List.of(), new Layout(before, ",", ");\n", TextRows::literal));
    }

    private static String identifier(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    /** Formats a value as SQL. NUL and CR would not survive in a script, so they become expressions. */
    static String literal(@Nullable Object value) {
        if (value instanceof String text) {
            return "'" + text.replace("'", "''").replace("\0", "'||char(0)||'").replace("\r", "'||char(13)||'") + "'";
        }
        return value instanceof Double real ? CellText.ofNumber(real) : CellText.of(value);
    }

    @Override
    public void row(@Nullable Object[] values) throws IOException {
        writeHeader();
        layout.write(out, values);
    }

    @Override
    public void end() throws IOException {
        writeHeader();
    }

    private void writeHeader() throws IOException {
        if (!header.isEmpty()) {
            headerLayout.write(out, header.toArray());
            header = List.of();
        }
    }
}
