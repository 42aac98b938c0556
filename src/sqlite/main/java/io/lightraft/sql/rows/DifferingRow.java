package io.lightraft.sql.rows;

import io.lightraft.sql.feed.RowCodec;
import io.lightraft.sql.text.Token;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A row that a write set has changed or locked, and that was not as the leader had found it.
 *
 * @param key its columns and their values, in SQL
 * @param oldValues the same for all of its columns, as this node had them; empty if it lacked the row
 */
public record DifferingRow(String table, String key, String oldValues) {

    static DifferingRow of(StoredTable table, List<@Nullable Object> key, List<@Nullable Object> row) {
        return new DifferingRow(
                table.name(),
                assignments(table.keyTerms(), key),
                row.isEmpty() ? "" : assignments(table.columns(), row));
    }

    private static String assignments(List<String> columns, List<@Nullable Object> values) {
        return IntStream.range(0, columns.size())
                .mapToObj(i -> columns.get(i) + " = " + literal(values.get(i)))
                .collect(Collectors.joining(", "));
    }

    /** Stays on one line, and loses no byte. */
    private static String literal(@Nullable Object value) {
        if (value instanceof RowCodec.Text text) {
            String decoded = new String(text.bytes(), StandardCharsets.UTF_8);
            boolean isPlain = decoded.chars().noneMatch(c -> Character.isISOControl(c) || c == '\uFFFD');
            return isPlain ? Token.literal(decoded) : "CAST(" + literal(text.bytes()) + " AS TEXT)";
        } else if (value instanceof byte[] blob) {
            return "X'" + HexFormat.of().formatHex(blob) + "'";
        }
        return value == null ? "NULL" : value.toString();
    }

    /** Names the row, and gives its old values. */
    public String describe() {
        return "the row of " + Token.quoted(table) + " with " + key + " was "
                + (oldValues.isEmpty() ? "missing" : "(" + oldValues + ")");
    }
}
