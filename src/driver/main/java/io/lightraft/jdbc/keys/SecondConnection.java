package io.lightraft.jdbc.keys;

import java.sql.Connection;
import java.sql.SQLException;

/** Opens another connection with a connection's URL, for an adapter whose pool may have none to spare. */
public interface SecondConnection {
    Connection open() throws SQLException;
}
