package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.embedded.EmbeddedNode;
import io.lightraft.embedded.LightraftProperties;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** A nested transaction, as Spring's {@code Propagation.NESTED} makes it, is never committed or lost on its own. */
class SavepointTests {

    private static EmbeddedNode node;
    private Connection connection;
    private Statement statement;

    @BeforeAll
    static void start(@TempDir Path directory) {
        node = new EmbeddedNode(LightraftProperties.in(directory), failure -> {});
        node.start();
    }

    @AfterAll
    static void stop() {
        node.stop();
    }

    @BeforeEach
    void connect() throws SQLException {
        connection = node.dataSource().getConnection();
        statement = connection.createStatement();
        statement.execute("DROP TABLE IF EXISTS t; CREATE TABLE t(v TEXT)");
        // This trigger ends the whole transaction, as losing the leader does.
        statement.execute(
                "CREATE TRIGGER tr BEFORE INSERT ON t WHEN new.v = 'x' BEGIN SELECT RAISE(ROLLBACK, 'no x'); END");
        connection.setAutoCommit(false);
    }

    @AfterEach
    void disconnect() throws SQLException {
        connection.close();
    }

    private static String committed() {
        return String.join(" ", template().queryForList("SELECT v FROM t ORDER BY rowid", String.class));
    }

    private static JdbcTemplate template() {
        return new JdbcTemplate(node.dataSource());
    }

    private void insert(String value) throws SQLException {
        statement.executeUpdate("INSERT INTO t VALUES('" + value + "')");
    }

    @Test
    void itMayBeTheFirstInATransaction() throws Exception {
        Savepoint first = connection.setSavepoint();
        insert("a");
        connection.releaseSavepoint(first);
        assertThat(committed()).isEmpty();
        connection.rollback();
        assertThat(committed()).isEmpty();

        statement.execute("SAVEPOINT s; INSERT INTO t VALUES('b'); RELEASE s");
        connection.rollback();
        assertThat(committed()).isEmpty();
    }

    @Test
    void aTransactionThatIsLostStaysSoWhenAPartOfItIsRolledBack() throws Exception {
        insert("a");
        Savepoint part = connection.setSavepoint();
        assertThatThrownBy(() -> insert("x")).hasMessageContaining("no x");
        connection.rollback(part);
        assertThatThrownBy(() -> insert("b")).isInstanceOf(SQLTransactionRollbackException.class);
        assertThatThrownBy(connection::commit).isInstanceOf(SQLTransactionRollbackException.class);
        connection.rollback();
        assertThat(committed()).isEmpty();
    }

    /** In auto-commit mode a savepoint starts its own transaction, as in SQLite. */
    @Test
    void programsMaySetItBySql() throws Exception {
        connection.setAutoCommit(true);
        statement.execute("SAVEPOINT s");
        insert("a");
        statement.execute("ROLLBACK TO s");
        insert("b");
        assertThat(committed()).isEmpty();
        statement.execute("RELEASE s");
        insert("c");
        assertThat(committed()).isEqualTo("b c");
    }

    /** Another connection has changed what this transaction read, so it can no longer write and must be retried. */
    @Test
    void springIsToldToRepeatTheWholeTransaction() {
        DataSource source = node.dataSource(Map.of("begin", "deferred"));
        JdbcTemplate db = new JdbcTemplate(source);
        JdbcTransactionManager transactions = new JdbcTransactionManager(source);
        TransactionTemplate whole = new TransactionTemplate(transactions);
        TransactionTemplate part = new TransactionTemplate(transactions);
        part.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
        assertThatThrownBy(() -> whole.executeWithoutResult(status -> {
                    db.queryForObject("SELECT count(*) FROM t", Long.class);
                    template().update("INSERT INTO t VALUES('other')");
                    part.executeWithoutResult(inner -> db.update("INSERT INTO t VALUES('a')"));
                }))
                .isInstanceOf(CannotAcquireLockException.class);
        assertThat(committed()).isEqualTo("other");
    }
}
