package io.lightraft.jdbc.text;

import java.sql.SQLException;

/** A change to the SQL of a node, which the {@link Printer} makes when it has printed the nodes within. */
public interface Edit {
    void apply() throws SQLException;
}
