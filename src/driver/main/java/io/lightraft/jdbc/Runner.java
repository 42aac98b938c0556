package io.lightraft.jdbc;

import io.lightraft.jdbc.GeneratedKeys.Executed;
import java.sql.SQLException;
import java.util.List;

/** The three ways in which a JDBC statement has its SQL run. */
interface Runner {

    /** Runs a statement, and waits for so many of its rows. The others arrive while the program reads. */
    Executed runOne(BoundStatement statement, int rows) throws SQLException;

    /** Runs the statements of one SQL string. */
    List<Executed> runScript(List<BoundStatement> given) throws SQLException;

    List<Executed> runBatch(List<BoundStatement> given) throws SQLException;
}
