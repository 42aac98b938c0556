package io.lightraft.bench;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Properties;

/** Clients that each run one statement again and again through the JDBC driver, in auto-commit mode. */
record DriverRequests(String address, String sql, Parameter parameter) implements Load.Workload {

    interface Parameter {
        Object of(int client, long n);
    }

    @Override
    public Load.Client connect(int client) throws IOException {
        try {
            return client(
                    client,
                    new io.lightraft.jdbc.Driver().connect("jdbc:lightraft://" + address + "/", new Properties()));
        } catch (SQLException e) {
            throw new IOException(e);
        }
    }

    private Load.Client client(int client, Connection connection) {
        return new Load.Client() {
            @Override
            public void once(long n) throws IOException {
                try (PreparedStatement statement = connection.prepareStatement(sql)) {
                    statement.setObject(1, parameter.of(client, n));
                    if (statement.execute() && !statement.getResultSet().next()) {
                        throw new IOException("the query found no row: " + sql);
                    }
                } catch (SQLException e) {
                    throw new IOException(e);
                }
            }

            @Override
            public void close() throws IOException {
                try {
                    connection.close();
                } catch (SQLException e) {
                    throw new IOException(e);
                }
            }
        };
    }
}
