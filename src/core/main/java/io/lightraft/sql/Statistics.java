package io.lightraft.sql;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.Token;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@code PRAGMA optimize} with ordinary reads and ANALYZE statements. SQLite's own goes by the queries that a
 * connection has seen and by the layout of its file, and both differ between nodes. Thread-safe.
 */
record Statistics(SqlEngine engine) {

    private static final Logger log = LoggerFactory.getLogger(Statistics.class);

    /** By how much a table must have grown or shrunk since its last ANALYZE; the same as in SQLite. */
    private static final int FACTOR = 10;

    /** Lists the tables that have indexes, with the number of those that cover all rows. */
    private static final String TABLES = """
            SELECT t.name, count(*) FILTER (WHERE NOT i.partial)
            FROM pragma_table_list t, pragma_index_list(t.name) i
            WHERE t.schema = 'main' AND t.type = 'table' AND t.name NOT GLOB 'sqlite_*' GROUP BY t.name""";

    /** Lists the analyzed tables, with their number of rows then, and of analyzed indexes that cover all rows. */
    private static final String ANALYZED = """
            SELECT s.tbl, max(CAST(s.stat AS INTEGER)), count(s.idx) FILTER (WHERE i.partial IS NOT 1)
            FROM sqlite_stat1 s LEFT JOIN pragma_index_list(s.tbl) i ON i.name = s.idx GROUP BY s.tbl""";

    /** Analyzes the tables whose statistics are missing or outdated. A failure is only logged: it loses nothing. */
    void update(ReadOptions options) throws IOException {
        Session session = new Session();
        try {
            boolean hasAny = !run(session, "SELECT 1 FROM sqlite_schema WHERE name = 'sqlite_stat1'", options)
                    .isEmpty();
            Map<String, List<@Nullable Object>> analyzed = !hasAny
                    ? Map.of()
                    : run(session, ANALYZED, options).stream()
                            .collect(Collectors.toMap(row -> String.valueOf(row.get(0)), row -> row, (a, b) -> a));
            for (List<@Nullable Object> table : run(session, TABLES, options)) {
                String name = String.valueOf(table.get(0));
                String qualified = "main." + Token.quoted(name);
                long rows = number(
                        run(session, "SELECT count(*) FROM " + qualified, options)
                                .get(0),
                        0);
                List<@Nullable Object> known = analyzed.get(name);
                long before = known == null ? 0 : number(known, 1);
                boolean newIndex = known == null || number(known, 2) < number(table, 1);
                if (rows > 0 && (newIndex || rows >= FACTOR * before) || before > 0 && before >= FACTOR * rows) {
                    run(session, "ANALYZE " + qualified, options);
                }
            }
        } catch (SqlFailure | ReplicaException e) {
            log.warn("PRAGMA optimize could not update all statistics: {}", e.getMessage());
        } finally {
            engine.close(session);
        }
    }

    private List<List<@Nullable Object>> run(Session session, String sql, ReadOptions options) throws IOException {
        Collector collector = new Collector(session);
        engine.run(session, Statement.of(sql), options, collector);
        return collector.only() instanceof StatementResult.Rows result ? result.rows() : List.of();
    }

    private static long number(List<@Nullable Object> row, int column) {
        return row.get(column) instanceof Long number ? number : 0;
    }
}
