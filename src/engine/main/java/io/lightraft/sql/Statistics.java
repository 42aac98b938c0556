package io.lightraft.sql;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.TableSizes.TableSize;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.Token;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Updates the planner's statistics, for {@code PRAGMA optimize} and for ANALYZE in a large database.
 * It decides with ordinary reads. SQLite's own {@code optimize} goes by the queries that a connection has seen and by the
 * layout of its file, and both differ between nodes. Thread-safe.
 */
final class Statistics {

    private static final Logger log = LoggerFactory.getLogger(Statistics.class);

    /** Up to this size ANALYZE is so quick that other writes may wait for it. */
    private static final long MAX_BYTES_FOR_SQLITE = 32 << 20;

    private final SqlEngine engine;
    private final Reads reads;
    private final ReaderPool readers;
    private final StatisticsStore store;
    private final TableSizes sizes;

    Statistics(SqlEngine engine, Reads reads, Writes writes, ReaderPool readers, ClusterCommands commands) {
        this.engine = engine;
        this.reads = reads;
        this.readers = readers;
        store = new StatisticsStore(reads, writes, readers, commands);
        sizes = new TableSizes(reads);
    }

    AutomaticStatistics automatic() {
        return new AutomaticStatistics(reads, readers, store);
    }

    /** Analyzes the tables whose statistics are missing or outdated. A failure is only logged: it loses nothing. */
    void update(ReadOptions options) throws IOException {
        Session session = new Session();
        try {
            for (String table : outdated(options)) {
                Collector collector = new Collector(session);
                engine.run(session, Statement.of("ANALYZE main." + Token.quoted(table)), options, collector);
                collector.only();
            }
        } catch (SqlFailure | ReplicaException e) {
            log.warn("PRAGMA optimize could not update all statistics: {}", SqlFailure.forLog(e));
        } finally {
            engine.close(session);
        }
    }

    private List<String> outdated(ReadOptions options) throws IOException {
        Map<String, TableSize> analyzed = sizes.analyzed(options);
        List<String> outdated = new ArrayList<>();
        for (Map.Entry<String, TableSize> table : sizes.indexed(options).entrySet()) {
            TableSize now = table.getValue();
            if (now.outdates(analyzed.getOrDefault(table.getKey(), TableSize.NOT_ANALYZED))
                    && !isAssumed(options, table.getKey(), now)) {
                outdated.add(table.getKey());
            }
        }
        return outdated;
    }

    /** Whether a table has the statistics that the leader gives to {@link SmallTables}, which are off on purpose. */
    private boolean isAssumed(ReadOptions options, String name, TableSize size) throws IOException {
        SchemaObject table = readers.analyzer().schema().catalog().find(name);
        if (table == null || size.rows() >= SmallTables.MEASURED_ROWS) {
            return false;
        }
        RequestContext call = reads.call(new Session(), options);
        return new TableMeasurer(readers, call)
                .estimate(table, size.rows())
                .equals(readers.read(call, reader -> StoredStatistics.read(reader.connection))
                        .of(name));
    }

    /** Notes what statements that are about to run do to the statistics. */
    void before(RequestContext call, List<ParsedStatement> statements) throws IOException {
        Session session = call.session();
        for (ParsedStatement statement : statements) {
            if (statement.editsStatistics()) {
                session.setStatisticsChange(StatisticsChange.Simple.EDITED);
            } else if (statement.analyzes() && session.statisticsChange() == StatisticsChange.Simple.NONE) {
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
                log.warn("The statistics of an ANALYZE won't be updated until the next one: {}", SqlFailure.forLog(e));
            }
        }
    }

    /** Runs a client's ANALYZE without delaying writes. Returns empty if it is left to SQLite, as an ordinary write. */
    Optional<StatementResult> tryAnalyze(RequestContext call, ParsedStatement analyze) throws IOException {
        if (databaseBytes(call) <= MAX_BYTES_FOR_SQLITE) {
            return Optional.empty();
        }
        Session session = call.session();
        try {
            sizes.query(
                    session,
                    call.options(),
                    "EXPLAIN " + analyze.text().sql()); // SQLite checks the syntax and the name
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
}
