package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.jdbc.OneNode;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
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
                CREATE SEQUENCE ticket""");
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

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE TABLE IF NOT EXISTS version(n int)",
                "create table if not exists public.VERSION(n int)",
                "CREATE SEQUENCE IF NOT EXISTS ticket"
            })
    void creatingWhatExistsTakesNoLock(String create) throws SQLException {
        try (Connection library = begin(OPTION)) {
            on(library).execute(create);
            on(library).update("UPDATE version SET n = 1");
            assertWriteLockIsFree();
            library.commit();
        }
    }

    @Test
    @Tag("thorough")
    void aMigrationMayWaitForAStepOnAnotherConnection() throws SQLException {
        try (Connection library = begin(OPTION)) {
            on(library).execute("CREATE TABLE IF NOT EXISTS steps(done int); INSERT INTO steps VALUES (0)");
            on(other).execute("ALTER TABLE job ADD COLUMN due date");
            on(library).update("UPDATE steps SET done = 1");
            library.commit();
        }
        assertThat(on(other).queryForObject("SELECT done + (SELECT count(due) FROM job) FROM steps", Integer.class))
                .isOne();
    }
}
