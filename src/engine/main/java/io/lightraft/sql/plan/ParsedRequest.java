package io.lightraft.sql.plan;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.command.Statement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The SQL strings of one request, each of which may hold several statements. They are parsed once, when first needed,
 * so a server may look at them before the engine runs them. Confined to the request.
 */
public final class ParsedRequest {

    private final List<Statement> given;
    private @Nullable List<List<ParsedStatement>> strings;

    public ParsedRequest(List<Statement> given) {
        this.given = given;
    }

    /** Creates a request whose strings are already parsed, as one statement each. */
    public ParsedRequest(List<Statement> given, List<ParsedStatement> parsed) {
        this.given = given;
        strings = parsed.stream().map(List::of).toList();
    }

    /** The strings as the client sent them. An idempotency key stands for these. */
    public List<Statement> given() {
        return given;
    }

    /**
     * Returns the statements of each string that has any.
     *
     * @throws ReplicaException.Rejected if a string has several statements, and values
     */
    public List<List<ParsedStatement>> strings() {
        if (strings == null) {
            strings = given.stream()
                    .map(ParsedStatement::parse)
                    .filter(string -> !string.isEmpty())
                    .toList();
        }
        return strings;
    }

    /** Whether no statement writes, so that the request can run as a query. */
    public boolean isQuery() {
        return strings().stream().flatMap(List::stream).allMatch(ParsedStatement::fitsQuery);
    }
}
