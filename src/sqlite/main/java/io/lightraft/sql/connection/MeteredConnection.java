package io.lightraft.sql.connection;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Properties;
import org.sqlite.jdbc4.JDBC4Connection;

/** A connection that tells a {@link WorkMeter} of the statements that are prepared through JDBC. */
final class MeteredConnection extends JDBC4Connection {

    WorkMeter meter = new WorkMeter();

    MeteredConnection(String file, Properties properties) throws SQLException {
        super("jdbc:sqlite:" + file, file, properties);
    }

    @Override
    public PreparedStatement prepareStatement(String sql, int type, int concurrency, int holdability)
            throws SQLException {
        meter.statement(sql);
        return super.prepareStatement(sql, type, concurrency, holdability);
    }
}
