package io.lightraft.sql;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.command.SqlErrors;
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
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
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

    /** Up to this size ANALYZE is so quick that other writes may wait for it. */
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
            SELECT s.tbl,
              ifnull(max(CAST(s.stat AS INTEGER)) FILTER (WHERE NOT i.partial), max(CAST(s.stat AS INTEGER))),
              count(s.idx) FILTER (WHERE i.partial IS NOT 1)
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
    private final StatisticsStore store;

    /** The rows without samples that each table had when it was last measured in the background. */
    private final Map<String, List<IndexStatistics>> examined = new ConcurrentHashMap<>();

    Statistics(SqlEngine engine, Reads reads, Writes writes, ReaderPool readers, ClusterCommands commands) {
        this.engine = engine;
        this.reads = reads;
        this.readers = readers;
        this.commands = commands;
        store = new StatisticsStore(reads, writes, readers, commands);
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

    /** Like {@link #update}, for the leader itself. It leaves a small database alone, and the rows of an operator. */
    void updateInBackground() throws IOException {
        if (!commands.analyzesAutomatically()) {
            return;
        }
        Session session = new Session();
        Map<String, TableSize> sizes = sizes(session, LOCAL);
        if (sizes.values().stream().allMatch(size -> size.rows < MIN_ROWS_FOR_BACKGROUND)) {
            return;
        }
        List<String> outdated = outdated(session, LOCAL, sizes);
        StoredStatistics stored = store.read(LOCAL);
        for (String name : sizes.keySet()) {
            SchemaObject table = readers.analyzer().schema().catalog().find(name);
            try {
                if (table != null && table.isStoredTable()) {
                    updateInBackground(table, stored, outdated.contains(name));
                }
            } catch (SqlFailure e) { // the other tables may do better
                log.warn("Can't update the statistics of the table {}: {}", name, e.getMessage());
            }
        }
    }

    private void updateInBackground(SchemaObject table, StoredStatistics stored, boolean isOutdated)
            throws IOException {
        String name = table.name();
        List<IndexStatistics> rows = stored.of(name);
        boolean isEdited = stored.isEdited(name);
        boolean lacksSamples = rows.stream().anyMatch(row -> row.index() != null)
                && rows.stream().allMatch(row -> row.samples().isEmpty());
        boolean isDue = isEdited ? lacksSamples && !rows.equals(examined.get(name)) : isOutdated;
        if (!isDue) {
            return;
        }
        List<IndexStatistics> measured = new TableMeasurer(readers, reads.call(new Session(), LOCAL)).measure(table);
        if (!rows.equals(store.read(LOCAL).of(name))) {
            return; // somebody has written them meanwhile
        }
        if (isEdited) {
            addSamples(name, rows, measured);
            examined.put(name, rows);
        } else {
            store.replace(LOCAL, Map.of(name, measured));
        }
    }

    /**
     * Averages alone can give worse plans than no statistics, and a dump or an earlier release leaves no more. But samples
     * would overrule averages that are far off on purpose.
     */
    private void addSamples(String table, List<IndexStatistics> stored, List<IndexStatistics> measured)
            throws IOException {
        List<IndexStatistics> sampled = measured.stream()
                .filter(fresh -> stored.stream().anyMatch(fresh::isOfSameIndexAs))
                .toList();
        boolean areOnlyOld = sampled.stream()
                .allMatch(fresh ->
                        stored.stream().filter(fresh::isOfSameIndexAs).allMatch(row -> row.resembles(fresh, FACTOR)));
        if (areOnlyOld && !sampled.isEmpty()) {
            store.addSamples(LOCAL, table, sampled);
        }
    }

    /** Notes what statements that are about to run do to the statistics. */
    void before(RequestContext call, List<ParsedStatement> statements) throws IOException {
        Session session = call.session();
        for (ParsedStatement statement : statements) {
            if (statement.editsStatistics()) {
                session.setStatisticsChange(StatisticsChange.Simple.EDITED);
            } else if (statement.analyzes()
                    && session.statisticsChange() == StatisticsChange.Simple.NONE
                    && commands.rules().allowsUpkeepBesideWrites()) {
                session.setStatisticsChange(
                        new StatisticsChange.Analyzed(store.read(call.options()).edits()));
            }
        }
    }

    /** Takes charge of the rows of an ANALYZE once it is committed. A failure only leaves them to the operator. */
    void after(RequestContext call) throws IOException {
        Session session = call.session();
        if (session.statisticsChange() instanceof StatisticsChange.Analyzed analyzed && !session.isInTransaction()) {
            try {
                store.adopt(call.options(), analyzed.earlierEdits());
            } catch (SqlFailure | ReplicaException e) {
                log.warn("The statistics of an ANALYZE won't be updated until the next one: {}", e.getMessage());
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
            Map<String, List<IndexStatistics>> measured = new LinkedHashMap<>();
            for (SchemaObject table : tables) {
                measured.put(table.name(), new TableMeasurer(readers, call).measure(table));
            }
            store.replace(call.options(), measured);
            session.setStatisticsChange(StatisticsChange.Simple.NONE); // what else has changed meanwhile is an edit
            return Optional.of(new StatementResult.Changed(0, session.lastInsertRowid()));
        } catch (SqlFailure e) {
            // SQLite's own needs no copy of the keys, and no sample in a statement.
            boolean lacksRoom = e.code() == SqlErrors.FULL || e.code() == SqlErrors.TOO_BIG;
            return lacksRoom
                    ? Optional.empty()
                    : Optional.of(new StatementResult.Failed(e.code(), String.valueOf(e.getMessage())));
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
