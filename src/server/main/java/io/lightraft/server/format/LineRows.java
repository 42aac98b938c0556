package io.lightraft.server.format;

import java.io.IOException;
import java.io.Writer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes each value on a line of its own, after its column's name. An empty line separates the rows. */
final class LineRows implements RowWriter {

    private static final int MIN_WIDTH = 5;

    private final Writer out;
    private final List<String> names;
    private final String nullValue;
    private final int width;
    private boolean begun;

    LineRows(Writer out, List<String> names, String nullValue) {
        this.out = out;
        this.names = names;
        this.nullValue = nullValue;
        width = names.stream().mapToInt(CellText::width).reduce(MIN_WIDTH, Math::max);
    }

    @Override
    public void row(@Nullable Object[] values) throws IOException {
        out.write(begun ? "\n" : "");
        begun = true;
        for (int i = 0; i < values.length; i++) {
            String name = names.get(i);
            out.write(" ".repeat(width - CellText.width(name)) + name + " = ");
            out.write(CellText.of(values[i], nullValue));
            out.write('\n');
        }
    }

    @Override
    public void end() {}
}
