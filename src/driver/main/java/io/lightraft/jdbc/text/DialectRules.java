package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Query;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** What a dialect adds to the pass over a statement, besides its {@link Terms}. */
public interface DialectRules {

    /** Prints a node's term, or respells the node, when those within it have been printed. */
    void write(Syntax node) throws SQLException;

    /** Adds what goes around a query and the implicit casts of its columns. */
    default void enclose(Query query) throws SQLException {}

    /** Returns how many parameters the rules may print after the program's own. */
    default int addedParameters() {
        return 0;
    }

    /** Returns the queries that give those their values. Call it when the statement has been printed. */
    default List<String> queriesBefore() {
        return List.of();
    }

    /** Returns the comparison that a node is. */
    default Optional<Comparison> comparison(Syntax node) throws SQLException {
        return Comparison.of(node);
    }
}
