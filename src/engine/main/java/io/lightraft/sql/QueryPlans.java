package io.lightraft.sql;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.analysis.StatementAnalyzer;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.Parameters;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.Step;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.stats.PlanLine;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.SqlText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Asks SQLite how it would run statements in this node's schema. That needs no leader, and doesn't count as a client's
 * statement. Thread-safe.
 */
public final class QueryPlans {

    private static final Set<String> QUERIES = Set.of("SELECT", "VALUES");

    /**
     * Columns that mark the small tables of Flyway and Liquibase, and the sequences of the driver and Hibernate. The tables'
     * own names are up to the application.
     */
    private static final Set<String> BOOKKEEPING_COLUMNS =
            Set.of("installed_rank", "migration_lock", "orderexecuted", "lockgranted", "next_val");

    private final Reads reads;
    private final StatementAnalyzer analyzer;
    private final SchemaChecks checks;

    QueryPlans(Reads reads, SchemaChecks checks, StatementAnalyzer analyzer) {
        this.analyzer = analyzer;
        this.reads = reads;
        this.checks = checks;
    }

    /**
     * Returns the plan of a statement whose parameters have no values. Empty unless it is a query, INSERT, UPDATE or DELETE
     * that SQLite can prepare now.
     */
    public Optional<List<PlanLine>> of(String sql, Duration timeout) {
        SqlText text = SqlText.parse(sql);
        if (!text.head().countsRows() && !QUERIES.contains(text.head().verb())) {
            return Optional.empty();
        }
        SqlText explain = SqlText.parse("EXPLAIN QUERY PLAN " + text.shown());
        List<@Nullable Object> nulls =
                Collections.nCopies(Parameters.names(explain.sql()).size(), null);
        StatementResult result;
        try {
            result = run(new ParsedStatement(new Statement(explain.sql(), nulls, Map.of()), explain), timeout);
        } catch (ReplicaException e) {
            return Optional.empty(); // no reader is free, or the file can't be read
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return result instanceof StatementResult.Rows rows
                ? Optional.of(rows.rows().stream().map(QueryPlans::line).toList())
                : Optional.empty();
    }

    /**
     * Whether a statement scans a table of the application. Drivers and tools scan the schema, sequences and the history of
     * migrations, where no index is missing. A plan may show only a table's alias, so the statement is asked too.
     */
    public boolean scansApplicationTable(String sql, List<PlanLine> plan) {
        SchemaCatalog catalog = analyzer.schema().catalog();
        List<PlanLine> ofOtherTables = plan.stream()
                .filter(line -> !isBookkeeping(line.table(), catalog))
                .toList();
        return PlanLine.scansTable(ofOtherTables)
                && catalog.objectsNamedIn(sql).stream().anyMatch(named -> !isBookkeeping(named.name(), catalog));
    }

    private static boolean isBookkeeping(String name, SchemaCatalog catalog) {
        SchemaObject table = catalog.find(name);
        return name.startsWith("sqlite_")
                || (table != null
                        && SqlLexer.tokens(table.sql()).stream()
                                .anyMatch(token -> BOOKKEEPING_COLUMNS.contains(AsciiCase.lower(token.text()))));
    }

    private StatementResult run(ParsedStatement explain, Duration timeout) throws IOException {
        // As in the driver's sessions. The plan then shows a foreign key that lacks an index.
        Session session = new Session(Settings.NONE.with(Setting.FOREIGN_KEYS, true));
        RequestContext call = reads.call(session, new ReadOptions(ReadLevel.NONE, null, timeout, /* endsWork= */ true));
        Collector collector = new Collector(session);
        reads.read(call, Step.of(checks.checked(call, explain)), new AnswerCounter(collector));
        return collector.results().get(0);
    }

    /** The columns are id, parent, an unused one, and detail. */
    private static PlanLine line(List<@Nullable Object> row) {
        return new PlanLine(
                (Long) Objects.requireNonNull(row.get(0)),
                (Long) Objects.requireNonNull(row.get(1)),
                String.valueOf(row.get(3)));
    }
}
