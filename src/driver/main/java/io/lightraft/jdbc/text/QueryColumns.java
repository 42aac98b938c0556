package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Conversion;
import io.lightraft.jdbc.syntax.Expression.Subquery;
import io.lightraft.jdbc.syntax.Fragment;
import io.lightraft.jdbc.syntax.Rewriter;
import io.lightraft.jdbc.syntax.Syntax.Query;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Converts the columns of a query outside it, so that its conditions, order and DISTINCT see them as they were. */
public final class QueryColumns {

    private QueryColumns() {}

    /** Leaves the query as it is if no conversion changes anything. */
    public static void convert(Query query, List<Conversion> conversions, Rewriter out) throws SQLException {
        List<String> names = new ArrayList<>();
        List<String> values = new ArrayList<>();
        for (Conversion conversion : conversions) {
            String name = "c" + (names.size() + 1);
            names.add(name);
            values.add(conversion.of(Fragment.plain(name)).sql());
        }
        if (!values.equals(names)) {
            // SQLite would otherwise compute a column again for each use of its name.
            String once =
                    Rewriter.isVolatile(query) || !query.all(Subquery.class).isEmpty() ? "MATERIALIZED " : "";
            // Without WHERE, SQLite would take an upsert's ON for that of a join.
            out.wrap(
                    query,
                    "SELECT %s FROM (WITH new_rows_(%s) AS %s("
                            .formatted(String.join(", ", values), String.join(", ", names), once),
                    ") SELECT * FROM new_rows_) WHERE 1");
        }
    }
}
