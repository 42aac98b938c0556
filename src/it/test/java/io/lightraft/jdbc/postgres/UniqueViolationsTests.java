package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.jdbc.OneNode;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.Savepoint;
import java.sql.Statement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Applications tell which key was violated by its name in the error's message. */
class UniqueViolationsTests {
    private static final String DUPLICATE = "INSERT INTO t(id, a, b) VALUES (1, 'x', 2)";

    private OneNode node;
    private Connection connection;

    @BeforeEach
    void connect() throws SQLException {
        node = OneNode.shared();
        connection = node.connect("?compatibility=postgresql-15");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
        node.close();
    }

    private void run(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private void assertViolates(String key) {
        assertThatThrownBy(() -> run(DUPLICATE))
                .hasMessageStartingWith(violationOf(key))
                .isInstanceOfSatisfying(
                        SQLIntegrityConstraintViolationException.class,
                        e -> assertThat(e.getSQLState()).isEqualTo("23505"));
    }

    private static String violationOf(String key) {
        return "duplicate key value violates unique constraint \"" + key + '"';
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            id bigserial PRIMARY KEY, a text, b int                    |                                                    | t_pkey
            id int, a text, b int, CONSTRAINT pk PRIMARY KEY (b, a)    |                                                    | pk
            id int PRIMARY KEY UNIQUE, a text, b int                   |                                                    | t_pkey
            id int, a text UNIQUE, b int                               |                                                    | t_a_key
            ID int, A text, B int, CONSTRAINT UC_PAIR UNIQUE (a, B)    |                                                    | uc_pair
            id int, a text, b int       | ALTER TABLE t ADD CONSTRAINT later UNIQUE (b)                                     | later
            id int, a text, b int UNIQUE | ALTER TABLE t RENAME CONSTRAINT t_b_key TO renamed                               | renamed
            id int, a text, b int       | CREATE UNIQUE INDEX pair ON t (b DESC, a); CREATE INDEX plain ON t (b, a)         | pair
            id int, a text, b int       | CREATE UNIQUE INDEX "Ann's" ON t (lower(a))                                       | ann's
            id int, a text, b int       | CREATE UNIQUE INDEX live ON t (a) WHERE b > 0                                     | live
            id int, a text, b int       | CREATE UNIQUE INDEX few ON t (a) WHERE b < 0; CREATE UNIQUE INDEX every ON t (a)  | every
            id int, a text, b int       | CREATE TABLE "t.a"(a text UNIQUE); CREATE UNIQUE INDEX own ON t (a)               | own
            """)
    void theErrorNamesTheKey(String columns, String change, String key) throws SQLException {
        run("CREATE TABLE t(" + columns + ");" + (change == null ? "" : change));
        run(DUPLICATE);

        assertViolates(key);
    }

    @Test
    void ofTwoPartialIndexesOnTheSameColumnsNeitherIsBlamed() throws SQLException {
        run("""
            CREATE TABLE t(id int, a text, b int);
            CREATE UNIQUE INDEX low ON t (a) WHERE b < 0;
            CREATE UNIQUE INDEX high ON t (a) WHERE b > 0""");
        run(DUPLICATE);

        assertThatThrownBy(() -> run(DUPLICATE)).hasMessage("UNIQUE constraint failed: t.a");
    }

    @Test
    void aKeyFromSqlitesSqlHasTheNameThatPostgresWouldGiveIt() throws SQLException {
        try (Connection plain = node.connect("");
                Statement statement = plain.createStatement()) {
            statement.execute("CREATE TABLE t(id INTEGER, a TEXT UNIQUE, b INTEGER)");
        }
        run(DUPLICATE);

        assertViolates("t_a_key");
    }

    @Test
    void theKeyOfATableThatATriggerWritesIsNamed() throws SQLException {
        run("CREATE TABLE t(id int, a text, b int); CREATE TABLE seen(a text UNIQUE)");
        run("CREATE TRIGGER note AFTER INSERT ON t BEGIN INSERT INTO seen VALUES (NEW.a); END");
        run(DUPLICATE);

        assertViolates("seen_a_key");
    }

    @ParameterizedTest
    @ValueSource(ints = {Connection.TRANSACTION_READ_COMMITTED, Connection.TRANSACTION_SERIALIZABLE})
    void aTransactionGoesOnFromItsSavepoint(int isolation) throws SQLException {
        connection.setTransactionIsolation(isolation);
        connection.setAutoCommit(false);
        run("CREATE TABLE t(id int, a text UNIQUE, b int)");
        run(DUPLICATE);
        Savepoint before = connection.setSavepoint();

        assertViolates("t_a_key");
        connection.rollback(before);
        connection.commit();

        assertViolates("t_a_key");
    }

    @Test
    void aBatchNamesTheKeyAndKeepsItsCounts() throws SQLException {
        run("CREATE TABLE t(a text UNIQUE)");
        connection.setAutoCommit(false);
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (?)")) {
            insert.setString(1, "x");
            insert.addBatch();
            insert.addBatch();

            assertThatThrownBy(insert::executeBatch)
                    .hasMessageStartingWith(violationOf("t_a_key"))
                    .isInstanceOfSatisfying(
                            BatchUpdateException.class,
                            e -> assertThat(e.getUpdateCounts()).containsExactly(1));
        }
    }
}
