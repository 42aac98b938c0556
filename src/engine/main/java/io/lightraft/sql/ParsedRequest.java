package io.lightraft.sql;

import io.lightraft.sql.command.Statement;
import java.util.List;

/**
 * Keeps programs linking that were compiled while {@link SqlEngine}'s parameter was in this package.
 *
 * @deprecated use {@link io.lightraft.sql.plan.ParsedRequest}
 */
@Deprecated
public final class ParsedRequest {

    private final io.lightraft.sql.plan.ParsedRequest current;

    public ParsedRequest(List<Statement> given) {
        current = new io.lightraft.sql.plan.ParsedRequest(given);
    }

    public ParsedRequest(List<Statement> given, List<ParsedStatement> parsed) {
        current = new io.lightraft.sql.plan.ParsedRequest(
                given, parsed.stream().map(ParsedStatement::current).toList());
    }

    public List<Statement> given() {
        return current.given();
    }

    public List<List<ParsedStatement>> strings() {
        return current.strings().stream().map(ParsedStatement::from).toList();
    }

    public boolean isQuery() {
        return current.isQuery();
    }

    io.lightraft.sql.plan.ParsedRequest current() {
        return current;
    }
}
