package io.lightraft.jdbc.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Converts the columns of a query outside it, so that its conditions, order and DISTINCT see them as they were. */
final class QueryColumns {

    private QueryColumns() {}

    /** Returns the query itself if no conversion changes anything. */
    static String convert(String query, List<UnaryOperator<String>> conversions) {
        List<String> names = new ArrayList<>();
        List<String> values = new ArrayList<>();
        for (UnaryOperator<String> conversion : conversions) {
            String name = "c" + (names.size() + 1);
            names.add(name);
            values.add(conversion.apply(name));
        }
        // Without WHERE, SQLite would take an upsert's ON for that of a join.
        return values.equals(names)
                ? query
                : "SELECT %s FROM (WITH new_rows_(%s) AS (%s) SELECT * FROM new_rows_) WHERE 1"
                        .formatted(String.join(", ", values), String.join(", ", names), query);
    }
}
