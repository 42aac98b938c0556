package io.lightraft.server.format;

import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.io.JsonStringEncoder;

/** Writes each row as a JSON object on a line, with or without an array around them. Blobs become base64. */
final class JsonRows implements RowWriter {

    private final Writer out;
    private final List<String> keys = new ArrayList<>();
    private final boolean array;
    private boolean begun;

    JsonRows(Writer out, List<String> names, boolean array) {
        this.out = out;
        this.array = array;
        Set<String> used = new HashSet<>();
        for (String name : names) {
            String key = name;
            // Parsers would keep only one of two equal keys.
            for (int i = 1; !used.add(key); i++) {
                key = name + ":" + i;
            }
            keys.add(json(key) + ":");
        }
    }

    @Override
    public void row(@Nullable Object[] values) throws IOException {
        if (array) {
            out.write(begun ? ",\n" : "[");
        }
        begun = true;
        for (int i = 0; i < values.length; i++) {
            out.write(i == 0 ? '{' : ',');
            out.write(keys.get(i));
            out.write(json(values[i]));
        }
        out.write(array ? "}" : "}\n");
    }

    @Override
    public void end() throws IOException {
        if (array) {
            out.write(begun ? "]\n" : "[]\n");
        }
    }

    /** Leaves the array open, so that no parser takes it for the whole result. */
    @Override
    public void abort() throws IOException {
        if (array && begun) {
            out.write('\n');
        }
    }

    private static String json(@Nullable Object value) {
        if (value instanceof String text) {
            StringBuilder quoted = new StringBuilder(text.length() + 2).append('"');
            JsonStringEncoder.getInstance().quoteAsString(text, quoted);
            return quoted.append('"').toString();
        }
        if (value instanceof byte[] blob) {
            return '"' + Base64.getEncoder().encodeToString(blob) + '"';
        }
        if (value instanceof BigDecimal number) {
            return number.toPlainString();
        }
        return value instanceof Double real ? CellText.ofNumber(real) : String.valueOf(value);
    }
}
