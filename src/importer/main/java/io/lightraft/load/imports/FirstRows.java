package io.lightraft.load.imports;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.sql.text.Token;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keeps the first rows of a table for a dry run, as SQL literals, which show each value's type. */
final class FirstRows {

    private static final int ROWS = 5;
    private static final int MAX_CHARS = 40;
    private static final String NULL = "NULL";

    private final int wanted;
    private final List<List<String>> rows = new ArrayList<>();

    FirstRows(ImportOptions options) {
        wanted = options.dryRun ? ROWS : 0;
    }

    boolean wantsMore() {
        return rows.size() < wanted;
    }

    void add(@Nullable Object[] values) {
        if (wantsMore()) {
            rows.add(Arrays.stream(values).map(FirstRows::literal).toList());
        }
    }

    /** Returns some columns of the rows, by their positions. */
    List<List<String>> select(List<Integer> positions) {
        return rows.stream()
                .map(row -> positions.stream()
                        .map(position -> position < row.size() ? row.get(position) : NULL)
                        .toList())
                .toList();
    }

    private static String literal(@Nullable Object value) {
        if (value instanceof RowFile.RawText raw) {
            return literal(new String(raw.bytes(), UTF_8));
        } else if (value instanceof String text) {
            boolean isLong = text.codePointCount(0, text.length()) > MAX_CHARS;
            return Token.literal(isLong ? text.substring(0, text.offsetByCodePoints(0, MAX_CHARS)) + "..." : text);
        } else if (value instanceof byte[] blob) {
            int shown = Math.min(blob.length, MAX_CHARS / 2);
            return "X'" + HexFormat.of().withUpperCase().formatHex(blob, 0, shown)
                    + (shown < blob.length ? "...'" : "'");
        }
        return value == null ? NULL : value.toString();
    }
}
