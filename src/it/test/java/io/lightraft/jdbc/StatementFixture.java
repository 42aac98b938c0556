package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.parallel.ResourceLock;

/** One node for a test class, and a connection to an empty schema for each test. */
@ResourceLock("the static fields of StatementFixture")
abstract class StatementFixture {

    static OneNode node;
    Connection connection;
    Statement statement;

    @BeforeAll
    static void start() throws Exception {
        node = OneNode.shared();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void connect() throws SQLException {
        connection = node.connect();
        statement = connection.createStatement();
        statement.execute("DROP TABLE IF EXISTS t");
    }

    @AfterEach
    void disconnect() throws SQLException {
        connection.close();
    }

    /** Returns the first column of all rows, separated by spaces. */
    static String text(ResultSet rows) throws SQLException {
        List<String> values = new ArrayList<>();
        while (rows.next()) {
            values.add(rows.getString(1));
        }
        return String.join(" ", values);
    }

    /** Runs a statement with the same value for all parameters, and returns its rows, if any. */
    String run(String sql, @Nullable Object value) throws SQLException {
        try (PreparedStatement prepared = connection.prepareStatement(sql)) {
            for (int i = 1; i <= prepared.getParameterMetaData().getParameterCount(); i++) {
                prepared.setObject(i, value);
            }
            return prepared.execute() ? text(prepared.getResultSet()) : "";
        }
    }

    String query(String sql) throws SQLException {
        return text(statement.executeQuery(sql));
    }

    String keys(String insert) throws SQLException {
        statement.executeUpdate(insert, Statement.RETURN_GENERATED_KEYS);
        return text(statement.getGeneratedKeys());
    }

    ResultSet firstRow(String sql) throws SQLException {
        ResultSet row = statement.executeQuery(sql);
        assertThat(row.next()).isTrue();
        return row;
    }
}
