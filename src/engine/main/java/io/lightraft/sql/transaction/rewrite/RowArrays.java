package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.table.CommandParts;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Rows that a statement reads from JSON arrays, so that their number is not limited by that of parameters. Each row is an
 * array too.
 *
 * @param arrays a query for the arrays in their order, with one parameter
 */
public record RowArrays(String arrays, Object parameter, boolean mayHaveBlobs) {
    /** The part numbers reserved for each JSON array, so that a large one can span several parts. */
    public static final int PARTS_PER_ARRAY = 64;

    /** What a function of SQLite takes at most. */
    static final int MAX_ARGUMENTS = 100;

    private static final String ARRAYS_OF_COMMAND = """
            SELECT (SELECT group_concat(bytes, '') FROM main.%1$s
                    WHERE command = head.command AND number >= head.number AND number < head.number + %2$d) AS bytes
            FROM main.%1$s AS head WHERE number %% %2$d = 0 AND command = ? ORDER BY number\
            """.formatted(CommandParts.TABLE, PARTS_PER_ARRAY);

    public static RowArrays ofArray(byte[] array, boolean mayHaveBlobs) {
        return new RowArrays("SELECT ? AS bytes", array, mayHaveBlobs);
    }

    /** For arrays that are stored as the parts of a command. */
    public static RowArrays ofParts(UUID command, boolean mayHaveBlobs) {
        return new RowArrays(ARRAYS_OF_COMMAND, command.toString(), mayHaveBlobs);
    }

    /** Whether a row may have a blob. Rows without any are read in half the time. */
    public static boolean mayHaveBlob(byte[] row) {
        return IntStream.range(1, row.length).anyMatch(at -> row[at] == '[');
    }

    /**
     * Selects from the rows, each of which is called {@code value}.
     *
     * @param source where the statement's values have the {@link #parameter}
     */
    SqlFragment select(String results, int source) {
        return new SqlFragment(
                "SELECT " + results + " FROM (" + arrays + ") CROSS JOIN json_each(CAST(bytes AS TEXT))",
                List.of(source));
    }

    /** Returns expressions for arrays that together have some values, {@link #MAX_ARGUMENTS} in each. */
    static List<String> encoded(List<String> values) {
        List<String> arrays = new ArrayList<>();
        for (int from = 0; from < values.size(); from += MAX_ARGUMENTS) {
            arrays.add(values.stream()
                    .skip(from)
                    .limit(MAX_ARGUMENTS)
                    .map(RowArrays::encoded)
                    .collect(Collectors.joining(", ", "json_array(", ")")));
        }
        return arrays;
    }

    /** JSON has no blobs, so each becomes an array. A text that was computed as JSON must not become part of it, and SQLite would drop the sign of a zero. */
    private static String encoded(String value) {
        return ("CASE typeof(%1$s) WHEN 'blob' THEN json_array(hex(%1$s)) WHEN 'text' THEN %1$s || ''"
                        + " WHEN 'real' THEN iif(%1$s = 0 AND atan2(%1$s, -1) < 0, json('-0.0'), %1$s) ELSE %1$s END")
                .formatted(value);
    }

    /** Returns an expression for a value that was {@link #encoded}, and may be a blob. */
    static String decoded(String row, String path) {
        return "coalesce(unhex(%1$s ->> '$%2$s[0]'), %1$s ->> '$%2$s')".formatted(row, path);
    }
}
