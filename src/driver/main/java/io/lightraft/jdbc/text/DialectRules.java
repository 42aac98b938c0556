package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.Syntax.Query;
import java.sql.SQLException;
import java.util.Optional;

/**
 * The rules that a dialect has in the pass over a statement, besides those for the forms of columns. They say in advance
 * what they will make of each value, so that nothing has to read the SQL that they print.
 */
public interface DialectRules {

    /** Leaves everything as it is. */
    DialectRules NONE = new DialectRules() {};

    /** Returns what a value is when it is sent. */
    default Sent sent(Expression value) {
        return new Sent.As(value);
    }

    /** Whether one of a query's columns, counted from 0, gets an implicit cast. */
    default boolean castsColumn(Query query, int column) {
        return false;
    }

    /** Whether the implicit cast of a stored value gives it the form of its column. */
    default boolean givesForm(Expression stored) {
        return false;
    }

    /** Whether {@link #write} makes a division keep its fraction. */
    default boolean keepsFraction(Binary operation) throws SQLException {
        return false;
    }

    /** Returns the comparison that a node is. */
    default Optional<Comparison> comparison(Syntax node) throws SQLException {
        return Comparison.of(node);
    }

    /** Prints a node, after those within it. */
    default void write(Syntax node) throws SQLException {}

    /** Prints the implicit cast around a node. */
    default void cast(Syntax node) throws SQLException {}
}
