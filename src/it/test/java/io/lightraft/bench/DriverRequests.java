package io.lightraft.bench;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/** Clients that each run one statement again and again through the JDBC driver, in auto-commit mode. */
record DriverRequests(String address, String sql, Parameter parameter) implements Load.Workload {

    interface Parameter {
        Object of(int client, long n);
    }

    @Override
    public Load.Client connect(int client) throws SQLException {
        Connection connection = DriverManager.getConnection("jdbc:lightraft://" + address + "/");
        return new Load.Client() {
            @Override
            public void once(long n) throws SQLException {
                try (PreparedStatement statement = connection.prepareStatement(sql)) {
                    statement.setObject(1, parameter.of(client, n));
                    if (statement.execute() && !statement.getResultSet().next()) {
                        throw new SQLException("the query found no row: " + sql);
                    }
                }
            }

            @Override
            public void close() throws SQLException {
                connection.close();
            }
        };
    }
}
