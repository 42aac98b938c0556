package io.lightraft.sql;

import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.Step;
import io.lightraft.sql.text.Token;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads how large the user's tables are, and how large their statistics say that they are. Thread-safe. */
record TableSizes(Reads reads) {

    /** By how much a table must have grown or shrunk for {@code PRAGMA optimize}; the same as in SQLite. */
    private static final int FACTOR = 10;

    /** Lists the tables, with the number of their indexes that cover all rows, and of all. */
    private static final String TABLES = """
            SELECT t.name, count(*) FILTER (WHERE NOT i.partial), count(i.name)
            FROM pragma_table_list t LEFT JOIN pragma_index_list(t.name) i
            WHERE t.schema = 'main' AND t.type = 'table' AND t.name NOT GLOB 'sqlite_*' GROUP BY t.name""";

    private static final String HAS_STATISTICS = "SELECT 1 FROM sqlite_schema WHERE name = 'sqlite_stat1'";

    /** Lists the analyzed tables, with their number of rows then, and of analyzed indexes that cover all rows. */
    private static final String ANALYZED = """
            SELECT s.tbl,
              ifnull(max(CAST(s.stat AS INTEGER)) FILTER (WHERE NOT i.partial), max(CAST(s.stat AS INTEGER))),
              count(s.idx) FILTER (WHERE i.partial IS NOT 1)
            FROM sqlite_stat1 s LEFT JOIN pragma_index_list(s.tbl) i ON i.name = s.idx GROUP BY s.tbl""";

    /** @param indexes the number of those that cover all rows */
    record TableSize(long rows, long indexes) {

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

    Map<String, TableSize> indexed(ReadOptions options) throws IOException {
        return count(options, /* withIndex= */ true, table -> true);
    }

    /** Counts some of the tables that have no index. That reads all their data. */
    Map<String, TableSize> unindexed(ReadOptions options, Predicate<String> wanted) throws IOException {
        return count(options, /* withIndex= */ false, wanted);
    }

    private Map<String, TableSize> count(ReadOptions options, boolean withIndex, Predicate<String> wanted)
            throws IOException {
        Session session = new Session();
        Map<String, TableSize> sizes = new LinkedHashMap<>();
        for (List<@Nullable Object> table : query(session, options, TABLES)) {
            String name = String.valueOf(table.get(0));
            boolean isIndexed = number(table, 2) > 0;
            if (isIndexed == withIndex && wanted.test(name)) {
                String count = "SELECT count(*) FROM main." + Token.quoted(name);
                sizes.put(
                        name,
                        new TableSize(number(query(session, options, count).get(0), 0), number(table, 1)));
            }
        }
        return sizes;
    }

    /** Returns the size that each table had at its last ANALYZE. */
    Map<String, TableSize> analyzed(ReadOptions options) throws IOException {
        Session session = new Session();
        Map<String, TableSize> sizes = new HashMap<>();
        if (!query(session, options, HAS_STATISTICS).isEmpty()) {
            for (List<@Nullable Object> row : query(session, options, ANALYZED)) {
                sizes.put(String.valueOf(row.get(0)), new TableSize(number(row, 1), number(row, 2)));
            }
        }
        return sizes;
    }

    /** Runs a query, which has its own time limit, and doesn't count as a client's statement. */
    List<List<@Nullable Object>> query(Session session, ReadOptions options, String sql) throws IOException {
        ParsedStatement query = ParsedStatement.parse(Statement.of(sql)).get(0);
        Collector collector = new Collector(session);
        reads.read(reads.call(session, options), Step.of(query), new AnswerCounter(collector));
        return collector.only() instanceof StatementResult.Rows result ? result.rows() : List.of();
    }

    private static long number(List<@Nullable Object> row, int column) {
        return row.get(column) instanceof Long number ? number : 0;
    }
}
