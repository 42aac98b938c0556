package io.lightraft.jdbc.value;

import java.sql.SQLException;

/**
 * A parameter that a framework has set in two ways, because it has bound such values differently under earlier releases.
 *
 * @param declared is for a column whose {@link TimeKind} is declared
 * @param earlier is for any other use
 */
public record TimeByColumn(Object declared, Object earlier) {

    /** Calls a setter of the statement. */
    public interface Setter {
        void set() throws SQLException;
    }

    /** What a prepared statement offers to the Hibernate dialect. */
    public interface Target {
        /** Sets one parameter with both setters. */
        void setByColumn(int parameter, Setter declared, Setter earlier) throws SQLException;
    }
}
