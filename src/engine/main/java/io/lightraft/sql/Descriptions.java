package io.lightraft.sql;

import io.lightraft.sql.api.Description;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.Parameters;
import io.lightraft.sql.feed.read.FeedEvent;
import io.lightraft.sql.plan.ParsedStatement;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Describes the parameters and result columns of statements, without running them. Thread-safe. */
record Descriptions(SqlEngine engine, Reads reads) {

    Description of(Session session, ParsedStatement statement, ReadOptions options) throws IOException {
        List<String> parameters = Parameters.names(statement.statement().sql());
        return switch (statement.kind()) {
            case REFUSED ->
                throw new SqlFailure(statement.text().code(), statement.text().refusal());
            case CONTROL, SETTING, NOTHING -> new Description(parameters, List.of(), true);
            case INDEX_BUILD -> new Description(parameters, List.of(), false);
            case CHANGES -> new Description(parameters, FeedEvent.COLUMNS, true);
            default ->
                new Description(
                        parameters, columns(session, statement, parameters.size(), options), statement.onlyReads());
        };
    }

    private List<Column> columns(Session session, ParsedStatement statement, int parameters, ReadOptions options)
            throws IOException {
        try {
            return reads.columns(reads.call(session, options), statement);
        } catch (SqlFailure e) {
            if (!session.isInTransaction()) {
                throw e;
            }
            return statement.onlyReads() ? columnsInTransaction(session, statement, parameters, options) : List.of();
        }
    }

    /** Finds a query's columns inside the open transaction, as it may use a table that exists only there. */
    private List<Column> columnsInTransaction(
            Session session, ParsedStatement statement, int parameters, ReadOptions options) throws IOException {
        String sql = "SELECT * FROM (" + statement.statement().sql() + "\n) LIMIT 0";
        Collector collector = new Collector(session);
        engine.run(session, new Statement(sql, Collections.nCopies(parameters, null), Map.of()), options, collector);
        return collector.only() instanceof StatementResult.Rows rows ? rows.columns() : List.of();
    }
}
