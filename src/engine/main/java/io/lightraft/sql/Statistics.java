package io.lightraft.sql;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.Token;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@code PRAGMA optimize} with ordinary reads and ANALYZE statements. SQLite's own goes by the queries that a
 * connection has seen and by the layout of its file, and both differ between nodes. Thread-safe.
 */
final class Statistics {

    private static final Logger log = LoggerFactory.getLogger(Statistics.class);

    /** By how much a table must have grown or shrunk since its last ANALYZE; the same as in SQLite. */
    private static final int FACTOR = 10;

    /** Lists the tables that have indexes, with the number of those that cover all rows. */
    private static final String TABLES = """
            SELECT t.name, count(*) FILTER (WHERE NOT i.partial)
            FROM pragma_table_list t, pragma_index_list(t.name) i
            WHERE t.schema = 'main' AND t.type = 'table' AND t.name NOT GLOB 'sqlite_*' GROUP BY t.name""";

    private static final String HAS_STATISTICS = "SELECT 1 FROM sqlite_schema WHERE name = 'sqlite_stat1'";

    /** Lists the analyzed tables, with their number of rows then, and of analyzed indexes that cover all rows. */
    private static final String ANALYZED = """
            SELECT s.tbl, max(CAST(s.stat AS INTEGER)), count(s.idx) FILTER (WHERE i.partial IS NOT 1)
            FROM sqlite_stat1 s LEFT JOIN pragma_index_list(s.tbl) i ON i.name = s.idx GROUP BY s.tbl""";

    /** @param indexes the number of those that cover all rows */
    private record TableSize(long rows, long indexes) {

        static final TableSize NOT_ANALYZED = new TableSize(0, 0);

        boolean outdates(TableSize analyzed) {
            if (rows == 0) {
                return analyzed.rows > 0;
            }
            boolean hasGrown = rows >= FACTOR * analyzed.rows;
            boolean hasShrunk = analyzed.rows >= FACTOR * rows;
            return hasGrown || hasShrunk || indexes > analyzed.indexes;
        }
    }

    private final SqlEngine engine;

    Statistics(SqlEngine engine) {
        this.engine = engine;
    }

    /** Analyzes the tables whose statistics are missing or outdated. A failure is only logged: it loses nothing. */
    void update(ReadOptions options) throws IOException {
        Session session = new Session();
        try {
            Map<String, TableSize> analyzed = analyzedSizes(session, options);
            for (List<@Nullable Object> table : run(session, TABLES, options)) {
                String name = String.valueOf(table.get(0));
                String qualified = "main." + Token.quoted(name);
                List<@Nullable Object> count = run(session, "SELECT count(*) FROM " + qualified, options)
                        .get(0);
                TableSize size = new TableSize(number(count, 0), number(table, 1));
                if (size.outdates(analyzed.getOrDefault(name, TableSize.NOT_ANALYZED))) {
                    run(session, "ANALYZE " + qualified, options);
                }
            }
        } catch (SqlFailure | ReplicaException e) {
            log.warn("PRAGMA optimize could not update all statistics: {}", e.getMessage());
        } finally {
            engine.close(session);
        }
    }

    /** Returns the size that each table had at its last ANALYZE. */
    private Map<String, TableSize> analyzedSizes(Session session, ReadOptions options) throws IOException {
        Map<String, TableSize> sizes = new HashMap<>();
        if (!run(session, HAS_STATISTICS, options).isEmpty()) {
            for (List<@Nullable Object> row : run(session, ANALYZED, options)) {
                sizes.put(String.valueOf(row.get(0)), new TableSize(number(row, 1), number(row, 2)));
            }
        }
        return sizes;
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
