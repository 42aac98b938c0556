package io.lightraft.sql;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.SqlText;
import java.util.List;

/**
 * Keeps programs linking that were compiled while {@link SqlEngine}'s parameter was in this package.
 *
 * @deprecated use {@link io.lightraft.sql.plan.ParsedStatement}
 */
@Deprecated
public record ParsedStatement(Statement statement, SqlText text) {

    public static ParsedStatement of(SqlText text) {
        return new ParsedStatement(Statement.of(text.sql()), text);
    }

    public static List<ParsedStatement> parse(Statement given) {
        return from(io.lightraft.sql.plan.ParsedStatement.parse(given));
    }

    public boolean onlyReads() {
        return current().onlyReads();
    }

    static List<ParsedStatement> from(List<io.lightraft.sql.plan.ParsedStatement> statements) {
        return statements.stream()
                .map(parsed -> new ParsedStatement(parsed.statement(), parsed.text()))
                .toList();
    }

    io.lightraft.sql.plan.ParsedStatement current() {
        return new io.lightraft.sql.plan.ParsedStatement(statement, text);
    }
}
