package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.Seeds;
import io.lightraft.jdbc.OneNode;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.ColumnMapRowMapper;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowMapperResultSetExtractor;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Two connections use one sequence. They share a thread, so one that waited for the other would time out. */
@Tag("thorough")
class ConcurrentSequenceTests {

    private static final String OPTIONS = "?compatibility=postgresql-15&socketTimeout=10s";

    private OneNode node;
    private Connection first;
    private Connection second;

    @BeforeEach
    void connect() throws SQLException {
        node = OneNode.shared();
        first = node.connect(OPTIONS);
        second = node.connect(OPTIONS);
        on(first).execute("""
                CREATE SEQUENCE a; CREATE SEQUENCE b START 100 INCREMENT 50;
                CREATE TABLE parent(id serial PRIMARY KEY, name text);
                CREATE TABLE child(id serial PRIMARY KEY, parent int REFERENCES parent);
                CREATE TABLE ticket(name text PRIMARY KEY, number serial)""");
    }

    @AfterEach
    void close() throws SQLException {
        first.close();
        second.close();
        node.close();
    }

    private static JdbcTemplate on(Connection connection) {
        return new JdbcTemplate(new SingleConnectionDataSource(connection, true));
    }

    private static long value(Connection connection, String expression) {
        return on(connection).queryForObject("SELECT " + expression, Long.class);
    }

    private void beginBoth() throws SQLException {
        first.setAutoCommit(false);
        second.setAutoCommit(false);
    }

    @Test
    void transactionsDrawInAnyOrderWithoutWaiting() throws SQLException {
        beginBoth();

        List<Long> drawn = List.of(
                value(first, "nextval('a')"),
                value(second, "nextval('b')"),
                value(first, "nextval('b')"),
                value(second, "nextval('a')"));
        first.commit();
        second.commit();

        assertThat(drawn).containsExactly(1L, 100L, 150L, 2L);
    }

    @Test
    void aRollbackGivesNoValueBack() throws SQLException {
        first.setAutoCommit(false);
        value(first, "nextval('a')");

        first.rollback();

        assertThat(value(first, "nextval('a')")).isEqualTo(2);
    }

