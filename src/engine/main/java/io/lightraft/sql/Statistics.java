package io.lightraft.sql;

import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.Step;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.Token;
import java.io.IOException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Updates the planner's statistics, for {@code PRAGMA optimize}, for {@link Upkeep}, and for ANALYZE in a large database.
 * It decides with ordinary reads. SQLite's own {@code optimize} goes by the queries that a connection has seen and by the
 * layout of its file, and both differ between nodes. Thread-safe.
 */
final class Statistics {

    private static final Logger log = LoggerFactory.getLogger(Statistics.class);

    /** By how much a table must have grown or shrunk since its last ANALYZE; the same as in SQLite. */
    private static final int FACTOR = 10;

    /** Up to this size SQLite's own ANALYZE is quick. Unlike a {@link TableMeasurer}, it also samples the indexes' keys. */
    private static final long MAX_BYTES_FOR_SQLITE = 32 << 20;

    /** Until a table is this large, plans matter little, and no statistics appear in a database unasked. */
    private static final long MIN_ROWS_FOR_BACKGROUND = 100_000;

    private static final ReadOptions LOCAL =
            new ReadOptions(ReadLevel.NONE, null, ReadOptions.DEFAULT.timeout(), false);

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
    private final Reads reads;
    private final ReaderPool readers;
    private final ClusterCommands commands;

    Statistics(SqlEngine engine, Reads reads, ReaderPool readers, ClusterCommands commands) {
        this.engine = engine;
        this.reads = reads;
        this.readers = readers;
        this.commands = commands;
    }

    /** Analyzes the tables whose statistics are missing or outdated. A failure is only logged: it loses nothing. */
    void update(ReadOptions options) throws IOException {
        Session session = new Session();
        try {
            for (String table : outdated(session, options, sizes(session, options))) {
                Collector collector = new Collector(session);
                engine.run(session, Statement.of("ANALYZE main." + Token.quoted(table)), options, collector);
                collector.only();
            }
        } catch (SqlFailure | ReplicaException e) {
            log.warn("PRAGMA optimize could not update all statistics: {}", e.getMessage());
        } finally {
            engine.close(session);
        }
    }

    /** Like {@link #update}, for the leader itself. It delays no write, and leaves a small database alone. */
    void updateInBackground() throws IOException {
        Session session = new Session();
        Map<String, TableSize> sizes = sizes(session, LOCAL);
        if (sizes.values().stream().allMatch(size -> size.rows < MIN_ROWS_FOR_BACKGROUND)) {
            return;
        }
        for (String name : outdated(session, LOCAL, sizes)) {
            SchemaObject table = readers.analyzer().schema().catalog().find(name);
            try {
                if (table != null && table.isStoredTable()) {
                    measure(session, LOCAL, table);
                }
            } catch (SqlFailure e) { // the other tables may do better
                log.warn("Can't update the statistics of the table {}: {}", name, e.getMessage());
            }
        }
    }

    /** Runs a client's ANALYZE without delaying writes. Returns empty if it is left to SQLite, as an ordinary write. */
    Optional<StatementResult> tryAnalyze(RequestContext call, ParsedStatement analyze) throws IOException {
        if (!commands.rules().allowsUpkeepBesideWrites() || databaseBytes(call) <= MAX_BYTES_FOR_SQLITE) {
            return Optional.empty();
        }
        Session session = call.session();
        try {
            query(session, call.options(), "EXPLAIN " + analyze.text().sql()); // SQLite checks the syntax and the name
            SchemaCatalog catalog = readers.analyzer().schema().catalog();
            List<SchemaObject> tables = tablesOf(analyze.text().head(), catalog);
            if (tables.isEmpty()) {
                return Optional.empty();
            }
            for (SchemaObject table : tables) {
                measure(session, call.options(), table);
            }
            return Optional.of(new StatementResult.Changed(0, session.lastInsertRowid()));
        } catch (SqlFailure e) {
            return Optional.of(new StatementResult.Failed(e.code(), String.valueOf(e.getMessage())));
        }
    }

    private long databaseBytes(RequestContext call) throws IOException {
        return readers.read(call, reader -> {
            JdbcTemplate pragmas = SqliteConnections.jdbc(reader.connection);
            return SqliteConnections.number(pragmas, "PRAGMA page_count")
                    * SqliteConnections.number(pragmas, "PRAGMA page_size");
        });
    }

    /** Returns the user's tables that an ANALYZE names. An index stands for its table. */
    private static List<SchemaObject> tablesOf(SqlHead analyze, SchemaCatalog catalog) {
        String name = analyze.table();
        boolean namesAll = name == null || name.equalsIgnoreCase("main");
        SchemaObject named = name == null ? null : catalog.find(name);
        return catalog.objects().stream()
                .filter(object -> object.isStoredTable() && !object.isInternal())
                .filter(table -> namesAll || (named != null && named.table().equals(table.name())))
                .toList();
    }

    private void measure(Session session, ReadOptions options, SchemaObject table) throws IOException {
        TableMeasurer measurer = new TableMeasurer((sql, values) -> {
            try {
                return query(session, options, sql, values);
            } catch (IOException e) {
                throw new SQLException(e);
            }
        });
        try {
            List<StatementResult> results = commands.propose(measurer.measure(table), Deadline.in(options.timeout()));
            if (results.get(0) instanceof StatementResult.Failed failed) {
                throw new SqlFailure(failed.code(), failed.message());
            }
        } catch (SQLException e) {
            throw new IOException("can't measure the table " + table.name(), e);
        }
    }

    /** Returns the size of each table that has indexes. */
    private Map<String, TableSize> sizes(Session session, ReadOptions options) throws IOException {
        Map<String, TableSize> sizes = new LinkedHashMap<>();
        for (List<@Nullable Object> table : query(session, options, TABLES)) {
            String name = String.valueOf(table.get(0));
            List<@Nullable Object> count = query(session, options, "SELECT count(*) FROM main." + Token.quoted(name))
                    .get(0);
            sizes.put(name, new TableSize(number(count, 0), number(table, 1)));
        }
        return sizes;
    }

    private List<String> outdated(Session session, ReadOptions options, Map<String, TableSize> sizes)
            throws IOException {
        Map<String, TableSize> analyzed = analyzedSizes(session, options);
        return sizes.entrySet().stream()
                .filter(table ->
                        table.getValue().outdates(analyzed.getOrDefault(table.getKey(), TableSize.NOT_ANALYZED)))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the size that each table had at its last ANALYZE. */
    private Map<String, TableSize> analyzedSizes(Session session, ReadOptions options) throws IOException {
        Map<String, TableSize> sizes = new HashMap<>();
        if (!query(session, options, HAS_STATISTICS).isEmpty()) {
            for (List<@Nullable Object> row : query(session, options, ANALYZED)) {
                sizes.put(String.valueOf(row.get(0)), new TableSize(number(row, 1), number(row, 2)));
            }
        }
        return sizes;
    }

    /** Runs a query, which has its own time limit, and doesn't count as a client's statement. */
    private List<List<@Nullable Object>> query(Session session, ReadOptions options, String sql, Object... values)
            throws IOException {
        ParsedStatement query = ParsedStatement.parse(new Statement(sql, List.of(values), Map.of()))
                .get(0);
        Collector collector = new Collector(session);
        reads.read(reads.call(session, options), Step.of(query), new AnswerCounter(collector));
        return collector.only() instanceof StatementResult.Rows result ? result.rows() : List.of();
    }

    private static long number(List<@Nullable Object> row, int column) {
        return row.get(column) instanceof Long number ? number : 0;
    }
}
