package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.jdbc.OneNode;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** What an open transaction leaves to other writers. */
class OtherWritersTests {

    private static final String OPTION = "?compatibility=postgresql-15";

    private OneNode node;
    private Connection other;

    @BeforeEach
    void connect() throws SQLException {
        node = OneNode.shared();
        other = node.connect(OPTION);
        on(other).execute("""
                CREATE TABLE version(n int); INSERT INTO version VALUES (0); CREATE TABLE job(id int PRIMARY KEY);
                CREATE SEQUENCE ticket; CREATE VIEW jobs AS SELECT id FROM job""");
    }

    @AfterEach
    void close() throws SQLException {
        other.close();
        node.close();
    }

    private static JdbcTemplate on(Connection connection) {
        return new JdbcTemplate(new SingleConnectionDataSource(connection, true));
    }

    private Connection begin(String options) throws SQLException {
        Connection connection = node.connect(options);
        connection.setAutoCommit(false);
        return connection;
    }

    /** NOWAIT fails while another transaction has the write lock. */
    private void assertWriteLockIsFree() {
        assertThat(on(other).queryForObject("SELECT 1 FOR UPDATE NOWAIT", Integer.class))
                .isOne();
    }

    @Test
    void aSerializableTransactionOfTheUrlWritesBesideOthers() throws SQLException {
        try (Connection writer = begin(OPTION + "&isolation=serializable")) {
            on(writer).update("INSERT INTO job VALUES (1)");
            assertWriteLockIsFree();
            writer.commit();
        }
    }
}