    @Test
    void theKeysOfATableAreDrawnPastThoseOfItsTransactionsOwnRows() throws SQLException {
        beginBoth();

        on(first).update("INSERT INTO parent(name) VALUES('default')");
        on(first).update("INSERT INTO parent VALUES(nextval('parent_id_seq'), ?)", "drawn");
        on(second).update("INSERT INTO parent VALUES(nextval('parent_id_seq'), ?)", "other");
        on(first).update("INSERT INTO parent(name) VALUES('default again')");
        second.commit();
        first.commit();

        assertThat(on(first).queryForList("SELECT id || name FROM parent ORDER BY id", String.class))
                .containsExactly("1default", "2drawn", "3other", "4default again");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT setval('a', 41)",
                "UPDATE a SET next_val = 42",
                "ALTER SEQUENCE a RESTART WITH 42",
                "DROP SEQUENCE a; CREATE SEQUENCE a START 42"
            })
    void aTransactionDrawsFromTheSequenceAsItHasChangedIt(String change) throws SQLException {
        first.setAutoCommit(false);
        on(first).execute(change);

        assertThat(value(first, "nextval('a')")).isEqualTo(42);
        first.commit();

        assertThat(value(first, "nextval('a')")).isEqualTo(43);
        assertThat(value(second, "nextval('a')")).isEqualTo(44);
    }

    @Test
    void soItDoesAfterAWaitIfItHasLockedTheSequencesTable() throws SQLException {
        first.setAutoCommit(false);
        on(first).execute("SELECT * FROM a FOR UPDATE");

        assertThat(List.of(value(first, "nextval('a')"), value(first, "nextval('a')")))
                .containsExactly(1L, 2L);
    }

    @Test
    void theKeyOfAnOwnRowIsNotDrawnAgainAfterItsDeletion() throws SQLException {
        first.setAutoCommit(false);
        on(first).execute("INSERT INTO parent(name) VALUES('x'); DELETE FROM parent");

        assertThat(value(first, "nextval('parent_id_seq')")).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {Connection.TRANSACTION_READ_COMMITTED, Connection.TRANSACTION_SERIALIZABLE})
    void aSequencePassesTheKeysOfOpenTransactions(int isolation) throws SQLException {
        second.setTransactionIsolation(isolation);
        beginBoth();

        on(first).update("INSERT INTO parent(name) VALUES('a'), ('b')");
        on(second).update("INSERT INTO parent VALUES(nextval('parent_id_seq'), 'c')");
        on(first).update("INSERT INTO parent(name) VALUES('d')");
        on(second).update("INSERT INTO parent(name) VALUES('e')");
        on(first).update("INSERT INTO parent VALUES(nextval('parent_id_seq'), 'f')");
        second.commit();
        first.commit();

        assertThat(on(first).queryForList("SELECT id || name FROM parent ORDER BY id", String.class))
                .containsExactly("1a", "2b", "3c", "4d", "5e", "6f");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO parent(name) VALUES('x') RETURNING id",
                "INSERT INTO parent VALUES(DEFAULT, 'x') RETURNING id",
                "INSERT INTO parent(name) VALUES('x') ON CONFLICT (id) DO UPDATE SET name = 'y' RETURNING id",
                "INSERT INTO ticket(name) VALUES('x') RETURNING number",
                "SELECT nextval('ticket_number_seq')"
            })
    void noRollbackFreesAValue(String draw) throws SQLException {
        List<Long> drawn = new ArrayList<>();
        first.setAutoCommit(false);
        drawn.add(on(first).queryForObject(draw, Long.class));
        first.rollback();
        Savepoint before = first.setSavepoint();
        drawn.add(on(first).queryForObject(draw, Long.class));
        first.rollback(before);
        drawn.add(on(first).queryForObject(draw, Long.class));
        first.rollback();
        drawn.add(on(second).queryForObject(draw, Long.class));

        assertThat(drawn).containsExactly(1L, 2L, 3L, 4L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "ON CONFLICT (id) DO UPDATE SET name = 'y'"})
    void theRollbackOfASerializableTransactionFreesNoKey(String upsert) throws SQLException {
        first.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
        first.setAutoCommit(false);
        String draw = "INSERT INTO parent(name) VALUES('x') " + upsert + " RETURNING id";
        long seen = on(first).queryForObject(draw, Long.class);

        first.rollback();

        assertThat(on(second).queryForObject(draw, Long.class)).isGreaterThan(seen);
    }

    @Test
    void aConnectionThatEndsWithoutARollbackFreesNoKey() throws SQLException {
        first.setAutoCommit(false);
        on(first).update("INSERT INTO parent(name) VALUES('a'), ('b')");
        on(first).update("INSERT INTO child(parent) VALUES(2)");
        on(first).update("INSERT INTO ticket(name) VALUES('locked')");

        first.abort(Runnable::run);
        on(second).update("INSERT INTO ticket(name) VALUES('locked')"); // waits until the leader has noticed

        assertThat(on(second).queryForObject("INSERT INTO parent(name) VALUES('c') RETURNING id", Long.class))
                .isEqualTo(3);
        assertThat(value(second, "nextval('child_id_seq')")).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "TRUNCATE parent, child RESTART IDENTITY",
                "SELECT setval('parent_id_seq', 1, false)",
                "DROP TABLE parent CASCADE; CREATE TABLE parent(id serial PRIMARY KEY, name text)"
            })
    void aSequenceCanBeRestartedRightAfterARollback(String restart) {
        for (int i = 0; i < 10; i++) {
            on(first).execute("BEGIN");
            on(first).update("INSERT INTO parent(name) VALUES('a'), ('b')");
            on(first).execute("ROLLBACK");
            on(first).execute(restart);

            assertThat(value(first, "nextval('parent_id_seq')")).isOne();
        }
    }

    @Test
    void aSuppliedKeyThatIsRolledBackDoesNotMoveTheSequence() {
        on(first).execute("BEGIN; INSERT INTO parent VALUES(1000, 'x'); ROLLBACK");

        assertThat(value(second, "nextval('parent_id_seq')")).isOne();
    }

    @Test
    void defaultsAndNextvalGiveNoValueTwiceUnderLoad() throws Exception {
        List<Callable<List<Long>>> clients = new ArrayList<>();
        for (String draw :
                List.of("INSERT INTO parent(name) VALUES('x') RETURNING id", "SELECT nextval('parent_id_seq')")) {
            for (boolean autoCommit : List.of(true, false)) {
                clients.add(() -> drawRepeatedly(draw, autoCommit));
            }
        }
        List<Long> drawn = new ArrayList<>();
        ExecutorService threads = Executors.newFixedThreadPool(clients.size());
        try {
            for (Future<List<Long>> client : threads.invokeAll(clients)) {
                drawn.addAll(client.get());
            }
        } finally {
            threads.shutdown();
        }

        assertThat(drawn).doesNotHaveDuplicates();
    }

    private List<Long> drawRepeatedly(String draw, boolean autoCommit) throws SQLException {
        List<Long> drawn = new ArrayList<>();
        try (Connection own = node.connect(OPTIONS)) {
            own.setAutoCommit(autoCommit);
            while (drawn.size() < 40) {
                drawn.add(on(own).queryForObject(draw, Long.class));
                on(own).execute(drawn.size() % 3 == 0 ? "ROLLBACK" : "COMMIT");
            }
        }
        return drawn;
    }

    @Test
    void aSequenceCanBeSetBelowAKeyOfItsTable() {
        on(first).execute("INSERT INTO parent VALUES(1000, 'far away'); SELECT setval('parent_id_seq', 4)");

        assertThat(value(second, "nextval('parent_id_seq')")).isEqualTo(5);
    }

    @Test
    void aReadOnlyTransactionDrawsNothing() throws SQLException {
        first.setReadOnly(true);
        first.setAutoCommit(false);

        assertThatThrownBy(() -> value(first, "nextval('a')")).isInstanceOf(DataAccessException.class);

        assertThat(value(second, "nextval('a')")).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void currvalIsWhatTheOwnConnectionHasDrawn(boolean autoCommit) throws SQLException {
        first.setAutoCommit(autoCommit);
        value(first, "nextval('a')");
        value(second, "nextval('a')");

        assertThat(value(first, "currval('a')")).isEqualTo(1);
        assertThat(value(second, "currval('a')")).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO parent(name) VALUES('own')",
                "INSERT INTO Parent VALUES(DEFAULT, 'earlier'), (DEFAULT, 'own')",
                "INSERT INTO parent(name) VALUES('own') RETURNING id",
                "INSERT INTO parent(name) SELECT 'own'",
                "INSERT INTO parent(name) VALUES('own') ON CONFLICT DO NOTHING",
                "INSERT INTO parent VALUES(nextval('parent_id_seq'), 'own')"
            })
    void currvalIsTheKeyOfTheOwnRow(String insert) throws SQLException {
        for (boolean autoCommit : new boolean[] {true, false}) {
            first.setAutoCommit(autoCommit);
            on(first).execute(insert);
            on(second).update("INSERT INTO parent(name) VALUES('other')");

            on(first).update("INSERT INTO child(parent) VALUES(currval('parent_id_seq'))");
            on(first).update("INSERT INTO child(parent) VALUES(currval('parent_id_seq'))");

            assertThat(on(first).queryForList("SELECT name FROM child JOIN parent p ON p.id = parent", String.class))
                    .containsExactly("own", "own");
            on(first).execute("DELETE FROM child; DELETE FROM parent");
        }
    }

    @Test
    void currvalIsTheSerialValueOfTheOwnRow() {
        on(first).batchUpdate("INSERT INTO ticket(name) VALUES(?)", List.of(new Object[] {"a"}, new Object[] {"b"}));
        on(second).update("INSERT INTO ticket(name) VALUES('other')");
        assertThat(value(first, "currval('ticket_number_seq')")).isEqualTo(2);

        on(first).execute("DELETE FROM ticket; INSERT INTO ticket(name) VALUES('c')");
        on(second).update("INSERT INTO ticket(name) VALUES('other')");
        assertThat(value(first, "currval('ticket_number_seq')")).isEqualTo(4);
    }

    @Test
    void currvalIsTheLatestValueAndNotTheHighest() throws SQLException {
        String insert = "INSERT INTO parent(name) VALUES('own') RETURNING id";
        first.setAutoCommit(false);
        on(first).update("INSERT INTO parent(name) VALUES('x'), ('y'), ('z')");
        first.rollback();

        long afterRollback = on(first).queryForObject(insert, Long.class);
        assertThat(value(first, "currval('parent_id_seq')")).isEqualTo(afterRollback);

        value(first, "nextval('parent_id_seq')");
        first.commit();
        on(second).execute("TRUNCATE parent, child RESTART IDENTITY");
        on(first).execute(insert);
        assertThat(value(first, "currval('parent_id_seq')")).isOne();
    }

    @Test
    void currvalIsNeverTheValueOfAnotherConnection() {
        value(first, "nextval('parent_id_seq')");
        on(first).update("INSERT INTO parent(name) VALUES('x') ON CONFLICT(id) DO UPDATE SET name = 'y'");

        for (Connection connection : List.of(first, second)) {
            assertThatThrownBy(() -> value(connection, "currval('parent_id_seq')"))
                    .cause()
                    .hasMessageContaining("not known in this session");
        }
    }

    @Test
    void currvalFollowsASequenceThatWasSetBack() {
        on(first).update("INSERT INTO parent(name) VALUES('x'), ('y'), ('z')");
        on(first).execute("DELETE FROM parent; SELECT setval('parent_id_seq', 1)");
        assertThat(value(first, "currval('parent_id_seq')")).isEqualTo(1);

        on(first).update("INSERT INTO parent(name) VALUES('x'), ('y'), ('z')");
        on(first).execute("TRUNCATE parent, child RESTART IDENTITY; INSERT INTO parent(name) VALUES('x')");
        assertThat(value(first, "currval('parent_id_seq')")).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void returningAndGeneratedKeysHaveWhatATriggerHasDrawn(boolean autoCommit) throws SQLException {
        on(first).execute("""
                CREATE TABLE bill(id int PRIMARY KEY, number bigint DEFAULT nextval('b'), name text,
                  twice bigint GENERATED ALWAYS AS (number * 2) STORED)""");
        first.setAutoCommit(autoCommit);

        assertThat(on(first)
                        .queryForList(
                                "INSERT INTO bill(id, name) VALUES (9, ?), (8, ?) RETURNING ? || number || name",
                                String.class,
                                "x",
                                "y",
                                "no. "))
                .containsExactly("no. 100x", "no. 150y");
        assertThat(on(first)
                        .queryForList(
                                "WITH n(i) AS (VALUES (9), (1)) INSERT INTO bill(id) SELECT i FROM n ON CONFLICT DO NOTHING RETURNING twice",
                                Long.class))
                .containsExactly(400L);
        try (PreparedStatement insert =
                first.prepareStatement("INSERT INTO ticket(name) VALUES (?)", Statement.RETURN_GENERATED_KEYS)) {
            for (String name : List.of("b", "a")) {
                insert.setString(1, name);
                insert.addBatch();
            }
            assertThat(insert.executeBatch()).containsExactly(1, 1);
            assertThat(new RowMapperResultSetExtractor<>(new ColumnMapRowMapper())
                            .extractData(insert.getGeneratedKeys()))
                    .containsExactly(Map.of("name", "b", "number", 1), Map.of("name", "a", "number", 2));
        }
    }

    static long[] seeds() {
        return Seeds.upTo(10);
    }

    /** Values are drawn outside the transaction, but within it after {@code setval}. */
    @ParameterizedTest
    @MethodSource("seeds")
    void bothWaysOfDrawingCountAlike(long seed) throws SQLException {
        beginBoth();
        second.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
        Random random = new Random(seed);
        long last = 0;
        for (int transaction = 0; transaction < 20; transaction++) {
            Connection connection = random.nextBoolean() ? first : second;
            for (int step = random.nextInt(6); step >= 0; step--) {
                String sql = drawing(random, last);
                on(connection).execute(sql);
                last += sql.contains("setval") ? 7 : 1;

                assertThat(value(connection, "currval('parent_id_seq')"))
                        .as("seed %d, transaction %d: %s", seed, transaction, sql)
                        .isEqualTo(last);
            }
            connection.commit();
        }
    }

    private static String drawing(Random random, long last) {
        List<String> choices = List.of(
                "SELECT nextval('parent_id_seq')",
                "INSERT INTO parent VALUES(nextval('parent_id_seq'), 'drawn')",
                "INSERT INTO parent(name) VALUES('default')",
                "SELECT setval('parent_id_seq', " + (last + 7) + ")");
        return choices.get(random.nextInt(choices.size()));
    }
}
