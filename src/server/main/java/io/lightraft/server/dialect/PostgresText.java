package io.lightraft.server.dialect;

import io.lightraft.jdbc.postgres.Scripts;
import io.lightraft.jdbc.postgres.TransactionCommand;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.sql.connection.Parameters;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.text.SqlText;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/** Says what a statement in PostgreSQL's SQL is, in the terms that a session has for SQLite's. */
public final class PostgresText {

    /** SQLite's parser takes every word that it doesn't know for a query, TRUNCATE too. These really write nothing. */
    private static final Set<String> READING =
            Set.of("", "SELECT", "VALUES", "TABLE", "EXPLAIN", "SHOW", "SET", "RESET", "PRAGMA");

    private PostgresText() {}

    /** Returns a statement that tells whether this one writes, or controls a transaction. It must not be run. */
    public static ParsedStatement outline(String sql) {
        SqlText text = SqlText.parse(withControlOfSqlite(standardized(sql)));
        ParsedStatement parsed = ParsedStatement.of(text);
        boolean isUnknownWrite =
                parsed.onlyReads() && !READING.contains(text.head().verb());
        return isUnknownWrite ? ParsedStatement.of(SqlText.refused(sql, "SQLite has no such statement")) : parsed;
    }

    /** Like {@link Parameters#names}, which would take a cast or a dollar quote for a parameter. */
    public static List<String> parameters(String sql) {
        return Parameters.names(standardized(sql).replace("::", "  "));
    }

    private static String standardized(String sql) {
        try {
            return Scripts.standardize(sql);
        } catch (SQLException e) {
            return sql; // running it reports the error
        }
    }

    private static String withControlOfSqlite(String sql) {
        TransactionCommand command;
        try {
            command = TransactionCommand.of(ParsedSql.of(sql)).orElse(null);
        } catch (SQLException e) {
            return sql; // running it reports the error
        }
        if (command instanceof TransactionCommand.Begin) {
            return "BEGIN";
        } else if (command instanceof TransactionCommand.End end) {
            return end.commits() ? "COMMIT" : "ROLLBACK";
        }
        return command instanceof TransactionCommand.OfSavepoint savepoint ? savepoint.sqlite() : sql;
    }
}
