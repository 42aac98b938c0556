package io.lightraft.sql;

import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.Engines;
import io.lightraft.sql.guard.UnevenAlters;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.text.AlterConstraint;
import io.lightraft.sql.text.AlterDialect;
import io.lightraft.sql.text.SqlText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Prepares an ALTER TABLE for members with another SQLite. That happens on the session's node, because the leader may
 * run an earlier release, which passes the statement to its SQLite as it is. Thread-safe.
 */
record PortableAlters(SqlEngine engine, ReaderPool readers, ClusterCommands commands) {

    /** Returns the statement to run, or a refused copy. */
    ParsedStatement adapt(Session session, ParsedStatement statement, ReadOptions options) {
        if (statement.kind() != SqlText.Kind.WRITE
                || !statement.text().head().verb().equals("ALTER")) {
            return statement;
        }
        Engines engines = Engines.in(readers.registry());
        Statement given = statement.statement();
        Optional<AlterConstraint> change = AlterConstraint.of(given.sql());
        if (change.isEmpty()) {
            return engines.areMixed() ? refusedIfUneven(session, statement, options) : statement;
        }
        boolean refusesNulls = engines.dialect(commands.rules()) == AlterDialect.OF_3_53;
        if (refusesNulls && change.get().action() instanceof AlterConstraint.AddCheck check) {
            SqlText text = SqlText.parse(check.neverNull());
            return new ParsedStatement(new Statement(text.sql(), given.positional(), given.named()), text);
        }
        return statement;
    }

    /** The client's transaction may have changed the schema. Outside of one, a query would use up its idempotency key. */
    private ParsedStatement refusedIfUneven(Session client, ParsedStatement alter, ReadOptions given) {
        Session session = client.isInTransaction() ? client : new Session();
        ReadOptions options = new ReadOptions(ReadLevel.LINEARIZABLE, null, given.timeout(), /* endsWork= */ false);
        SchemaReader schema = new SchemaReader(
                (sql, parameters) -> rows(session, new Statement(sql, List.of(parameters), Map.of()), options));
        try {
            return UnevenAlters.refusal(alter.statement().sql(), schema)
                    .map(alter::refused)
                    .orElse(alter);
        } catch (SQLException e) {
            String why = String.valueOf(e.getMessage());
            return new ParsedStatement(
                    alter.statement(), SqlText.refused(alter.text().sql(), e.getErrorCode(), why));
        }
    }

    private List<List<@Nullable Object>> rows(Session session, Statement query, ReadOptions options)
            throws SQLException {
        Collector collector = new Collector(session);
        try {
            engine.run(session, query, options, collector);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        StatementResult result = collector.only();
        if (result instanceof StatementResult.Failed failed) {
            throw new SQLException(failed.message(), null, failed.code());
        }
        return result instanceof StatementResult.Rows rows ? rows.rows() : List.of();
    }
}
